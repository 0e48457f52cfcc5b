package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Progress;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.PostgresClient;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks tables and B-tree indexes with the amcheck extension. It visits the databases itself, because
 * {@code pg_amcheck --all} succeeds even when it skips some.
 */
final class IntegrityCheck {

    private static final int MAX_PROBLEMS = 10;

    /** The timeout of the job applies instead. */
    private static final Duration UNLIMITED = Duration.ofDays(20);

    private static final String RELATIONS = """
            SELECT c.oid, c.oid::regclass::text, c.relkind = 'i' FROM pg_class AS c
              JOIN pg_am AS am ON am.oid = c.relam LEFT JOIN pg_index AS i ON i.indexrelid = c.oid
             WHERE c.relpersistence = 'p' AND (c.relkind IN ('r', 'm', 't') AND am.amname = 'heap'
                OR c.relkind = 'i' AND am.amname = 'btree' AND i.indisvalid AND i.indisready)""";

    private record Relation(long oid, String name, boolean isIndex) {}

    private final PostgresClient client;
    private final List<String> problems = new ArrayList<>();
    private int relations;

    IntegrityCheck(PostgresClient client) {
        this.client = client;
    }

    /** Adds a summary to {@code checks}, and returns the first problems. Changes the database, so it must be a copy. */
    List<String> run(List<String> checks, Progress progress) throws SQLException, PostgresException {
        if (client.queryValue(UNLIMITED, "SELECT 1 FROM pg_available_extensions WHERE name = 'amcheck'")
                .isEmpty()) {
            checks.add("Skipped amcheck, which is not installed.");
            return List.of();
        }
        List<String> databases = new ArrayList<>();
        try (Connection connection = client.connect(UNLIMITED);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2")) {
            while (rows.next()) {
                databases.add(rows.getString(1));
            }
        }
        for (String database : databases) {
            try (Connection connection = client.connect(database, UNLIMITED)) {
                check(database, connection, progress);
            }
        }
        if (problems.isEmpty()) {
            checks.add(
                    "amcheck passed on %d tables and indexes in %d databases.".formatted(relations, databases.size()));
        }
        return problems;
    }

    private void check(String database, Connection connection, Progress progress) throws SQLException {
        List<Relation> found = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            // The database's owner may have set a search path that leads a superuser to the owner's functions.
            statement.execute("SET search_path = pg_catalog; CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog");
            try (ResultSet rows = statement.executeQuery(RELATIONS)) {
                while (rows.next()) {
                    found.add(new Relation(rows.getLong(1), rows.getString(2), rows.getBoolean(3)));
                }
            }
        }
        String schema = PostgresClient.queryValue(
                        connection, "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'amcheck'")
                .orElseThrow();
        for (int index = 0; index < found.size() && problems.size() < MAX_PROBLEMS; index++) {
            Relation relation = found.get(index);
            progress.report("Running amcheck in database " + database, Optional.of(100 * index / found.size()));
            findProblem(connection, schema, relation)
                    .ifPresent(problem -> problems.add(
                            "amcheck failed on %s in database %s: %s".formatted(relation.name(), database, problem)));
            relations++;
        }
    }

    private static Optional<String> findProblem(Connection connection, String schema, Relation relation)
            throws SQLException {
        String query = relation.isIndex()
                ? "SELECT NULL FROM %s.bt_index_check(%d::oid::regclass, true)"
                : "SELECT 'block ' || blkno || ': ' || msg FROM %s.verify_heapam(%d::oid::regclass) LIMIT 1";
        try {
            return PostgresClient.queryValue(connection, query.formatted(schema, relation.oid()));
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }
}
