package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The repository alone restores a cluster to a point in time after the loss of every node and of the store. */
@Tag("system")
class RecoveryIT {

    private static final String BACKUPS = DatabaseControl.CLUSTER + "/backups";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Path directory;

    RecoveryIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        this.directory = directory;
    }

    @Test
    void postgres15WithDirectory() throws Exception {
        recoverFromDirectory(OptionalTools.postgresBinDir(15));
    }

    @Test
    void postgres18WithDirectory() throws Exception {
        recoverFromDirectory(OptionalTools.postgresBinDir(18));
    }

    @Test
    void postgres15WithS3() throws Exception {
        recoverFromS3(OptionalTools.postgresBinDir(15));
    }

    @Test
    void postgres18WithS3() throws Exception {
        recoverFromS3(OptionalTools.postgresBinDir(18));
    }

    /** Each listing of the second repository takes longer than failover-service waits for an agent. */
    @Test
    void restoresFromSlowSecondRepositoryAfterLosingFirst() throws Exception {
        Path first = Files.createDirectory(directory.resolve("first"));
        Path second = Files.createDirectory(directory.resolve("second"));
        Path lost = directory.resolve("first.lost");
        Path pgbackrest = Files.writeString(
                directory.resolve("slow-pgbackrest"), """
                #!/bin/sh
                case "$PGBACKREST_REPO1_PATH $*" in */second*repo-ls*--recurse*) [ ! -e '%s' ] || sleep 35 ;; esac
                exec '%s' "$@"
                """.formatted(lost, OptionalTools.pgbackrest()));
        Files.setPosixFilePermissions(pgbackrest, PosixFilePermissions.fromString("rwxr-xr-x"));
        Map<String, Object> backup = Map.of(
                "repository", Map.of("directory", first.toString()),
                "secondRepository", Map.of("directory", second.toString()),
                "schedule", Map.of());
        try (CompactInstallation installation = new CompactInstallation(directory.resolve("installation"))) {
            try {
                installation.start(OptionalTools.postgresBinDir(18), pgbackrest, Map.of("backup", backup));
                eventually("both repositories have a backup")
                        .atMost(TIMEOUT.multipliedBy(3))
                        .until(() -> installation
                                .control()
                                .get(BACKUPS)
                                .at("/secondRepository/backups/0")
                                .isObject());
                awaitProtected(installation);
                execute(installation, "CREATE TABLE IF NOT EXISTS public.ledger (id integer PRIMARY KEY)");
                Files.move(first, lost);
                append(installation, 1, 20);

                JsonNode status = installation.control().get(BACKUPS);
                JsonNode started =
                        installation.control().post("/api/v1/restores", "{\"cluster\": \"db\", \"confirm\": \"db\"}");

                assertThat(status.path("problems").toString())
                        .contains(first.toString())
                        .doesNotContain("unreachable");
                installation.control().awaitSuccess(started.path("operation"), TIMEOUT.multipliedBy(3));
                assertLedgerEndsAt(installation, 20);
            } catch (Exception | AssertionError e) {
                installation.printDiagnostics();
                throw e;
            }
        }
    }

    private void recoverFromDirectory(Path binDir) throws Exception {
        recover(
                binDir,
                Map.of(
                        "directory",
                        Files.createDirectory(directory.resolve("repository")).toString()));
    }

    private void recoverFromS3(Path binDir) throws Exception {
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            recover(binDir, Map.of("s3", s3.declaration("/recovery"), "encryptionKey", "a-key-for-this-test-only"));
        }
    }

    private void recover(Path binDir, Map<String, Object> repository) throws Exception {
        Path pgbackrest = OptionalTools.pgbackrest();
        // An empty schedule keeps a nightly backup from overlapping the test.
        Map<String, Object> backup = Map.of("repository", repository, "schedule", Map.of());
        Instant target;
        try (CompactInstallation lost = new CompactInstallation(directory.resolve("lost"))) {
            try {
                lost.start(binDir, pgbackrest, Map.of("backup", backup));
                target = writeLedgerAcrossFailover(lost);
            } catch (Exception | AssertionError e) {
                lost.printDiagnostics();
                throw e;
            }
            log("destroying every node and the store");
            lost.destroy();
        }
        try (CompactInstallation replacement = new CompactInstallation(directory.resolve("replacement"))) {
            try {
                replacement.start(binDir, pgbackrest, Map.of("backup", backup, "bootstrap", "RESTORE"));
                restore(replacement, Map.of("cluster", "db", "target", Map.of("time", target.toString())));
                assertLedgerEndsAt(replacement, 40);
                undoDroppedTable(replacement);
                switchOverAndVerify(replacement);
            } catch (Exception | AssertionError e) {
                replacement.printDiagnostics();
                throw e;
            }
        }
    }

    /** Writes the rows 1 to 60, and returns a time between the commits of the rows 40 and 41. */
    private static Instant writeLedgerAcrossFailover(CompactInstallation installation) throws Exception {
        log("waiting for the first backup");
        awaitProtected(installation);
        execute(installation, "CREATE TABLE IF NOT EXISTS public.ledger (id integer PRIMARY KEY)");
        append(installation, 1, 20);

        String primary = installation.database().primaryNode();
        log("killing the primary " + primary);
        installation.node(primary).killPostmaster();
        append(installation, 21, 40);
        assertThat(installation.database().primaryNode()).isNotEqualTo(primary);

        Instant earliest = Instant.parse(
                installation.control().get(BACKUPS).at("/windows/0/from").asString());
        eventually("the recovery window has begun").until(() -> Instant.now().isAfter(earliest));
        Instant target = Instant.now();
        append(installation, 41, 60);
        archiveCurrentSegment(installation);
        awaitProtected(installation);
        return target;
    }

    private static void undoDroppedTable(CompactInstallation installation) throws Exception {
        append(installation, 41, 50);
        Instant target = Instant.now();
        append(installation, 51, 55);
        execute(installation, "DROP TABLE IF EXISTS public.ledger");

        restore(installation, Map.of("cluster", "db", "confirm", "db", "target", Map.of("time", target.toString())));

        assertLedgerEndsAt(installation, 50);
    }

    private static void switchOverAndVerify(CompactInstallation installation) throws Exception {
        String primary = installation.database().primaryNode();
        log("switching over from " + primary);
        installation.database().switchover();
        installation.database().awaitPrimaryReplaced(primary, TIMEOUT);
        append(installation, 51, 60);
        archiveCurrentSegment(installation);
        awaitProtected(installation);
        assertLedgerEndsAt(installation, 60);

        log("verifying");
        installation.control().awaitSuccess(installation.control().post(BACKUPS + "/verifications", "{}"), TIMEOUT);

        JsonNode status = installation.control().get(BACKUPS);
        assertThat(status.at("/lastVerification/reachedLsn").asString(""))
                .as("%s", status)
                .isNotEmpty();
        assertThat(status.path("problems")).isEmpty();
    }

    private static void restore(CompactInstallation installation, Map<String, Object> request) throws Exception {
        log("restoring " + request);
        JsonNode started = installation.control().post("/api/v1/restores", JSON.writeValueAsString(request));
        log("plan: " + started.path("plan"));
        installation.control().awaitSuccess(started.path("operation"), TIMEOUT);
        awaitProtected(installation);
    }

    /** Waits until both standbys are synchronous, no restart is pending, and the backups have no problem. */
    private static void awaitProtected(CompactInstallation installation) {
        eventually("the archiving parameters are rolled out")
                .until(
                        () -> installation.control().get(DatabaseControl.CLUSTER + "/parameters"),
                        parameters ->
                                parameters.at("/rollout/stage").asString("").equals("DONE"));
        installation.database().awaitHealthy(TIMEOUT);
        eventually("the backups have no problem")
                .until(
                        () -> installation.control().get(BACKUPS),
                        status -> status.path("problems").isEmpty() && !status.hasNonNull("running"));
    }

    /** Commits each row separately. A row whose commit had an unknown outcome is written again. */
    private static void append(CompactInstallation installation, int first, int last) {
        for (int id = first; id <= last; id++) {
            execute(installation, "INSERT INTO public.ledger VALUES (" + id + ") ON CONFLICT DO NOTHING");
        }
    }

    private static void archiveCurrentSegment(CompactInstallation installation) throws IOException, SQLException {
        try (Connection connection = installation.connect()) {
            String segment =
                    query(connection, "SELECT pg_walfile_name(pg_switch_wal())").getFirst();
            String lastArchived = "SELECT coalesce(last_archived_wal, '') FROM pg_stat_archiver";
            eventually("segment " + segment + " is archived")
                    .until(() -> query(connection, lastArchived).getFirst(), name -> name.compareTo(segment) >= 0);
        }
    }

    /** Asserts that the primary and both standbys have exactly the rows from 1 to {@code last}. */
    private static void assertLedgerEndsAt(CompactInstallation installation, int last) {
        List<String> expected =
                IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
        for (String node : DatabaseNodes.names()) {
            retry("the ledger on " + node + " ends at row " + last, Duration.ofSeconds(30), () -> {
                try (Connection connection = installation.connect(node)) {
                    assertThat(query(connection, "SELECT id FROM public.ledger ORDER BY id"))
                            .isEqualTo(expected);
                }
            });
        }
    }

    private static void execute(CompactInstallation installation, String sql) {
        retry(sql, TIMEOUT, () -> {
            try (Connection connection = installation.connect();
                    Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        });
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getString(1));
            }
            return values;
        }
    }

    /** Repeats the attempt until it succeeds. A timeout shows the last SQL error or failed assertion. */
    private static void retry(String description, Duration timeout, ThrowingRunnable attempt) {
        eventually(description).atMost(timeout).untilAsserted(() -> {
            try {
                attempt.run();
            } catch (SQLException e) {
                throw new AssertionError(e.getMessage(), e);
            }
        });
    }

    private static ConditionFactory eventually(String description) {
        return await(description)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    private static void log(String message) {
        System.out.println(Instant.now() + " " + message);
    }
}
