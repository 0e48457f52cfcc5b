package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Queries the server's state repeatedly over one connection, which is reopened after a failure. Not thread-safe. */
public final class ServerMonitor implements AutoCloseable {

    /**
     * Selects what an observation is derived from, at a fraction of its cost. It reads no control file, and unlike
     * {@code pg_stat_replication} takes no snapshot of all sessions.
     */
    private static final String FINGERPRINT = """
            SELECT concat_ws(' ', pg_conf_load_time(), pg_is_in_recovery(),
                CASE WHEN pg_is_in_recovery() THEN (pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())::text
                    ELSE (pg_current_wal_lsn(), pg_current_wal_flush_lsn())::text END,
                (SELECT (pid, status, received_tli, latest_end_lsn)::text FROM pg_stat_wal_receiver),
                (SELECT string_agg(sender::text, ' ') FROM pg_stat_get_wal_senders() AS sender),
                (SELECT string_agg(slot::text, ' ') FROM pg_get_replication_slots() AS slot))""";

    /** Bounds the age of what the fingerprint omits, such as the age of a slot's {@code xmin}. */
    private static final Duration MAX_REUSE = Duration.ofSeconds(5);

    private final LocalServer local;
    private final Duration timeout;
    private @Nullable Connection connection;

    private Optional<Previous> previous = Optional.empty();

    /** An observation on the current connection, and the fingerprint that was read before it. */
    private record Previous(String fingerprint, long at, ServerObservation observation) {}

    public ServerMonitor(LocalServer local, Duration timeout) {
        this.local = local;
        this.timeout = timeout;
    }

    /**
     * Queries the server, and returns its current state.
     *
     * @throws PostgresException if the server does not respond
     */
    public ServerObservation observe() throws PostgresException {
        try {
            Connection open = connection;
            if (open != null) {
                return observeIfChanged(open);
            }
            open = local.sqlClient().connect(timeout);
            connection = open;
            ServerObservation observed = ObservationQuery.observe(open);
            if (PostgresClient.isReplicationSession(open)) {
                close(); // Standbys need the WAL sender.
            }
            return local.withWalEnd(observed);
        } catch (SQLException e) {
            close();
            throw new PostgresException("Cannot query the server: " + e.getMessage(), e);
        }
    }

    private ServerObservation observeIfChanged(Connection open) throws SQLException, PostgresException {
        long now = local.poller().now();
        String fingerprint = PostgresClient.queryValue(open, FINGERPRINT).orElseThrow();
        Optional<Previous> unchanged = previous.filter(
                last -> last.fingerprint().equals(fingerprint) && now - last.at() < MAX_REUSE.toNanos());
        if (unchanged.isPresent()) {
            return unchanged.get().observation();
        }
        ServerObservation observed = local.withWalEnd(ObservationQuery.observe(open));
        // The timeline and the end of WAL of any other standby can change without a trace in the fingerprint.
        previous = !observed.inRecovery() || observed.isStreaming()
                ? Optional.of(new Previous(fingerprint, now, observed))
                : Optional.empty();
        return observed;
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        previous = Optional.empty();
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                return; // The connection is discarded in any case.
            }
        }
    }
}
