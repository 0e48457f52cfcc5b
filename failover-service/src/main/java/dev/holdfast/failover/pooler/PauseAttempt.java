package dev.holdfast.failover.pooler;

import dev.holdfast.failover.promotion.model.FailoverSnapshot.PoolerPauseResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
    private final ClusterId cluster;
    private final long epoch;
    private final Duration stepTimeout;
    private final long expiresAtNanos;
    private final Semaphore wakeups = new Semaphore(0);
    private final PauseRound round;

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
        this.cluster = stored.cluster();
        this.epoch = stored.record().fencingToken().epoch();
        String sessionName = "holdfast-pause-" + epoch + "-" + context.lease().fencingToken();
        this.stepTimeout = PoolerPlanner.stepTimeout(stored.record(), timing, now);
        Instant expiresAt = PoolerPlanner.expiry(stored.record(), timing);
        this.expiresAtNanos = runtime.nanoClock().getAsLong()
                + Duration.between(now, expiresAt).toNanos();
        this.round = new PauseRound(
                new PauseRound.Request(cluster, settings.poolers(), epoch, sessionName, expiresAt, this::isWanted),
                secrets,
                runtime.nanoClock());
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
            while (round.hasPaused() && needsPause()) {
                awaitWakeup(CACHE_POLL_INTERVAL);
            }
            while (!round.resume() && !isStoreAvailable()) {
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
        PauseRound.Result outcome = round.pause(stepTimeout, context::changeStore);
        List<PoolerTarget> paused = outcome.paused();
        List<PoolerTarget> skipped = outcome.skipped();
        List<String> problems = outcome.problems();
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

    private boolean isWanted(StateView view) {
        return view.primary(cluster).filter(stored -> serves(stored.record())).isPresent()
                && !view.cluster(cluster).orElseThrow().spec().poolers().isEmpty();
    }

    private boolean needsPause() {
        return runtime.nanoClock().getAsLong() - expiresAtNanos < 0
                && Optional.ofNullable(cache.get().clusters().get(cluster))
                        .flatMap(ClusterState.ClusterSnapshot::primary)
                        .filter(stored -> PoolerPlanner.needsPause(epoch, stored.record()))
                        .isPresent();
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
