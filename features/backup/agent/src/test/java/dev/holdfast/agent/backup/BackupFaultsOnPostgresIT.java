package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages real repositories, and checks that every fault is named and nothing is lost. */
class BackupFaultsOnPostgresIT {

    private static final JobAction FULL = new JobAction.TakeBackup(BackupType.FULL, Optional.empty());

    @TempDir
    Path directory;

    private Path repository() {
        return directory.resolve("repository");
    }

    private BackupLocation location() throws IOException {
        return BackupNode.location(
                Map.of("directory", Files.createDirectories(repository()).toString()));
    }

    private BackupNode start(String pgbackrest, BackupLocation location) throws Exception {
        return new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), pgbackrest).create(location);
    }

    private static JobAction verify(String... queries) {
        return verify(LATEST, queries);
    }

    private static JobAction verify(RecoveryTarget target, String... queries) {
        return new JobAction.VerifyBackup(
                target,
                Stream.of(queries)
                        .map(sql -> new ConsistencyCheck("query", "postgres", sql))
                        .toList(),
                Map.of(),
                Optional.empty());
    }

    @Test
    @Tag("system")
    void verificationNamesFaultsInBaseBackups() throws Exception {
        verificationNamesFaults("");
    }

    /** pgBackRest 2.55.1: {@code verify}, {@code check} and {@code info} exit with 0 for each of these faults. */
    @Tag("system")
    @Test
    void verificationNamesFaultsInPgBackRestRepository() throws Exception {
        verificationNamesFaults(OptionalTools.pgbackrest().toString());
    }

    private void verificationNamesFaults(String pgbackrest) throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start(pgbackrest, location)) {
            node.insert(1, 100_000);
            Backup backup = node.backUp(location, BackupType.FULL);
            List<String> segments = new ArrayList<>();
            for (int row = 100_001; row <= 100_003; row++) {
                node.insert(row, row);
                segments.add(node.agent.sql("SELECT pg_walfile_name(pg_current_wal_lsn())"));
                node.succeed(location, new JobAction.ArchiveWal());
            }
            String table = node.agent.sql("SELECT pg_relation_filepath('ledger')");
            String ownSegment = node.agent.sql("SELECT pg_walfile_name('" + backup.stopLsn() + "')");

            assertThat(failWithout(node, location, segments.get(1))).contains(segments.get(1) + " is missing");
            assertThat(failWithout(node, location, ownSegment)).contains("its own WAL segment " + ownSegment);
            assertThat(failWithDamaged(node, location, segments.get(1))).contains(segments.get(1));
            assertThat(failWithDamaged(node, location, segments.get(2))).contains(segments.get(2));
            assertThat(node.api()
                            .catalog(location)
                            .backups()
                            .getLast()
                            .hasDefect(BackupDefect.Kind.FAILED_VERIFICATION))
                    .isTrue();
            assertThat(failWithDamaged(node, location, table)).contains(table);
            assertThat(node.fail(location, verify())).contains("to use a corrupt one, set target.backup");
            RecoveryTarget named = LATEST.withBackup(Optional.of(backup.label()));
            assertThat(node.fail(location, verify(named, "SELECT count(*) = 7 FROM ledger")))
                    .contains("returned f");
            assertThat(node.api().catalog(location).backups().getLast().verifiedAt())
                    .isEmpty();

            BackupCatalog before = node.api().catalog(location);
            VerificationReport report = node.succeed(location, verify(named, "SELECT count(*) FROM ledger"))
                    .verification()
                    .orElseThrow();

            assertThat(report.checks())
                    .anyMatch(check -> check.startsWith("amcheck passed"))
                    .contains("Query query returned 100003.");
            BackupCatalog after = node.api().catalog(location);
            assertThat(after.backups().getLast().verifiedAt()).isPresent();
            assertThat(after.backups().getLast().defect()).isEmpty();
            assertThat(after.timelineIds())
                    .as("the scratch instance archived nothing")
                    .isEqualTo(before.timelineIds());

            Backup later = node.backUp(location, BackupType.FULL);
            assertThat(failWithout(node, location, ownSegment))
                    .contains("its own WAL segment", "Backup " + later.label() + " passed", "delete the backups");
            assertThat(node.agent.directory.resolve("pgdata.scratch")).doesNotExist();
        }
    }

    @Test
    void verificationWaitsForWalThatIsArchivedJustAfterTimelineSwitch() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start("", location)) {
            node.backUp(location, BackupType.FULL);
            node.insert(1, 1);
            String segment = node.agent.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(2, location, RecoveryTarget.LATEST);
            node.succeed(location, new JobAction.ArchiveWal());
            Path file = find(segment);
            Path hidden = Files.move(file, directory.resolve("hidden"));
            UUID job = UUID.randomUUID();

            await().until(
                            () -> node.api()
                                    .runJob(job, node.request(location, verify()))
                                    .detail(),
                            "Waiting for the WAL of the former primary"::equals);
            Files.move(hidden, file);

            assertThat(node.run(job, location, verify()).state()).isEqualTo(JobStatus.State.SUCCEEDED);
        }
    }

    @Test
    void verificationFindsIndexThatDisagreesWithTable() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start("", location)) {
            node.agent.sql("UPDATE pg_index SET indisready = false WHERE indexrelid = 'ledger_pkey'::regclass");
            node.insert(1, 100);
            node.agent.sql("UPDATE pg_index SET indisready = true WHERE indexrelid = 'ledger_pkey'::regclass");
            node.backUp(location, BackupType.FULL);

            assertThat(node.fail(location, verify()))
                    .contains("amcheck failed on public.ledger_pkey in database postgres");
        }
    }

    @Test
    @Tag("system")
    void retentionKeepsVerifiedBaseBackupAndSnapshot() throws Exception {
        retentionKeepsVerifiedBackupAndSnapshot("");
    }

    @Tag("system")
    @Test
    void retentionKeepsVerifiedPgBackRestBackupAndSnapshot() throws Exception {
        retentionKeepsVerifiedBackupAndSnapshot(OptionalTools.pgbackrest().toString());
    }

    private void retentionKeepsVerifiedBackupAndSnapshot(String pgbackrest) throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start(pgbackrest, location)) {
            node.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("empty")));
            String snapshot = node.api().catalog(location).backups().getFirst().label();
            String verified = node.backUp(location, BackupType.FULL).label();
            node.succeed(location, verify());
            node.backUp(location, BackupType.DIFFERENTIAL);
            String newest = node.backUp(location, BackupType.FULL).label();

            node.succeed(location, new JobAction.ApplyRetention(Instant.now()));

            BackupCatalog catalog = node.api().catalog(location);
            assertThat(catalog.backups()).extracting(Backup::label).containsExactly(snapshot, verified, newest);
            assertThat(catalog.wal())
                    .as("only the own WAL of the older backups is kept")
                    .hasSize(3);
            assertThat(new RecoveryPlanner(catalog)
                            .findMissingWal(catalog.backups().getLast()))
                    .isEmpty();
            node.succeed(location, new JobAction.ReleaseSnapshot("empty"));
            node.succeed(location, new JobAction.ApplyRetention(Instant.now()));
            assertThat(node.api().catalog(location).backups())
                    .extracting(Backup::label)
                    .containsExactly(verified, newest);
        }
    }

    @Test
    @Tag("system")
    void keepsWalWhileDirectoryIsUnavailable() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start("", location)) {
            node.backUp(location, BackupType.FULL);
            Path moved = Files.move(repository(), directory.resolve("unmounted"));
            Files.createDirectory(repository());
            node.insert(1, 10);

            assertThat(node.fail(location, FULL)).contains("WAL archiving is failing", "does not exist");
            assertThat(node.api().configureArchive(location).pendingSegments()).isPositive();
            assertThatThrownBy(() -> node.api().listing(location)).hasMessageContaining("was in use, but is now empty");
            assertThat(node.fail(location, new JobAction.ReleaseSnapshot("kept")))
                    .contains("is now empty");
            assertThat(node.fail(location, BackupNode.stage(LATEST))).contains("is now empty");
            assertThat(repository()).isEmptyDirectory();

            Files.delete(repository());
            Files.move(moved, repository());
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(2, location, LATEST);
            assertThat(node.ledger()).isEqualTo("10/10");
        }
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fullRepositoryKeepsEarlierBackups(boolean withPgBackRest) throws Exception {
        TestPostgresBinaries.requireRoot();
        BackupLocation location = location();
        command("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", repository().toString());
        try (BackupNode node = start(withPgBackRest ? OptionalTools.pgbackrest().toString() : "", location)) {
            Backup backup = node.backUp(location, BackupType.FULL);
            Path filler = repository().resolve("filler");
            Files.write(
                    filler,
                    new byte[Math.toIntExact(Files.getFileStore(repository()).getUsableSpace() - (1 << 20))]);
            node.insert(1, 10);

            assertThat(node.fail(location, FULL)).containsAnyOf("No space left on device", "may be full");
            assertThat(Files.getFileStore(repository()).getUsableSpace())
                    .as("free after the failure")
                    .isGreaterThan(500_000);

            Files.delete(filler);
            assertThat(node.api().catalog(location).backups()).containsExactly(backup);
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(2, location, LATEST);
            assertThat(node.ledger()).isEqualTo("10/10");
        } finally {
            command("umount", "--lazy", repository().toString());
        }
    }

    @Tag("system")
    @Test
    void wrongKeyOrUnreachableRepositoryKeepsPreviousSettings() throws Exception {
        String path = Files.createDirectories(repository()).toString();
        BackupLocation location = BackupNode.location(Map.of("directory", path, "encryptionKey", "the-right-key-123"));
        try (BackupNode node = start(OptionalTools.pgbackrest().toString(), location)) {
            node.backUp(location, BackupType.FULL);
            for (BackupLocation wrong : List.of(
                    BackupNode.location(Map.of("directory", path, "encryptionKey", "the-wrong-key-123")),
                    BackupNode.location(Map.of("directory", path)))) {
                assertThat(node.api().configureArchive(wrong).error().orElseThrow())
                        .contains("encryptionKey is wrong");
                assertThat(node.fail(wrong, BackupNode.stage(LATEST)))
                        .contains("encryptionKey is wrong")
                        .doesNotContain("key-123");
            }
            BackupLocation unreachable = BackupNode.location(Map.of(
                    "s3",
                    Map.of(
                            "endpoint", "https://127.0.0.1:" + FreePort.find(),
                            "bucket", "backups",
                            "pathStyle", true,
                            "accessKeyId", "id",
                            "secretAccessKey", "secret")));
            assertThat(node.api().configureArchive(unreachable).error().orElseThrow())
                    .contains("is reachable from node");

            node.agent.sql("SELECT pg_switch_wal() FROM pg_current_xact_id()");
            await().until(() -> node.agent
                    .sql("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'")
                    .equals("0"));
        }
    }

    @Test
    void rejectsRepositoryOfAnotherDatabase() throws Exception {
        BackupLocation location = location();
        try (BackupNode _ = start("", location);
                BackupNode other = new BackupNode("db-2", directory, TestPostgresBinaries.binDir(), "")) {
            other.agent.start().execute(1, 1, new CommandAction.Create(BackupSettings.PARAMETERS));

            assertThat(other.api().configureArchive(location).error().orElseThrow())
                    .contains("another database");
            assertThat(other.fail(location, FULL)).contains("another database");
        }
    }

    @Test
    void repeatsNoBackupAfterAgentRestartOrCancellation() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = start("", location)) {
            UUID finished = node.succeed(location, FULL).id();
            node.agent.stopAgent();
            node.agent.start();
            assertThat(node.run(finished, location, FULL).state()).isEqualTo(JobStatus.State.SUCCEEDED);

            UUID canceled = UUID.randomUUID();
            try (Connection blocker = node.agent.connect();
                    Statement statement = blocker.createStatement()) {
                // The job's first query reads this catalog, so it is certainly running when it is canceled.
                statement.execute("BEGIN; LOCK pg_stat_archiver");
                assertThat(node.api()
                                .runJob(canceled, node.request(location, FULL))
                                .state())
                        .isEqualTo(JobStatus.State.RUNNING);
                assertThat(node.api().runningJobs()).extracting(JobStatus::id).containsExactly(canceled);
                await().until(() -> node.api().cancelJob(canceled).state() == JobStatus.State.CANCELED);
            }

            assertThat(node.run(canceled, location, FULL).state()).isEqualTo(JobStatus.State.CANCELED);
            assertThat(node.api().catalog(location).backups()).hasSize(1);
        }
    }

    private String failWithout(BackupNode node, BackupLocation location, String name) throws IOException {
        Path file = find(name);
        Path hidden = Files.move(file, directory.resolve("hidden"));
        try {
            return node.fail(location, verify());
        } finally {
            Files.move(hidden, file);
        }
    }

    /** Changes many bytes, because a compressed file with one flipped bit can still decode to the same content. */
    private String failWithDamaged(BackupNode node, BackupLocation location, String name) throws IOException {
        Path file = find(name);
        byte[] original = Files.readAllBytes(file);
        byte[] damaged = original.clone();
        for (int offset = 100; offset < 132; offset++) {
            damaged[offset] = (byte) ~damaged[offset];
        }
        Files.write(file, damaged);
        try {
            return node.fail(location, verify());
        } finally {
            Files.write(file, original);
        }
    }

    private Path find(String name) throws IOException {
        try (Stream<Path> files = Files.walk(repository())) {
            return files.filter(file -> file.toString().matches(".*/" + name + "(-[0-9a-f]{40})?(\\.gz|\\.zst)?"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void command(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
                .as(command[0])
                .isZero();
    }

    @Test
    @Tag("system")
    void reportsSecondRepositoryThatLinksToFirst() throws Exception {
        BackupLocation first = location();
        try (BackupNode node = start("", first)) {
            Path link = Files.createSymbolicLink(directory.resolve("link"), repository());
            BackupRepository alias =
                    BackupNode.location(Map.of("directory", link.toString())).repository();
            List<BackupLocation> both = new BackupLocation(
                            first.cluster(), first.settings().withSecondRepository(Optional.of(alias)))
                    .all();

            assertThat(node.api().configureArchive(both.getLast()).error().orElseThrow())
                    .contains("same directory");
            node.succeed(both.getFirst(), new JobAction.ArchiveWal());
        }
    }
}
