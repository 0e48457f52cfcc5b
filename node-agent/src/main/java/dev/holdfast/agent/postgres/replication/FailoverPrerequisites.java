package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.SlotName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds faults that do no harm while existing connections last, but would make the node fail its part in a failover.
 * Not thread-safe.
 */
public final class FailoverPrerequisites {

    /** Each check opens a connection. */
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final String SOURCE = "failover prerequisites";

    /**
     * After a syntax error or an unknown name, PostgreSQL applies none of the files. An invalid value affects only itself.
     * The agent's sessions override the transaction defaults, so those are read from the files.
     */
    private static final String FIRST_BLOCKED_REASON = """
            SELECT obstacle FROM (
                SELECT 1 AS rank, seqno, 'cannot reload its configuration: '
                    || concat_ws(': ', sourcefile || ':' || sourceline, name, error) AS obstacle
                FROM pg_file_settings WHERE error IS NOT NULL AND NOT EXISTS (SELECT FROM pg_file_settings WHERE applied)
                UNION ALL
                SELECT 2, 0, 'has no free replication slot for a standby (max_replication_slots)'
                FROM pg_replication_slots WHERE NOT starts_with(slot_name, ?)
                HAVING count(*) >= current_setting('max_replication_slots')::int
                UNION ALL
                SELECT 3, 0, 'has no free WAL sender for a standby (max_wal_senders)'
                FROM pg_stat_replication WHERE pg_is_in_recovery()
                HAVING count(*) >= current_setting('max_wal_senders')::int
                UNION ALL
                SELECT 4, seqno, 'rejects every query, because ' || sourcefile || ' sets ' || name || ' to serializable'
                FROM pg_file_settings
                WHERE pg_is_in_recovery() AND applied AND lower(name) = 'default_transaction_isolation'
                    AND lower(setting) = 'serializable'
                UNION ALL
                SELECT 5, seqno, 'rejects writes by default, because ' || sourcefile || ' turns on ' || name
                FROM pg_file_settings
                WHERE CASE WHEN NOT pg_is_in_recovery() AND applied AND lower(name) = 'default_transaction_read_only'
                    THEN setting::boolean END) AS obstacles
            ORDER BY rank, seqno""";

    private final LocalServer local;
    private Optional<Long> lastCheck = Optional.empty();

    public FailoverPrerequisites(LocalServer local) {
        this.local = local;
    }

    /**
     * Checks the running server, unless it was checked recently.
     *
     * @throws PostgresException if the query fails in a session that the server has accepted. A refused session is
     *     reported as a problem of the node instead
     */
    public void check() throws PostgresException {
        long now = local.poller().now();
        if (lastCheck.filter(last -> now - last < INTERVAL.toNanos()).isPresent()) {
            return;
        }
        lastCheck = Optional.of(now);
        // A pooled session would hide whatever breaks only new sessions, such as a changed password.
        Connection session;
        try {
            session = local.sqlClient().connectOrdinary(local.timeouts().call());
        } catch (SQLException e) {
            NodeProblem.Type type = PostgresClient.TOO_MANY_CONNECTIONS.equals(e.getSQLState())
                    ? NodeProblem.Type.CONNECTIONS_EXHAUSTED
                    : NodeProblem.Type.MISCONFIGURED;
            local.problems().update(SOURCE, List.of(new NodeProblem(type, "refuses new sessions: " + e.getMessage())));
            return;
        }
        try (Connection connection = session) {
            local.problems()
                    .update(
                            SOURCE,
                            PostgresClient.queryValue(connection, FIRST_BLOCKED_REASON, SlotName.PREFIX).stream()
                                    .map(fault -> new NodeProblem(NodeProblem.Type.MISCONFIGURED, fault))
                                    .toList());
        } catch (SQLException e) {
            lastCheck = Optional.empty();
            throw new PostgresException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Discards the result of the last check, which says nothing about a server that has stopped since. */
    public void reset() {
        lastCheck = Optional.empty();
        local.problems().clear(SOURCE);
    }
}
