package dev.holdfast.agent.objects;

import dev.holdfast.agent.postgres.process.PostgresClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A superuser session for changes of the catalog, which logs no statements. Not thread-safe. */
final class AdminSession implements AutoCloseable {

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

    static AdminSession open(PostgresClient client, String database) throws SQLException {
        AdminSession session = new AdminSession(client.connect(database, SOCKET_TIMEOUT));
        try {
            session.execute(SETTINGS);
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    Optional<String> value(String sql, Object... parameters) throws SQLException {
        return PostgresClient.queryValue(connection, sql, parameters);
    }

    List<String> values(String sql) throws SQLException {
        return PostgresClient.queryStrings(connection, sql);
    }

    Connection connection() {
        return connection;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
