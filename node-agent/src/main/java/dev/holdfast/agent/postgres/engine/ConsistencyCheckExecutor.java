package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.postgres.Lsn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a cluster's consistency checks in a read-only transaction with read-only privileges, so that a mistake in a
 * check does no harm. This is not a security boundary: users who declare clusters can also set server parameters.
 */
public final class ConsistencyCheckExecutor {

    /**
     * In characters. The failover report includes the results of both nodes, so a check that compares more should
     * return a digest.
     */
    private static final int MAX_RESULT_LENGTH = 1000;

    /** Lets the statement timeout, which has a clear error message, expire before the socket timeout. */
    private static final Duration SOCKET_TIMEOUT_MARGIN = Duration.ofSeconds(2);

    /** With row_security off, a query fails if policies would hide rows, instead of missing them on both nodes. */
    private static final String RESTRICT_SESSION =
            "SET LOCAL ROLE pg_read_all_data; SET LOCAL row_security = off; SET LOCAL timezone = 'UTC';"
                    + " SET LOCAL search_path TO DEFAULT";

    private final LocalServer local;

    public ConsistencyCheckExecutor(LocalServer local) {
        this.local = local;
    }

    /** Waits until the standby has replayed WAL up to the position. */
    private void awaitReplay(Lsn position, Duration timeout) throws PostgresException, InterruptedException {
        Poller.Condition replayed = () -> local.queryValue("SELECT pg_last_wal_replay_lsn()")
                .map(Lsn::parse)
                .filter(end -> !end.isBefore(position))
                .isPresent();
        if (!local.poller().pollUntil(timeout, replayed)) {
            throw new PostgresException(
                    "the standby has not replayed WAL up to " + position + " within " + timeout.toMillis() + " ms");
        }
    }

    /**
     * Runs the check and returns its single row as text.
     *
     * @throws PostgresException if the connection or the query fails or times out, or the result is not exactly one row
     *     of at most 1,000 characters
     */
    public static String execute(PostgresClient client, ConsistencyCheck check, Duration timeout)
            throws PostgresException {
        try (Connection connection = client.connect(check.database(), timeout.plus(SOCKET_TIMEOUT_MARGIN))) {
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                statement.execute(RESTRICT_SESSION);
                statement.execute("SET LOCAL statement_timeout = " + timeout.toMillis());
                statement.setEscapeProcessing(false);
                statement.setMaxRows(2);
                try (ResultSet rows = statement.executeQuery(check.sql())) {
                    return readSingleRow(rows);
                }
            }
        } catch (SQLException e) {
            throw new PostgresException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String readSingleRow(ResultSet rows) throws SQLException, PostgresException {
        if (!rows.next()) {
            throw new PostgresException("the query must return exactly one row (got no rows)");
        }
        List<String> columns = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            columns.add(String.valueOf(rows.getString(column)));
        }
        if (rows.next()) {
            throw new PostgresException("the query must return exactly one row (got several rows)");
        }
        String text = String.join(", ", columns);
        if (text.length() > MAX_RESULT_LENGTH) {
            throw new PostgresException("the result must be at most " + MAX_RESULT_LENGTH + " characters long (got "
                    + text.length() + "); return its md5() instead");
        }
        return text;
    }

    /**
     * Runs a consistency check. Changes nothing, and may run concurrently with any action.
     *
     * @throws InterruptedException if interrupted while waiting for a standby to replay WAL. Any failure of the check
     *     is returned instead
     */
    public CheckResponse check(CheckRequest request) throws InterruptedException {
        try {
            if (request.after().isPresent()) {
                awaitReplay(request.after().get(), request.timeout());
                return CheckResponse.of(
                        execute(local.sqlClient(), request.check(), request.timeout()), Optional.empty());
            }
            String result = execute(local.sqlClient(), request.check(), request.timeout());
            // Everything that the query saw precedes this marker in the WAL.
            return CheckResponse.of(result, Optional.of(local.writeWalMarker()));
        } catch (PostgresException e) {
            return CheckResponse.failed(String.valueOf(e.getMessage()));
        }
    }
}
