package dev.holdfast.failover.pooler;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses the poolers of a cluster under stored obligations, and resumes them. See ADR 54. Not thread-safe. */
public final class PauseRound {

    private static final Logger log = LoggerFactory.getLogger(PauseRound.class);

    /**
     * Who pauses, and for how long.
     *
     * @param epoch see {@link PoolerPause#epoch}
     * @param sessionName unique for each round
     * @param isWanted checked in the transaction that stores the obligations; nothing is paused if it is false
     */
    public record Request(
            ClusterId cluster,
            List<Pooler> poolers,
            long epoch,
            String sessionName,
            Instant expiresAt,
            Predicate<StateView> isWanted) {}

    /**
     * What a round has achieved.
     *
     * @param paused the databases that this round paused, and that have no transaction left
     * @param skipped the databases that someone else had paused
     */
    public record Result(List<PoolerTarget> paused, List<PoolerTarget> skipped, List<String> problems) {}

    /** Runs the work in a transaction of the store. */
    public interface Transactions {
        <T> T change(Function<? super StateChange, ? extends T> work);
    }

    private final Request request;
    private final SecretFiles secrets;
    private final LongSupplier nanoClock;
    private List<PoolerTarget> toResume = List.of();

    /** Opened before the pause, because a login takes longer than everything else that resuming needs. */
    private Map<PoolerTarget, AdminSession> resumeSessions = Map.of();

    public PauseRound(Request request, SecretFiles secrets, LongSupplier nanoClock) {
        this.request = request;
        this.secrets = secrets;
        this.nanoClock = nanoClock;
    }

    /** Connects and pauses, each within {@code stepTimeout}. Call {@link #resume} afterward, whatever the result. */
    public Result pause(Duration stepTimeout, Transactions store) {
        String sessionName = request.sessionName();
        List<String> problems = new ArrayList<>();
        long startedAt = nanoClock.getAsLong();
        var resolved = ParallelCalls.run(request.poolers(), stepTimeout.dividedBy(2), PoolerTarget::resolve);
        resolved.failures()
                .forEach((pooler, reason) -> problems.add("cannot resolve " + pooler.address() + ": " + reason));
        List<AdminSession> sessions = resolved.results().values().stream()
                .flatMap(List::stream)
                .map(target -> new AdminSession(target, sessionName, secrets))
                .toList();
        try {
            // Sessions are opened before the obligation is stored, so that whoever fulfills it can see them.
            var connected =
                    ParallelCalls.run(sessions, stepTimeout.minusNanos(nanoClock.getAsLong() - startedAt), session -> {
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
            resumeSessions = connectForResume(
                    connected.results().keySet(), stepTimeout.minusNanos(nanoClock.getAsLong() - startedAt));
            List<AdminSession> owned = store.change(change -> storeObligations(change, connected.results()));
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
            return new Result(List.copyOf(paused.results().values()), skipped, problems);
        } finally {
            sessions.forEach(AdminSession::close);
        }
    }

    /** Omits a target that cannot be reached in time, for which {@link #resume} logs in again. */
    private Map<PoolerTarget, AdminSession> connectForResume(Collection<AdminSession> pausing, Duration timeout) {
        List<AdminSession> sessions = pausing.stream()
                .map(AdminSession::target)
                .distinct()
                .map(target -> AdminSession.forResume(target, secrets))
                .toList();
        var connected = ParallelCalls.run(sessions, timeout, session -> {
            session.connect();
            return session;
        });
        connected.failures().keySet().forEach(AdminSession::close);
        return connected.results().values().stream()
                .collect(Collectors.toMap(AdminSession::target, session -> session));
    }

    /** Returns the sessions that may pause. A database that is paused without an obligation belongs to an operator. */
    private List<AdminSession> storeObligations(StateChange change, Map<AdminSession, Boolean> alreadyPaused) {
        ClusterId cluster = request.cluster();
        if (!request.isWanted().test(change)) {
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
                    "Pausing PgBouncer " + PoolerTarget.describe(targets) + " until " + request.expiresAt()
                            + " at the latest");
        }
        for (PoolerTarget target : targets) {
            PoolerPause pause = new PoolerPause(
                    cluster, request.epoch(), request.sessionName(), target, request.expiresAt(), false, Revision.NONE);
            change.put(
                    PoolerPause.TYPE,
                    change.resource(PoolerPause.TYPE, pause.key()).orElse(pause));
        }
        return owned;
    }

    /** Returns whether a database may still be paused by this round. */
    boolean hasPaused() {
        return !toResume.isEmpty();
    }

    /** Returns whether all databases have been resumed. {@link PoolerReconciler} keeps trying the others. */
    public boolean resume() {
        Map<PoolerTarget, AdminSession> sessions = resumeSessions;
        resumeSessions = Map.of();
        Map<PoolerTarget, String> failures = ParallelCalls.run(
                        toResume, AdminSession.RESUME_TIMEOUT, target -> resume(target, sessions.get(target)))
                .failures();
        sessions.values().forEach(AdminSession::close);
        failures.forEach((target, reason) ->
                log.warn("Cannot resume PgBouncer {} of cluster {}: {}", target, request.cluster(), reason));
        toResume = List.copyOf(failures.keySet());
        return toResume.isEmpty();
    }

    private PoolerTarget resume(PoolerTarget target, @Nullable AdminSession open) throws SQLException {
        if (open != null) {
            try {
                open.resume();
                return target;
            } catch (SQLException e) {
                log.debug("Cannot resume PgBouncer {} in the open session", target, e);
            }
        }
        AdminSession.resume(target, request.sessionName(), secrets);
        return target;
    }
}
