package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.CompactInstallation;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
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

    /** The entry among the tables that lists the open prepared transactions, by the row that each inserts. */
    private static final String PREPARED = "prepared transactions";

    /** Written only by prepared transactions, whose locks would block other steps. */
    private static final String TWO_PHASE_TABLE = "postgres.two_phase";

    static final int MAX_PREPARED = 8;

    private static final String MAIN = "postgres";
    private static final String SEGMENT = "SELECT floor((pg_current_wal_insert_lsn() - '0/0') / 16777216)";
    private static final int COLD_ROWS = 1_000;

    private final CompactInstallation installation;
    private final Ledger ledger;
    private final Random random;
    private int nextId = 1;
    private Duration skew = Duration.ZERO;

    Workload(CompactInstallation installation, Ledger ledger, Random random) {
        this.installation = installation;
        this.ledger = ledger;
        this.random = random;
    }

    /** Records how far the primary's clock is ahead of the true time from now on. */
    void setSkew(Duration skew) {
        this.skew = skew;
    }

    void createTables() throws IOException, SQLException {
        commit(
                MAIN,
                "CREATE TABLE public.%s AS SELECT generate_series(1, %d) AS id; CREATE TABLE public.two_phase (id int)"
                        .formatted(COLD_TABLE, COLD_ROWS),
                tables -> {
                    tables.put(
                            MAIN + "." + COLD_TABLE,
                            IntStream.rangeClosed(1, COLD_ROWS).boxed().toList());
                    tables.put(TWO_PHASE_TABLE, List.of());
                });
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

    /** Prepares a transaction that inserts a row, and leaves it open. */
    void prepare() throws IOException, SQLException {
        if (prepared().size() == MAX_PREPARED) {
            finishPrepared();
        }
        int id = nextId++;
        changeWithoutCommit(
                "BEGIN; INSERT INTO public.two_phase VALUES (%d); PREPARE TRANSACTION '%d'".formatted(id, id),
                tables -> tables.put(PREPARED, with(prepared(), id)));
    }

    /** Commits or rolls back a prepared transaction, if there is one. */
    void finishPrepared() throws IOException, SQLException {
        if (prepared().isEmpty()) {
            return;
        }
        List<Integer> open = new ArrayList<>(prepared());
        int id = open.remove(/* index */ random.nextInt(open.size()));
        Consumer<Map<String, List<Integer>>> close =
                tables -> tables.compute(PREPARED, (_, _) -> open.isEmpty() ? null : open);
        if (random.nextInt(3) == 0) {
            changeWithoutCommit("ROLLBACK PREPARED '" + id + "'", close);
            return;
        }
        try (Connection connection = installation.connect()) {
            long segment = segment();
            List<String> xid = query(connection, "SELECT transaction FROM pg_prepared_xacts WHERE gid = '" + id + "'");
            query(connection, "COMMIT PREPARED '" + id + "'");
            Instant time = commitTime(connection, xid.getFirst());
            List<Integer> rows = with(ledger.tables().getOrDefault(TWO_PHASE_TABLE, List.of()), id);
            record(time, time, segment, close.andThen(tables -> tables.put(TWO_PHASE_TABLE, rows)));
        }
    }

    private List<Integer> prepared() {
        return ledger.tables().getOrDefault(PREPARED, List.of());
    }

    private static List<Integer> with(List<Integer> ids, int id) {
        return Stream.concat(ids.stream(), Stream.of(id)).sorted().toList();
    }

    /** A restore to a time stops at a commit, so it must contain this change only from the next commit on. */
    private void changeWithoutCommit(String sql, Consumer<Map<String, List<Integer>>> effect)
            throws IOException, SQLException {
        long segment = segment();
        Instant before = Instant.now().truncatedTo(ChronoUnit.MICROS);
        query(sql);
        try (Connection connection = installation.connect()) {
            String xid = query(
                            connection,
                            "SELECT pg_current_xact_id()::xid FROM pg_logical_emit_message(true, 'history', '')")
                    .getFirst();
            record(before, commitTime(connection, xid), segment, effect);
        }
    }

    /** Creates a tablespace with a table that has a row. */
    void createTablespace(Path location) throws IOException, SQLException {
        query("CREATE TABLESPACE extra LOCATION '" + location + "'");
        commit(
                MAIN,
                "CREATE TABLE public.in_tablespace TABLESPACE extra AS SELECT 1 AS id",
                tables -> tables.put(MAIN + ".in_tablespace", List.of(1)));
    }

    void dropTablespace() throws IOException, SQLException {
        commit(MAIN, "DROP TABLE public.in_tablespace", tables -> tables.remove(MAIN + ".in_tablespace"));
        query("DROP TABLESPACE extra");
    }

    private void createTable(String database) throws IOException, SQLException {
        String table = database + ".t" + nextId++;
        change(table, "CREATE TABLE %s (id integer PRIMARY KEY)", tables -> tables.put(table, List.of()));
    }

    private void dropDatabase(String database) throws IOException, SQLException {
        long segment = segment();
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

    private void commit(String database, String sql, Consumer<Map<String, List<Integer>>> effect)
            throws IOException, SQLException {
        try (Connection connection = installation.connect(installation.readWritePort(), database)) {
            connection.setAutoCommit(false);
            long segment = Long.parseLong(query(connection, SEGMENT).getFirst());
            query(connection, sql);
            String xid = query(connection, "SELECT pg_current_xact_id()::xid").getFirst();
            connection.commit();
            Instant time = commitTime(connection, xid);
            record(time, time, segment, effect);
        }
    }

    /** Needs {@code track_commit_timestamp}, which gives the time in the commit record. */
    private static Instant commitTime(Connection connection, String xid) throws SQLException {
        String micros = "SELECT (extract(epoch FROM pg_xact_commit_timestamp('" + xid + "')) * 1e6)::bigint";
        return Instant.EPOCH.plus(Long.parseLong(query(connection, micros).getFirst()), ChronoUnit.MICROS);
    }

    private void record(Instant earliest, Instant latest, long segment, Consumer<Map<String, List<Integer>>> effect) {
        Map<String, List<Integer>> tables = new HashMap<>(ledger.tables());
        effect.accept(tables);
        ledger.add(new Ledger.Commit(earliest, latest, skew, segment, Map.copyOf(tables)));
    }

    /** Returns the number of the WAL segment that the primary writes. */
    long segment() throws IOException, SQLException {
        return Long.parseLong(query(SEGMENT).getFirst());
    }

    /** Completes the current WAL segment, and waits until the primary has archived all that are complete. */
    void archiveWal() throws IOException, SQLException {
        query("SELECT pg_switch_wal()");
        awaitArchiver();
    }

    void awaitArchiver() {
        Polling.eventually("the archiver has caught up")
                .until(() -> query("SELECT name FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'")
                        .isEmpty());
    }

    /** Returns the primary's timeline. */
    int timeline() throws IOException, SQLException {
        return Integer.parseInt(
                query("SELECT left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)")
                        .getFirst(),
                16);
    }

    /** Reads every table of every database of a server, and its prepared transactions, in the form of {@link Ledger.Commit#tables}. */
    Map<String, List<Integer>> readTables(int port) throws IOException, SQLException {
        Map<String, List<Integer>> tables = new TreeMap<>();
        List<String> databases;
        try (Connection connection = installation.connect(port, MAIN)) {
            databases = query(connection, "SELECT datname FROM pg_database WHERE NOT datistemplate");
            List<String> open = query(connection, "SELECT gid::int FROM pg_prepared_xacts ORDER BY 1");
            if (!open.isEmpty()) {
                tables.put(PREPARED, open.stream().map(Integer::valueOf).toList());
            }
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

    static List<String> query(Connection connection, String sql) throws SQLException {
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
        return tables.filter(table -> table.matches(".*\\.t\\d+")).sorted().toList();
    }

    private String pick(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}
