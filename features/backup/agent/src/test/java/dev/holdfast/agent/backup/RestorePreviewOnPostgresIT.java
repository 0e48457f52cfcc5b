package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Serves staged restores read-only on real servers, and installs or discards them. */
@Tag("system")
class RestorePreviewOnPostgresIT {

    private static final String PREVIEW_PORT = "holdfast.agent.backup.preview-port";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"15, true", "18, true", "18, false"})
    void installsExactlyWhatWasInspected(int version, boolean withPgBackRest) throws Exception {
        Path binDir = OptionalTools.postgresBinDir(version);
        BackupLocation location = location();
        String pgbackrest = withPgBackRest ? OptionalTools.pgbackrest().toString() : "";
        try (BackupNode node = new BackupNode("db-1", directory, binDir, pgbackrest).create(location)) {
            node.backUp(location, BackupType.FULL);
            Instant recoverable =
                    node.api().catalog(location).backups().getLast().recoverableFrom();
            await().until(() -> Instant.now().isAfter(recoverable));
            Instant target = node.insert(1, 3);
            node.insert(4, 10);
            node.succeed(location, new JobAction.ArchiveWal());
            JobAction stage = new JobAction.StageRestore(
                    LATEST.withTime(Optional.of(target)), 33, Optional.empty(), Map.of(), Optional.empty());
            Preview preview = new Preview(node, node.succeed(location, stage).id());

            assertThat(run(
                            "env",
                            "PGPASSWORD=" + AgentUnderTest.PASSWORD,
                            binDir.resolve("pg_dump").toString(),
                            "--table=ledger",
                            "postgresql://holdfast@127.0.0.1:" + preview.open() + "/postgres"))
                    .contains("COPY public.ledger (id) FROM stdin;\n1\n2\n3\n\\.");
            Map.of(
                            "INSERT INTO ledger VALUES (99)", "read-only transaction",
                            "BEGIN READ WRITE", "during recovery",
                            "SELECT pg_promote()", "Permission denied",
                            "ALTER SYSTEM SET primary_conninfo = 'host=db-1'", "Permission denied",
                            "SELECT pg_create_physical_replication_slot('stray', true)", "Permission denied")
                    .forEach((sql, error) ->
                            assertThatThrownBy(() -> preview.sql(sql)).hasMessageContaining(error));
            assertThat(preview.sql("SELECT current_setting('archive_mode') || current_setting('max_wal_senders')"))
                    .isEqualTo("off0");
            preview.sql("CHECKPOINT");
            assertThat(node.ledger()).isEqualTo("10/10");
            assertThat(node.api().catalog(location).timelineIds()).containsExactly(1);

            node.agent.execute(2, 1, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            CommandAction install =
                    new CommandAction.Restore(preview.restore, BackupSettings.PARAMETERS, SyncQuorum.NONE);
            assertThat(preview.sql("SELECT count(*) FROM ledger")).isEqualTo("3");
            assertThat(node.agent
                            .api()
                            .execute(node.agent.command(2, 2, install))
                            .detail())
                    .contains("has not been closed");
            node.succeed(location, preview.closeAction());
            node.succeed(location, preview.closeAction());
            node.succeed(location, preview.openAction());
            assertThat(node.api().preview(preview.restore).port()).isEmpty();
            node.agent.execute(2, 3, install);
            node.configure(location);

            assertThat(node.ledger()).isEqualTo("3/3");
            assertThat(node.agent.report().position().orElseThrow().timeline()).isEqualTo(34);
            node.insert(100, 100);
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(3, location, LATEST);
            assertThat(node.ledger()).as("the new timeline is archived whole").isEqualTo("4/100");
        }
    }

    @Test
    void survivesPortInUseAndCrashAndAgentRestartUntilDiscarded() throws Exception {
        try (BackupNode node = newNode("db-1")) {
            int configured;
            Preview preview;
            try (ServerSocket taken = new ServerSocket(0)) {
                configured = taken.getLocalPort();
                node.agent.with(PREVIEW_PORT, Integer.toString(configured));
                preview = stage(node);
                assertThat(preview.open()).isNotEqualTo(configured);
            }
            AgentUnderTest.signal("KILL", preview.postmaster());
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.api().preview(preview.restore).port().equals(Optional.of(configured)));
            assertThat(preview.sql("SELECT count(*) FROM ledger")).isEqualTo("10");

            node.agent.stopAgent();
            assertThatThrownBy(() -> preview.connect(configured)).hasMessageContaining("refused");
            node.agent.start();
            assertThat(preview.sql("SELECT count(*) FROM ledger")).isEqualTo("10");

            try (Connection session = preview.connect(configured)) {
                assertThat(preview.discard().state()).isEqualTo(JobStatus.State.CANCELED);
                assertThat(session.isValid(5)).isFalse();
            }
            assertThat(staged(node)).doesNotExist();
            assertThat(node.fail(location(), preview.openAction())).contains("is missing");
            assertThat(node.ledger()).isEqualTo("10/10");
        }
    }

    @Test
    void appliesTheAuthenticationAndTlsRulesOfTheNode() throws Exception {
        try (BackupNode node = newNode("db-1");
                BackupNode empty = newNode("db-2")) {
            for (BackupNode each : List.of(node, empty)) {
                each.agent
                        .with("holdfast.agent.postgres.hba[0]", "hostssl all app 127.0.0.1/32 scram-sha-256")
                        .with("holdfast.agent.postgres.hba[1]", "host all all all reject");
            }
            node.create(location());
            Path data = node.agent.data();
            run("sh", "-c", """
                    cd "$0" && openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -out server.crt -subj /CN=db \
                    && chmod 600 server.key && chown --reference=. server.key server.crt""", data.toString());
            node.agent.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
            node.agent.sql("ALTER SYSTEM SET ssl = on");
            node.backUp(location(), BackupType.FULL);
            empty.agent.start();

            for (BackupNode target : List.of(node, empty)) {
                Preview preview = new Preview(
                        target,
                        target.succeed(location(), BackupNode.stage(LATEST)).id());
                String url = "jdbc:postgresql://127.0.0.1:" + preview.open() + "/postgres?sslmode=";

                DriverManager.getConnection(url + "require", "app", "app").close();
                assertThatThrownBy(() -> DriverManager.getConnection(url + "disable", "app", "app"))
                        .hasMessageContaining("pg_hba.conf rejects");
                assertThatThrownBy(() -> DriverManager.getConnection(url + "require", "app", "wrong"))
                        .hasMessageContaining("password authentication failed");
                target.succeed(location(), preview.closeAction());
                assertThat(staged(target).resolve("data/postgresql.auto.conf"))
                        .content()
                        .contains("ssl = 'on'");
            }
        }
    }

    @Test
    void refusesCopyThatWasPromotedByHand() throws Exception {
        try (BackupNode node = newNode("db-1")) {
            Preview preview = stage(node);
            preview.open();
            run("chmod", "u+w", staged(node).resolve("data").toString());
            preview.sql("SELECT pg_promote()");
            preview.sql("DELETE FROM ledger");

            assertThat(node.fail(location(), preview.closeAction())).contains("was promoted");
        }
    }

    @Test
    void givesUpBeforeTheDiskIsFull() throws Exception {
        TestPostgresBinaries.requireRoot();
        Path disk = Files.createDirectory(directory.resolve("db-1"));
        run("mount", "-t", "tmpfs", "-o", "size=700m", "tmpfs", disk.toString());
        try (BackupNode node = newNode("db-1")) {
            Preview preview = stage(node);
            preview.open();
            run("fallocate", "-l", Long.toString(Files.getFileStore(disk).getUsableSpace()), disk + "/filler");

            assertThat(node.run(preview.job, location(), preview.openAction()).detail())
                    .contains("almost full");
            assertThat(preview.discard().state()).isEqualTo(JobStatus.State.CANCELED);
            assertThat(staged(node)).doesNotExist();
        } finally {
            run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    void removesIncompleteAndScratchCopiesAtStartupWithoutFollowingLinks() throws Exception {
        try (BackupNode node = newNode("db-1")) {
            Path outside = Files.writeString(
                    Files.createDirectory(directory.resolve("wal")).resolve("segment"), "");
            Path scratch = node.agent.directory.resolve("pgdata.scratch");
            for (Path copy : List.of(staged(node), scratch)) {
                Files.createSymbolicLink(
                        Files.createDirectories(copy.resolve("data")).resolve("pg_wal"), outside.getParent());
            }

            node.agent.start();

            await().until(() -> Files.notExists(staged(node)) && Files.notExists(scratch));
            assertThat(outside).exists();
        }
    }

    @Test
    void keepsCopyWhoseMarkerCannotBeRead() throws Exception {
        try (BackupNode node = newNode("db-1")) {
            Preview preview = stage(node);
            Path marker = staged(node).resolve("data/holdfast.restored-by");
            Files.delete(marker);
            // A link to itself makes every access fail, even for root.
            Files.createSymbolicLink(marker, marker);
            node.agent.stopAgent();
            node.agent.start();

            JobStatus discarded = preview.discard();
            assertThat(node.fail(location(), BackupNode.stage(LATEST))).contains("Cannot read " + marker);

            assertThat(staged(node).resolve("data/PG_VERSION")).exists();
            assertThat(discarded.state()).isEqualTo(JobStatus.State.FAILED);
            assertThat(discarded.detail()).contains("Cannot read " + marker);
        }
    }

    private BackupNode newNode(String name) throws IOException {
        return new BackupNode(name, directory, TestPostgresBinaries.binDir(), "");
    }

    private BackupLocation location() throws IOException {
        return BackupNode.location(Map.of(
                "directory",
                Files.createDirectories(directory.resolve("repository")).toString()));
    }

    /** Creates a database with ten rows, and stages a restore of it. */
    private Preview stage(BackupNode node) throws Exception {
        node.create(location()).insert(1, 10);
        node.backUp(location(), BackupType.FULL);
        return new Preview(
                node, node.succeed(location(), BackupNode.stage(LATEST)).id());
    }

    private static Path staged(BackupNode node) {
        return node.agent.directory.resolve("pgdata.restore");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Drives the preview of one staged restore as failover-service does. */
    private final class Preview {

        final UUID job = UUID.randomUUID();
        final UUID restore;
        private final BackupNode node;

        Preview(BackupNode node, UUID restore) {
            this.node = node;
            this.restore = restore;
        }

        JobAction openAction() {
            return new JobAction.OpenPreview(restore, Map.of());
        }

        JobAction closeAction() {
            return new JobAction.ClosePreview(restore, Map.of(), Optional.of(1));
        }

        /** Returns the port. The job's timeout bounds the wait. */
        int open() throws IOException {
            Optional<Integer> port = node.api().preview(restore).port();
            while (port.isEmpty()) {
                JobStatus status = node.api().runJob(job, node.request(location(), openAction()));
                assertThat(status.state()).as(status.detail()).isEqualTo(JobStatus.State.RUNNING);
                port = node.api().preview(restore).port();
            }
            return port.get();
        }

        JobStatus discard() {
            return await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.api().cancelJob(restore), status -> status.state() != JobStatus.State.RUNNING);
        }

        String postmaster() throws IOException {
            return Files.readAllLines(staged(node).resolve("data/postmaster.pid"))
                    .getFirst();
        }

        Connection connect(int port) throws SQLException {
            return DriverManager.getConnection(
                    "jdbc:postgresql://127.0.0.1:" + port + "/postgres", AgentUnderTest.USER, AgentUnderTest.PASSWORD);
        }

        String sql(String sql) throws IOException, SQLException {
            try (Connection connection = connect(open());
                    Statement statement = connection.createStatement()) {
                if (!statement.execute(sql)) {
                    return "";
                }
                ResultSet result = statement.getResultSet();
                return result.next() ? String.valueOf(result.getString(1)) : "";
            }
        }
    }
}
