package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.replication.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;

/** Verifies that the primary's commits are acknowledged, by writing a row to {@code holdfast_agent.ledger}. */
public final class WriteVerifier {

    /** Much longer than connected standbys need to acknowledge a commit. */
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(5);

    private static final String CREATE_TABLE = """
            CREATE TABLE IF NOT EXISTS holdfast_agent.ledger (
                epoch bigint NOT NULL, step bigint NOT NULL, written_at timestamptz NOT NULL, PRIMARY KEY (epoch, step))
            USING heap""";

    private static final String UPSERT_ROW = """
            INSERT INTO holdfast_agent.ledger (epoch, step, written_at) VALUES (?, ?, clock_timestamp())
            ON CONFLICT (epoch, step) DO UPDATE SET written_at = excluded.written_at""";

    private static final String SELECT_ROW = "SELECT 1 FROM holdfast_agent.ledger WHERE epoch = ? AND step = ?";

    private WriteVerifier() {}

    /**
     * Writes a row with the fencing token and reads it back. On timeout the session is terminated, because a canceled
     * wait would look like an acknowledged commit.
     *
     * @throws PostgresException if the commit is not acknowledged in time
     */
    public static void verify(PostgresClient client, Duration callTimeout, FencingToken token)
            throws PostgresException {
        String pid = "";
        try (Connection connection = client.connect(ACK_TIMEOUT)) {
            pid = PostgresClient.queryValue(connection, "SELECT pg_backend_pid()")
                    .orElseThrow();
            prepareTable(connection);
            try (PreparedStatement statement = connection.prepareStatement(UPSERT_ROW)) {
                statement.setLong(1, token.epoch());
                statement.setLong(2, token.step());
                statement.executeUpdate();
                SQLWarning warning = statement.getWarnings();
                if (warning != null) {
                    throw new PostgresException("The test write was not acknowledged: " + warning.getMessage());
                }
            }
            if (!rowExists(connection, token)) {
                throw new PostgresException("Cannot read back the test write");
            }
        } catch (SQLException e) {
            terminateBackend(client, callTimeout, pid);
            throw new PostgresException(
                    "The test write was not acknowledged within " + ACK_TIMEOUT.toSeconds() + " s: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Returns whether the ledger has the row of the test write with this fencing token.
     *
     * @throws SQLException if the query fails, as it does before the first test write has created the table
     */
    public static boolean rowExists(Connection connection, FencingToken token) throws SQLException {
        return PostgresClient.queryValue(connection, SELECT_ROW, token.epoch(), token.step())
                .isPresent();
    }

    private static void prepareTable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET synchronous_commit = on");
            if (PostgresClient.queryValue(connection, "SELECT to_regclass('holdfast_agent.ledger')")
                    .isEmpty()) {
                // A schema with the name of the role holdfast would precede public in that role's search path.
                statement.execute("CREATE SCHEMA IF NOT EXISTS holdfast_agent");
                statement.execute(CREATE_TABLE);
            }
        }
    }

    private static void terminateBackend(PostgresClient client, Duration callTimeout, String pid)
            throws PostgresException {
        if (!pid.isEmpty()) {
            client.queryValue(callTimeout, "SELECT pg_terminate_backend(?::int)", pid);
        }
    }
}
