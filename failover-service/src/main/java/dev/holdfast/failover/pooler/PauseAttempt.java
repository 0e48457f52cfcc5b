package dev.holdfast.failover.pooler;

import dev.holdfast.failover.promotion.model.FailoverSnapshot.PoolerPauseResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the poolers for one switchover, and then resumes them. It runs on its own thread and needs neither the store
 * nor a lease to resume. {@link PoolerReconciler} confirms the result, and takes over if this process dies.
 */
final class PauseAttempt implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(PauseAttempt.class);
    private static final Duration CACHE_POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final ReconcilerRuntime runtime;
    private final Supplier<ClusterState> cache;
    private final ReconcileContext context;
    private final SecretFiles secrets;
    private final ClusterId cluster;
    private final List<Pooler> poolers;
    private final long epoch;
    private final String sessionName;
    private final Duration stepTimeout;
    private final Instant expiresAt;
    private final long expiresAtNanos;
    private final Semaphore wakeups = new Semaphore(0);

    private List<PoolerTarget> toResume = List.of();
    private volatile Optional<PoolerPauseResult> result = Optional.empty();
    private volatile boolean failed;

    PauseAttempt(
            ReconcilerRuntime runtime,
            Supplier<ClusterState> cache,
            ClusterPrimary stored,
            ClusterSpec settings,
            ReconcileContext context,
            SecretFiles secrets) {
        FailoverPolicy.Timing timing = settings.failoverPolicy().orElseThrow().timing();
        Instant now = context.now();
        this.runtime = runtime;
        this.cache = cache;
        this.context = context;
        this.secrets = secrets;
        this.cluster = stored.cluster();
        this.poolers = settings.poolers();
        this.epoch = stored.record().fencingToken().epoch();
        this.sessionName = "holdfast-pause-" + epoch + "-" + context.lease().fencingToken();
        this.stepTimeout = PoolerPlanner.stepTimeout(stored.record(), timing, now);
        this.expiresAt = PoolerPlanner.expiry(stored.record(), timing);
        this.expiresAtNanos = runtime.nanoClock().getAsLong()
                + Duration.between(now, expiresAt).toNanos();
    }

    /** Returns whether this attempt has or will have a result for the record's switchover. */
    boolean serves(PrimaryRecord record) {
        return !failed && record.awaitsPoolers() && record.fencingToken().epoch() == epoch;
    }

    Optional<PoolerPauseResult> result() {
        return result;
    }

    @Override
    public void run() {
        try {
            result = Optional.of(pause());
            context.waker().run();
        } catch (RuntimeException e) {
            log.warn("Cannot pause the poolers of cluster {}", cluster, e);
            failed = true;
        }
        try {
            while (!toResume.isEmpty() && needsPause()) {
                awaitWakeup(CACHE_POLL_INTERVAL);
            }
            while (!resume() && !isStoreAvailable()) {
                awaitWakeup(RETRY_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the current wait early, because the store has responded and the record may have changed. */
    void wake() {
        wakeups.drainPermits();
        wakeups.release();
    }

    private void awaitWakeup(Duration timeout) throws InterruptedException {
        var _ = wakeups.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private PoolerPauseResult pause() {
        List<String> problems = new ArrayList<>();
        long startedAt = runtime.nanoClock().getAsLong();
        var resolved = ParallelCalls.run(poolers, stepTimeout.dividedBy(2), PoolerTarget::resolve);
        resolved.failures()
                .forEach((pooler, reason) -> problems.add("cannot resolve " + pooler.address() + ": " + reason));
        List<AdminSession> sessions = resolved.results().values().stream()
                .flatMap(List::stream)
                .map(target -> new AdminSession(target, sessionName, secrets))
                .toList();
        try {
            // Sessions are opened before the obligation is stored, so that whoever fulfills it can see them.
            var connected = ParallelCalls.run(
                    sessions, stepTimeout.minusNanos(runtime.nanoClock().getAsLong() - startedAt), session -> {
                        session.connect();
                        if (!session.hasClient(sessionName)) {
                            throw new SQLException("SHOW CLIENTS does not list the session " + sessionName);
                        }
                        return session.isPaused();
                    });
            connected
                    .failures()
                    .forEach(
                            (session, reason) -> problems.add("cannot connect to " + session.target() + ": " + reason));
            List<AdminSession> owned = context.changeStore(change -> storeObligations(change, connected.results()));
            toResume = owned.stream().map(AdminSession::target).toList();
            var paused = ParallelCalls.run(owned, stepTimeout, session -> {
                session.pause();
                return session.target();
            });
            paused.failures()
                    .forEach((session, reason) ->
                            problems.add("PAUSE of " + session.target() + " did not complete: " + reason));
            List<PoolerTarget> skipped = connected.results().entrySet().stream()
                    .filter(entry -> entry.getValue() && !owned.contains(entry.getKey()))
                    .map(entry -> entry.getKey().target())
                    .toList();
            return toResult(List.copyOf(paused.results().values()), skipped, problems);
        } finally {
            sessions.forEach(AdminSession::close);
        }
    }

    /**
     * Summarizes the attempt.
     *
     * @param paused the databases that this attempt paused, and that have no transaction left
     * @param skipped the databases that someone else had paused
     */
    private PoolerPauseResult toResult(List<PoolerTarget> paused, List<PoolerTarget> skipped, List<String> problems) {
        String message =
                paused.isEmpty() ? "No PAUSE was completed" : "Paused PgBouncer " + PoolerTarget.describe(paused);
        if (!skipped.isEmpty()) {
            message += ". Already paused, and not resumed by Holdfast: " + PoolerTarget.describe(skipped);
        }
        if (!problems.isEmpty()) {
            message += ". The switchover continues, and clients may get errors: " + String.join("; ", problems);
        }
        return new PoolerPauseResult(epoch, problems.isEmpty() && !(paused.isEmpty() && skipped.isEmpty()), message);
    }

    /** Returns the sessions that may pause. A database that is paused without an obligation belongs to an operator. */
    private List<AdminSession> storeObligations(StateChange change, Map<AdminSession, Boolean> alreadyPaused) {
        if (change.primary(cluster).filter(stored -> serves(stored.record())).isEmpty()
                || change.cluster(cluster).orElseThrow().spec().poolers().isEmpty()) {
            return List.of();
        }
        List<PoolerPause> existing = PoolerPause.readAll(change, cluster);
        List<AdminSession> owned = alreadyPaused.entrySet().stream()
                .filter(entry -> !entry.getValue()
                        || existing.stream()
                                .anyMatch(pause -> pause.target()
                                        .isSameDatabase(entry.getKey().target())))
                .map(Map.Entry::getKey)
                .toList();
        List<PoolerTarget> targets = owned.stream().map(AdminSession::target).toList();
        if (!targets.isEmpty()) {
            PoolerEvent.POOLERS_PAUSING.record(
                    change,
                    cluster,
                    "Pausing PgBouncer " + PoolerTarget.describe(targets) + " until " + expiresAt + " at the latest");
        }
        for (PoolerTarget target : targets) {
            PoolerPause pause = new PoolerPause(cluster, epoch, sessionName, target, expiresAt, false, Revision.NONE);
            change.put(
                    PoolerPause.TYPE,
                    change.resource(PoolerPause.TYPE, pause.key()).orElse(pause));
        }
        return owned;
    }

    private boolean needsPause() {
        return runtime.nanoClock().getAsLong() - expiresAtNanos < 0
                && Optional.ofNullable(cache.get().clusters().get(cluster))
                        .flatMap(ClusterState.ClusterSnapshot::primary)
                        .filter(stored -> PoolerPlanner.needsPause(epoch, stored.record()))
                        .isPresent();
    }

    /** Returns whether all databases have been resumed. */
    private boolean resume() {
        Map<PoolerTarget, String> failures = ParallelCalls.run(
                        toResume,
                        AdminSession.RESUME_TIMEOUT,
                        target -> AdminSession.resume(target, sessionName, secrets))
                .failures();
        failures.forEach(
                (target, reason) -> log.warn("Cannot resume PgBouncer {} of cluster {}: {}", target, cluster, reason));
        toResume = List.copyOf(failures.keySet());
        return toResume.isEmpty();
    }

    private boolean isStoreAvailable() {
        try {
            runtime.store().read(StateView::revision);
            return true;
        } catch (StoreUnavailableException e) {
            return false;
        }
    }
}
