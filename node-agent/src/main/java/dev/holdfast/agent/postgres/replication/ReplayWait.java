package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for a step that needs the standby's startup process: a promotion, or stopping or starting the WAL receiver.
 *
 * <p>That process does none of these while it waits for a conflicting query, which it does for {@code
 * max_standby_streaming_delay} (30 s by default, and possibly forever). Commits in the whole cluster can depend on the
 * step, so such sessions are terminated instead. For the same reason, paused replay is resumed.
 */
final class ReplayWait {

    private static final Logger log = LoggerFactory.getLogger(ReplayWait.class);

    /** Lets short queries finish. */
    private static final Duration GRACE_PERIOD = Duration.ofMillis(500);

    /** Only a lock conflict shows its holder, and only in pg_locks: pg_blocking_pids ignores the startup process. */
    private static final String TERMINATE_CONFLICTING_SESSIONS = """
            SELECT string_agg(reader.pid::text, ', ') FILTER (WHERE pg_terminate_backend(reader.pid))
            FROM pg_stat_activity AS startup, pg_stat_activity AS reader
            WHERE startup.backend_type = 'startup' AND reader.backend_type = 'client backend'
                AND reader.xact_start IS NOT NULL AND reader.application_name <> ?
                AND (startup.wait_event IN ('RecoveryConflictSnapshot', 'RecoveryConflictTablespace', 'BufferPin')
                    OR startup.wait_event_type = 'Lock' AND EXISTS (
                        SELECT FROM pg_locks AS wanted JOIN pg_locks AS held USING (database, relation)
                        WHERE wanted.pid = startup.pid AND NOT wanted.granted AND held.pid = reader.pid AND held.granted))""";

    /** A delayed standby is outside the quorum, and is usually paused to rescue data, so it stays paused. */
    private static final String RESUME_PAUSED_REPLAY = """
            SELECT true, pg_wal_replay_resume()
            WHERE CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END
                AND current_setting('recovery_min_apply_delay') = '0'""";

    private ReplayWait() {}

    /** Returns the first result of the search, or empty after the timeout. */
    static <T> Optional<T> find(LocalServer local, Duration timeout, Poller.Search<T, PostgresException> search)
            throws PostgresException, InterruptedException {
        long start = local.poller().now();
        return local.poller().find(timeout, () -> {
            Optional<T> found = search.find();
            if (found.isEmpty() && local.poller().now() - start >= GRACE_PERIOD.toNanos()) {
                local.queryValue(TERMINATE_CONFLICTING_SESSIONS, PostgresClient.APPLICATION_NAME)
                        .ifPresent(pids -> log.warn("Terminated sessions that blocked WAL replay: PID {}", pids));
                if (local.queryValue(RESUME_PAUSED_REPLAY).isPresent()) {
                    String drift = "WAL replay was paused. The agent resumed it to change the node's upstream";
                    local.driftLog().record(drift, false);
                }
            }
            return found;
        });
    }

    /** Returns whether the condition held before the timeout. */
    static boolean pollUntil(LocalServer local, Duration timeout, Poller.Condition condition)
            throws PostgresException, InterruptedException {
        return find(local, timeout, () -> condition.isMet() ? Optional.of(true) : Optional.empty())
                .isPresent();
    }
}
