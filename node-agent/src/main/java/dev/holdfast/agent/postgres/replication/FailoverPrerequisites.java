package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.postgres.SlotName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds faults that do no harm while existing connections last, but would make the node fail its part in a failover.
 * {@link #check} is for one thread; {@link #blockedReason} is thread-safe.
 */
public final class FailoverPrerequisites {

    /** Each check opens a connection. */
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** SQLSTATE class 28, invalid authorization specification. */
    private static final String LOGIN_REJECTED = "28";

    /** After a syntax error or an unknown name, PostgreSQL applies none of the files. An invalid value affects only itself. */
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
                HAVING count(*) >= current_setting('max_wal_senders')::int) AS obstacles
            ORDER BY rank, seqno""";

    private final LocalServer local;
    private Optional<Long> lastCheck = Optional.empty();
    private volatile Optional<String> blockedReason = Optional.empty();

    public FailoverPrerequisites(LocalServer local) {
        this.local = local;
    }

    /** Checks the running server, unless it was checked recently. */
    public void check() throws PostgresException {
        long now = local.poller().now();
        if (lastCheck.filter(last -> now - last < INTERVAL.toNanos()).isPresent()) {
            return;
        }
        lastCheck = Optional.of(now);
        // A pooled session would hide a changed password, which replication uses too.
        try (Connection connection = local.sqlClient().connect(local.timeouts().call())) {
            blockedReason = PostgresClient.queryValue(connection, FIRST_BLOCKED_REASON, SlotName.PREFIX);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith(LOGIN_REJECTED)) {
                throw new PostgresException("Cannot check the prerequisites of failover: " + e.getMessage(), e);
            }
            blockedReason = Optional.of("rejects new connections of its agent: " + e.getMessage());
        }
    }

    /** Returns what the last check found, as a phrase that follows the node's name. */
    public Optional<String> blockedReason() {
        return blockedReason;
    }
}
