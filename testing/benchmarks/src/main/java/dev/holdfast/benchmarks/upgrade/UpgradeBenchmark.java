package dev.holdfast.benchmarks.upgrade;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.BlueGreen;
import dev.holdfast.endtoend.UpgradeLedger;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.PgBouncer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Measures the time until a cutover can start, and the write pause of cutovers and rollbacks, first with the baseline
 * and then with the current build. Repeats the pauses with a larger database, and then upgrades that offline.
 */
@Command(
        name = "upgrade.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description =
                "Compares the copy time and the write pause of a blue-green major upgrade with those of an earlier commit,"
                        + " and the pause also with that of an offline pg_upgrade --link."
                        + " Needs free space for twelve times the database.")
final class UpgradeBenchmark extends Benchmark {

    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final String DATABASE = "shop";
    private static final String CLIENT = "pooler";

    /** Runs from the shutdown of the old primary until a standby of the new one has acknowledged a commit. */
    private static final String OFFLINE_UPGRADE = """
            export PGUSER=holdfast PGHOST=127.0.0.1 PGDATABASE=postgres
            stop() { for data in "$OLD_DATA" new standby; do "$NEW_BIN/pg_ctl" stop -s -m immediate -D "$data" 2>/dev/null || true; done; }
            trap stop EXIT
            now() { date +%s%3N; }
            checksums=--data-checksums
            ! "$OLD_BIN/pg_controldata" "$OLD_DATA" | grep -q 'checksum version: *0' || checksums=--no-data-checksums
            echo "$PGPASSWORD" >password
            "$NEW_BIN/initdb" -D new -U $PGUSER --pwfile password -A scram-sha-256 -E UTF8 --locale C $checksums >&2
            "$OLD_BIN/pg_ctl" start -s -D "$OLD_DATA" -l old.log -o "-p $PGPORT"
            sync
            start=$(now)
            "$OLD_BIN/pg_ctl" stop -s -D "$OLD_DATA"
            PGHOST= "$NEW_BIN/pg_upgrade" -b "$OLD_BIN" -B "$NEW_BIN" -d "$OLD_DATA" -D new --link --jobs 2 >&2
            "$NEW_BIN/pg_ctl" start -s -D new -l new.log -o "-p $PGPORT -k '' -c synchronous_standby_names=*"
            upgraded=$(now)
            "$NEW_BIN/pg_basebackup" -D standby -R -c fast
            "$NEW_BIN/pg_ctl" start -s -D standby -l standby.log -o "-p $STANDBY_PORT -k ''"
            "$NEW_BIN/psql" -Xqc 'INSERT INTO public.ledger (token) VALUES (0)' shop
            echo $((upgraded - start)) $(($(now) - start))
            """;

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            defaultValue = "2048",
            description = "Minimum size of the database (default: ${DEFAULT-VALUE}).")
    private int megabytes;

    @Option(
            names = "--tables",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of tables, each with a sequence (default: ${DEFAULT-VALUE}).")
    private int tables;

    @Option(
            names = "--old-bin-dir",
            paramLabel = "FOLDER",
            description = "The old version's programs (default: ${DEFAULT-VALUE}).")
    private Path oldBin = Path.of("/usr/lib/postgresql/15/bin");

    @Option(
            names = "--new-bin-dir",
            paramLabel = "FOLDER",
            description = "The programs of PostgreSQL 18 (default: ${DEFAULT-VALUE}).")
    private Path newBin = Path.of("/usr/lib/postgresql/18/bin");

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    /**
     * The measurements with one row in each table, in milliseconds.
     *
     * @param upgrade the operation, which awaits the next cutover
     * @param copyTime from the request until the cutover can start
     */
    private record SmallUpgrade(JsonNode upgrade, long copyTime, List<Long> pauses) {}

    private UpgradeBenchmark() {}

    public static void main(String[] arguments) {
        execute(new UpgradeBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ExternalPrograms.missingPrerequisite(
                        "postgresql pgbouncer",
                        oldBin.resolve("postgres"),
                        newBin.resolve("pg_upgrade"),
                        Path.of("/usr/sbin/pgbouncer"))
                .map(reason -> reason + ", and set --old-bin-dir and --new-bin-dir");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        SmallUpgrade before = measureBaseline(Files.createDirectory(data.resolve("baseline")));
        SmallUpgrade small;
        List<Long> large;
        long size;
        int errors;
        UpgradeLedger.Audit audit;
        Map<String, String> offline = new HashMap<>(Map.of("OLD_BIN", oldBin.toString(), "NEW_BIN", newBin.toString()));
        try (BlueGreen clusters = new BlueGreen(data);
                UpgradeLedger ledger = new UpgradeLedger()) {
            clusters.start(oldBin, newBin, Optional.empty());
            try (PgBouncer bouncer = clusters.startPooler()) {
                small = upgradeSmallTables(clusters, bouncer, ledger);
                size = grow(clusters);
                large = measurePauses(clusters, ledger);
                audit = ledger.audit(() -> BlueGreen.connect(clusters.port(), DATABASE));
                errors = ledger.errorsOf(CLIENT);
                clusters.control()
                        .awaitEnd(
                                clusters.control()
                                        .post("/api/v1/operations/"
                                                + small.upgrade().path("id").asString() + "/cancel"),
                                TIMEOUT);
            }
            String primary = clusters.primary(BlueGreen.BLUE);
            offline.put("OLD_DATA", clusters.installation().node(primary).data().toString());
            offline.put("PGPASSWORD", clusters.installation().superuserPassword());
        }
        List<Long> offlineTimes = upgradeOffline(data, offline);
        long pause = Collections.max(large);
        MarkdownTable table = new MarkdownTable("Measurement", "Milliseconds")
                .row("Until the cutover can start, baseline", before.copyTime())
                .row("Until the cutover can start", small.copyTime())
                .row("Pauses of cutover, rollback, cutover and rollback, empty tables, baseline", before.pauses())
                .row("Pauses of cutover, rollback, cutover and rollback, empty tables", small.pauses())
                .row("The same with " + size + " MB", large)
                .row("pg_upgrade --link, until the primary is running", offlineTimes.getFirst())
                .row("The same, until a synchronously replicated commit", offlineTimes.getLast());
        ResultLine line = new ResultLine()
                .add("copy_time_ratio", (double) small.copyTime() / before.copyTime())
                .add("write_pause_ratio", (double) pause / offlineTimes.getLast())
                .add("lost", audit.lost())
                .add("duplicated", audit.duplicated())
                .add("failed", errors)
                .add("copy_ms", small.copyTime())
                .add("baseline_copy_ms", before.copyTime())
                .add("pause_ms", pause)
                .add("empty_pause_ms", Collections.max(small.pauses()))
                .add("baseline_empty_pause_ms", Collections.max(before.pauses()))
                .add("offline_ms", offlineTimes.getLast())
                .add("pg_upgrade_ms", offlineTimes.getFirst())
                .add("database_mb", size)
                .add("tables", tables);
        return new BenchmarkResult(
                table,
                List.of(ExternalPrograms.version(
                        "pg_upgrade", newBin.resolve("pg_upgrade").toString(), "--version")),
                line,
                audit.lost() == 0 && audit.duplicated() == 0 && errors == 0);
    }

    private SmallUpgrade measureBaseline(Path data) throws Exception {
        try (BlueGreen clusters = new BlueGreen(data, baselineOptions.build().home());
                UpgradeLedger ledger = new UpgradeLedger()) {
            clusters.start(oldBin, newBin, Optional.empty());
            try (PgBouncer bouncer = clusters.startPooler()) {
                return upgradeSmallTables(clusters, bouncer, ledger);
            }
        }
    }

    /** A client writes from before the copy, so that the audit covers the rows that change during it. */
    private SmallUpgrade upgradeSmallTables(BlueGreen clusters, PgBouncer bouncer, UpgradeLedger ledger)
            throws Exception {
        createTables(clusters);
        ledger.addClient(CLIENT, () -> BlueGreen.connect(bouncer, DATABASE));
        ledger.awaitWrite(CLIENT);
        long start = System.nanoTime();
        JsonNode upgrade = clusters.awaitRest(clusters.startUpgrade(), TIMEOUT);
        long copyTime = Duration.ofNanos(System.nanoTime() - start).toMillis();
        if (upgrade.hasNonNull("endedAt")) {
            throw new IllegalStateException(
                    "The copy failed: " + upgrade.path("outcome").asString());
        }
        System.out.println("copy: " + copyTime + " ms");
        return new SmallUpgrade(upgrade, copyTime, measurePauses(clusters, ledger));
    }

    private void createTables(BlueGreen clusters) throws SQLException {
        try (Connection connection = BlueGreen.connect(clusters.port(), DATABASE)) {
            BlueGreen.run(connection, UpgradeLedger.TABLE);
            for (int table = 0; table < tables; table++) {
                BlueGreen.run(
                        connection,
                        "CREATE TABLE t%1$d (id bigserial PRIMARY KEY, body text); INSERT INTO t%1$d DEFAULT VALUES"
                                .formatted(table));
            }
        }
    }

    /** Returns the size in MB, after the checkpoints and the vacuum that the load would otherwise cause later. */
    private long grow(BlueGreen clusters) throws Exception {
        long size = 0;
        for (int batch = 0; size < megabytes; batch++) {
            // About 50 MB.
            clusters.asApplication(
                    DATABASE,
                    "INSERT INTO t" + batch % tables
                            + " (body) SELECT repeat(md5(n::text), 30) FROM generate_series(1, 50000) AS n");
            clusters.asApplication(DATABASE, "VACUUM ANALYZE t" + batch % tables);
            size = Long.parseLong(
                    clusters.asApplication(DATABASE, "SELECT pg_database_size(current_database()) >> 20"));
        }
        clusters.sql(BlueGreen.BLUE, "postgres", "CHECKPOINT");
        return size;
    }

    /** Returns the longest gap between two commits during each request, in milliseconds. The first compares the data. */
    private static List<Long> measurePauses(BlueGreen clusters, UpgradeLedger ledger) throws Exception {
        List<Long> pauses = new ArrayList<>();
        for (String request : List.of("cutover", "rollback", "cutover", "rollback")) {
            clusters.awaitHealthy();
            ledger.awaitWrite(CLIENT);
            long start = System.nanoTime();
            JsonNode moved = clusters.awaitRest(
                    clusters.control()
                            .post(
                                    BlueGreen.UPGRADES + "/" + request,
                                    "{\"skipComparison\": " + !pauses.isEmpty() + "}"),
                    TIMEOUT);
            if (!moved.at("/parameters/serving")
                    .asString()
                    .equals(request.equals("cutover") ? BlueGreen.GREEN : BlueGreen.BLUE)) {
                throw new IllegalStateException("The " + request + " did not take place");
            }
            ledger.awaitWrite(CLIENT);
            pauses.add(ledger.longestPause(CLIENT, start).toMillis());
            System.out.println(request + ": " + pauses.getLast() + " ms");
        }
        return pauses;
    }

    /** Returns the milliseconds until the new primary runs, and until its first synchronously replicated commit. */
    private static List<Long> upgradeOffline(Path data, Map<String, String> variables)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectory(data.resolve("offline"));
        List<String> command = new ArrayList<>(
                "root".equals(System.getProperty("user.name")) ? List.of("unshare", "--user", "--") : List.of());
        command.addAll(List.of("bash", "-euc", OFFLINE_UPGRADE));
        Path times = directory.resolve("times");
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(times.toFile())
                .redirectError(log.toFile());
        builder.environment().putAll(variables);
        builder.environment().put("PGPORT", Integer.toString(FreePort.find()));
        builder.environment().put("STANDBY_PORT", Integer.toString(FreePort.find()));
        if (builder.start().waitFor() != 0) {
            throw new IOException("The offline upgrade failed: " + Files.readString(log));
        }
        return Stream.of(Files.readString(times).strip().split(" ", -1))
                .map(Long::valueOf)
                .toList();
    }
}
