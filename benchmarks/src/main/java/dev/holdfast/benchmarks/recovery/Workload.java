package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.CompactInstallation;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes the database through the gateway, and enters each commit in the ledger. */
final class Workload {

    /** Never written after its creation, so damage to it stays. */
    static final String COLD_TABLE = "cold";

    private static final String MAIN = "postgres";
    private static final String SEGMENT = "SELECT floor((pg_current_wal_insert_lsn() - '0/0') / 16777216)";
    private static final int COLD_ROWS = 1_000;

    private final CompactInstallation installation;
    private final Ledger ledger;
    private final Random random;
    private int nextId = 1;

    Workload(CompactInstallation installation, Ledger ledger, Random random) {
        this.installation = installation;
        this.ledger = ledger;
        this.random = random;
    }

    void createTables() throws IOException, SQLException {
        commit(
                MAIN,
                "CREATE TABLE public.%s AS SELECT generate_series(1, %d) AS id".formatted(COLD_TABLE, COLD_ROWS),
                tables -> tables.put(
                        MAIN + "." + COLD_TABLE,
                        IntStream.rangeClosed(1, COLD_ROWS).boxed().toList()));
        query("VACUUM FREEZE public." + COLD_TABLE);
        createTable(MAIN);
    }

    /** Commits up to five transactions that each insert or delete a row. */
    void write() throws IOException, SQLException {
        for (int remaining = 1 + random.nextInt(5); remaining > 0; remaining--) {
            if (hotTables().isEmpty()) {
                createTable(MAIN);
            }
            String table = pick(hotTables());
            List<Integer> rows = new ArrayList<>(ledger.tables().getOrDefault(table, List.of()));
            String sql;
            if (!rows.isEmpty() && random.nextInt(4) == 0) {
                sql = "DELETE FROM %s WHERE id = " + rows.remove(/* index */ random.nextInt(rows.size()));
            } else {
                rows.add(nextId++);
                sql = "INSERT INTO %s VALUES (" + rows.getLast() + ")";
            }
            change(table, sql, tables -> tables.put(table, rows));
        }
    }

    /** Creates, truncates or drops a table, or creates or drops a database. */
    void changeSchema() throws IOException, SQLException {
        List<String> others = query("SELECT datname FROM pg_database WHERE datname LIKE 'extra%'");
        int choice = hotTables().isEmpty() ? 0 : random.nextInt(5);
        if (choice == 0) {
            createTable(MAIN);
        } else if (choice == 1) {
            String table = pick(hotTables());
            change(table, "TRUNCATE %s", tables -> tables.put(table, List.of()));
        } else if (choice == 2) {
            String table = pick(hotTables());
            change(table, "DROP TABLE %s", tables -> tables.remove(table));
        } else if (others.isEmpty()) {
            String database = "extra" + nextId++;
            query("CREATE DATABASE " + database);
            createTable(database);
        } else {
            dropDatabase(pick(others));
        }
    }

    private void createTable(String database) throws IOException, SQLException {
        String table = database + ".t" + nextId++;
        change(table, "CREATE TABLE %s (id integer PRIMARY KEY)", tables -> tables.put(table, List.of()));
    }

    private void dropDatabase(String database) throws IOException, SQLException {
        long segment = Long.parseLong(query(SEGMENT).getFirst());
        Instant before = Instant.now().truncatedTo(ChronoUnit.MICROS);
        query("DROP DATABASE " + database + " WITH (FORCE)");
        Instant after = Instant.now().truncatedTo(ChronoUnit.MICROS);
        record(before, after, segment, tables -> tables.keySet().removeIf(table -> table.startsWith(database + ".")));
    }

    private void change(String table, String sql, Consumer<Map<String, List<Integer>>> effect)
            throws IOException, SQLException {
        int dot = table.indexOf('.');
        commit(table.substring(0, dot), sql.formatted("public" + table.substring(dot)), effect);
    }

    /** Needs {@code track_commit_timestamp}, which gives the time in the commit record. */
    private void commit(String database, String sql, Consumer<Map<String, List<Integer>>> effect)
            throws IOException, SQLException {
        try (Connection connection = installation.connect(installation.readWritePort(), database)) {
            connection.setAutoCommit(false);
            long segment = Long.parseLong(query(connection, SEGMENT).getFirst());
            query(connection, sql);
            String xid = query(connection, "SELECT pg_current_xact_id()::xid").getFirst();
            connection.commit();
            String micros = "SELECT (extract(epoch FROM pg_xact_commit_timestamp('" + xid + "')) * 1e6)::bigint";
            Instant time =
                    Instant.EPOCH.plus(Long.parseLong(query(connection, micros).getFirst()), ChronoUnit.MICROS);
            record(time, time, segment, effect);
        }
    }

    private void record(Instant earliest, Instant latest, long segment, Consumer<Map<String, List<Integer>>> effect) {
        Map<String, List<Integer>> tables = new HashMap<>(ledger.tables());
        effect.accept(tables);
        ledger.add(new Ledger.Commit(earliest, latest, segment, Map.copyOf(tables)));
    }

    /** Returns the primary's timeline. */
    int timeline() throws IOException, SQLException {
        return Integer.parseInt(
                query("SELECT left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)")
                        .getFirst(),
                16);
    }

    /** Reads every table of every database of a server, in the form of {@link Ledger.Commit#tables}. */
    Map<String, List<Integer>> readTables(int port) throws IOException, SQLException {
        Map<String, List<Integer>> tables = new TreeMap<>();
        List<String> databases;
        try (Connection connection = installation.connect(port, MAIN)) {
            databases = query(connection, "SELECT datname FROM pg_database WHERE NOT datistemplate");
        }
        for (String database : databases) {
            try (Connection connection = installation.connect(port, database)) {
                for (String table : query(connection, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")) {
                    List<String> rows = query(connection, "SELECT id FROM public." + table + " ORDER BY id");
                    tables.put(
                            database + "." + table,
                            rows.stream().map(Integer::valueOf).toList());
                }
            }
        }
        return tables;
    }

    /** Runs a statement on the primary, and returns the first column of its result. */
    List<String> query(String sql) throws IOException, SQLException {
        try (Connection connection = installation.connect()) {
            return query(connection, sql);
        }
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    values.add(result.getString(1));
                }
            }
        }
        return values;
    }

    private List<String> hotTables() {
        Stream<String> tables = ledger.tables().keySet().stream();
        return tables.filter(table -> !table.endsWith(COLD_TABLE)).sorted().toList();
    }

    private String pick(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}
