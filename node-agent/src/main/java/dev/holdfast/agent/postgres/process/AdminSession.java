package dev.holdfast.agent.postgres.process;

import static java.util.Objects.requireNonNullElse;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;

/** A superuser session for changes of the catalog, which logs no statements. Not thread-safe. */
public final class AdminSession implements AutoCloseable {

    /** Exceeds the statement timeout, whose error says more. */
    private static final Duration SOCKET_TIMEOUT = Duration.ofMinutes(11);

    /**
     * The owner of a database can set its role and search path. Commits do not wait for standbys: a change that a
     * failover loses is made again, and any later commit of a client that relies on it replicates it.
     */
    private static final String SETTINGS = """
            SET role = none; SET search_path = pg_catalog, pg_temp; SET standard_conforming_strings = on;
            SET synchronous_commit = local; SET lock_timeout = '2s'; SET statement_timeout = '10min';
            SET log_statement = none; SET log_min_error_statement = panic; SET log_min_duration_statement = -1;
            SET log_min_duration_sample = -1; SET log_transaction_sample_rate = 0; SET track_activities = off;
            SET pg_stat_statements.track_utility = off; SET pgaudit.log = none""";

    private final Connection connection;

    private AdminSession(Connection connection) {
        this.connection = connection;
    }

    /**
     * Opens a session whose search path has only the system catalogs.
     *
     * @throws SQLException if the server is unreachable or refuses the session
     */
    public static AdminSession open(PostgresClient client, String database) throws SQLException {
        return configure(client.connect(database, SOCKET_TIMEOUT));
    }

    /**
     * Like {@link #open}, for a session that also accepts the commands of the replication protocol.
     *
     * @throws SQLException if the server is unreachable, refuses the session or has no free WAL sender
     */
    public static AdminSession openForReplication(PostgresClient client, String database) throws SQLException {
        return configure(client.connectForReplication(database, SOCKET_TIMEOUT));
    }

    private static AdminSession configure(Connection connection) throws SQLException {
        AdminSession session = new AdminSession(connection);
        try {
            session.execute(SETTINGS);
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    public static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    /**
     * Runs one or more statements, in one transaction unless they control transactions themselves.
     *
     * @throws SQLException if one of them fails
     */
    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Returns the first column of the first row; empty if there is no row or the value is null.
     *
     * @throws SQLException if the query fails
     */
    public Optional<String> value(String sql, Object... parameters) throws SQLException {
        return PostgresClient.queryValue(connection, sql, parameters);
    }

    /**
     * Returns the first column of every row.
     *
     * @throws SQLException if the query fails
     */
    public List<String> values(String sql) throws SQLException {
        return PostgresClient.queryStrings(connection, sql);
    }

    /**
     * Returns all rows as text, with null as the empty string.
     *
     * @throws SQLException if the query fails
     */
    public List<List<String>> rows(String sql, Object... parameters) throws SQLException {
        return PostgresClient.query(
                connection,
                sql,
                (result, _) -> {
                    List<String> row = new ArrayList<>();
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(requireNonNullElse(result.getString(column), ""));
                    }
                    return row;
                },
                parameters);
    }

    /**
     * Returns the text as a string constant.
     *
     * @throws SQLException if it contains a zero byte
     */
    public String literal(String text) throws SQLException {
        return "'" + connection.unwrap(PGConnection.class).escapeLiteral(text) + "'";
    }

    public Connection connection() {
        return connection;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
