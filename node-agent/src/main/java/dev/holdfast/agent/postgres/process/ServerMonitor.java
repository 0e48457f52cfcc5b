package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Queries the server's state repeatedly over one connection, which is reopened after a failure. Not thread-safe. */
public final class ServerMonitor implements AutoCloseable {

    private final LocalServer local;
    private final Duration timeout;
    private @Nullable Connection connection;

    public ServerMonitor(LocalServer local, Duration timeout) {
        this.local = local;
        this.timeout = timeout;
    }

    public ServerObservation observe() throws PostgresException {
        try {
            Connection open = connection;
            if (open == null) {
                open = local.sqlClient().connect(timeout);
                connection = open;
            }
            ServerObservation observed = PostgresClient.observe(open);
            if (PostgresClient.isReplicationSession(open)) {
                close(); // Standbys need the WAL sender.
            }
            return local.withWalEnd(observed);
        } catch (SQLException e) {
            close();
            throw new PostgresException("Cannot query the server: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                return; // The connection is discarded in any case.
            }
        }
    }
}
