package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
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

    private static final String CHECK_INDEX = "SELECT NULL FROM %s.bt_index_check(%d::oid::regclass, %b)";

    private record Relation(long oid, String name, boolean isIndex) {}

    private final PostgresClient client;
    private final List<String> problems = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private int relations;
    private boolean foundCorruptTable;

    IntegrityCheck(PostgresClient client) {
        this.client = client;
    }

    /**
     * Returns the first problems. Changes the database, so it must be a copy.
     *
     * @param checks receives a summary of what passed
     * @param skipped receives what could not be checked, and why
     */
    List<String> run(List<String> checks, List<String> skipped, ProgressListener progress)
            throws SQLException, PostgresException {
        if (client.queryValue(UNLIMITED, "SELECT 1 FROM pg_available_extensions WHERE name = 'amcheck'")
                .isEmpty()) {
            skipped.add("Tables and indexes could not be checked, because amcheck is not installed.");
            return List.of();
        }
        List<String> databases = new ArrayList<>();
        try (Connection connection = client.connect(UNLIMITED);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT datname, datallowconn AND datconnlimit <> -2 FROM pg_database WHERE datallowconn OR datname <> 'template0'")) {
            while (rows.next()) {
                if (rows.getBoolean(2)) {
                    databases.add(rows.getString(1));
                } else {
                    unchecked.add("Database " + rows.getString(1)
                            + " could not be checked, because it accepts no connections.");
                }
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
        unchecked.stream().limit(MAX_PROBLEMS).forEach(skipped::add);
        if (unchecked.size() > MAX_PROBLEMS) {
            skipped.add((unchecked.size() - MAX_PROBLEMS) + " more objects could not be checked.");
        }
        return List.copyOf(problems);
    }

    /** Returns whether a table is corrupt. Unlike an index, it cannot be rebuilt after a restore. */
    boolean foundCorruptTable() {
        return foundCorruptTable;
    }

    private void check(String database, Connection connection, ProgressListener progress) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog");
        }
        List<Relation> found = PostgresClient.query(
                connection, RELATIONS, (row, _) -> new Relation(row.getLong(1), row.getString(2), row.getBoolean(3)));
        String schema = PostgresClient.queryValue(
                        connection, "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'amcheck'")
                .orElseThrow();
        for (int index = 0; index < found.size() && problems.size() < MAX_PROBLEMS; index++) {
            Relation relation = found.get(index);
            progress.report("Running amcheck in database " + database, Optional.of(100 * index / found.size()));
            check(connection, schema, relation, relation.name() + " in database " + database);
            relations++;
        }
    }

    private void check(Connection connection, String schema, Relation relation, String name) throws SQLException {
        try {
            if (relation.isIndex()) {
                checkIndex(connection, schema, relation, name);
            } else {
                PostgresClient.queryValue(
                                connection,
                                "SELECT 'block ' || blkno || ': ' || msg FROM %s.verify_heapam(%d::oid::regclass) LIMIT 1"
                                        .formatted(schema, relation.oid()))
                        .ifPresent(problem -> {
                            problems.add("amcheck failed on " + name + ": " + problem);
                            foundCorruptTable = true;
                        });
            }
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            problems.add(
                    (isCorruption(e) ? "amcheck failed on " : "amcheck could not run on ") + name + ": " + describe(e));
            foundCorruptTable |= !relation.isIndex() && isCorruption(e);
        }
    }

    /** Only the comparison with the table evaluates the index's expressions, which may fail outside a user's session. */
    private void checkIndex(Connection connection, String schema, Relation index, String name) throws SQLException {
        try {
            PostgresClient.queryValue(connection, CHECK_INDEX.formatted(schema, index.oid(), true));
        } catch (SQLException e) {
            if (connection.isClosed() || isCorruption(e)) {
                throw e;
            }
            PostgresClient.queryValue(connection, CHECK_INDEX.formatted(schema, index.oid(), false));
            unchecked.add("Index " + name + " could not be checked against its table: " + describe(e));
        }
    }

    /** The classes are internal errors, which include corruption, and missing or unreadable files. */
    private static boolean isCorruption(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return state.startsWith("XX") || state.startsWith("58");
    }

    private static String describe(SQLException e) {
        return String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
    }
}
