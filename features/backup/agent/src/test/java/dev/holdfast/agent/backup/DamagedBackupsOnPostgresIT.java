package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRetention;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.RecoveryWindow;
import dev.holdfast.model.recovery.WalRange;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages databases and repositories, and checks that no good backup is deleted and no bad one is trusted. */
@Tag("system")
class DamagedBackupsOnPostgresIT {

    private static final JobAction RETENTION = new JobAction.ApplyRetention(Instant.EPOCH);

    @TempDir
    Path directory;

    private BackupLocation location;

    @BeforeEach
    void createRepository() throws IOException {
        location = BackupNode.location(
                Map.of("directory", Files.createDirectories(repository()).toString()));
    }

    private BackupNode start(boolean withPgBackRest) throws Exception {
        String pgbackrest = withPgBackRest ? OptionalTools.pgbackrest().toString() : "";
        return new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), pgbackrest).create(location);
    }

    /** pgBackRest 2.55.1 warns of a page only when it copies the file, but flags every backup that has the file. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void corruptPageNeitherDisplacesGoodBackupNorIsRestored(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            node.insert(1, 10_000);
            node.agent.sql("VACUUM FREEZE ledger");
            Backup good = node.backUp(location, BackupType.FULL);
            String file = damagePage(node, "ledger", 3);

            JobStatus full = node.run(UUID.randomUUID(), location, backUp(BackupType.FULL));
            JobStatus differential = node.run(UUID.randomUUID(), location, backUp(BackupType.DIFFERENTIAL));
            node.succeed(location, RETENTION);

            assertThat(backups(node)).startsWith(good);
            assertThat(backups(node))
                    .extracting(Backup::integrity)
                    .containsExactly(BackupIntegrity.CLEAN, BackupIntegrity.CORRUPT, BackupIntegrity.CORRUPT);
            assertThat(List.of(full, differential)).allMatch(status -> status.state() == JobStatus.State.FAILED);
            assertThat(full.detail()).contains(file);
            assertThat(node.fail(location, verify(named(backups(node).getLast()))))
                    .contains("invalid page");

            node.restore(2, location, LATEST);
            assertThat(node.agent.sql("SELECT count(ledger.ctid) FROM ledger")).isEqualTo("10000");
            Backup repaired = node.backUp(location, BackupType.FULL);
            node.succeed(location, RETENTION);
            assertThat(backups(node)).containsExactly(repaired);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backupWithMissingFileNeitherDisplacesGoodBackupNorIsRestored(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            Backup good = node.backUp(location, BackupType.FULL);
            node.insert(1, 10);
            Backup damaged = node.backUp(location, BackupType.FULL);

            for (String name : withPgBackRest
                    ? List.of("bundle/1")
                    : List.of("manifest", "data/global/pg_control", "backup.json")) {
                Path file = directoryOf(damaged).resolve(name);
                Path hidden = Files.move(file, directory.resolve("hidden"));

                node.succeed(location, RETENTION);

                assertThat(backups(node))
                        .as(name)
                        .contains(good)
                        .filteredOn(Backup::corrupt)
                        .extracting(Backup::label)
                        .containsExactly(damaged.label());
                Files.move(hidden, file);
            }
            assertThat(backups(node)).containsExactly(good, damaged);
            Files.delete(directoryOf(damaged).resolve(withPgBackRest ? "bundle/1" : "data/PG_VERSION"));

            assertThat(node.succeed(location, BackupNode.stage(LATEST)).detail())
                    .contains("Restored backup " + good.label());
            assertThat(node.backUp(location, BackupType.DIFFERENTIAL))
                    .returns(BackupType.FULL, Backup::type)
                    .returns(BackupIntegrity.CLEAN, Backup::integrity);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedContentNeitherDisplacesGoodBackupNorIsRestoredTwice(boolean withPgBackRest) throws Exception {
        String dataFile = withPgBackRest ? "bundle/1" : "data/global/pg_control";
        try (BackupNode node = start(withPgBackRest)) {
            Backup good = node.backUp(location, BackupType.FULL);
            Backup damaged = node.backUp(location, BackupType.FULL);
            invertBytes(directoryOf(damaged).resolve(dataFile));

            node.succeed(location, RETENTION);

            assertThat(backups(node)).as("after retention").contains(good);
            assertThat(backups(node)).extracting(Backup::corrupt).containsExactly(false, true);

            Backup withDamagedWal = node.backUp(location, BackupType.FULL);
            Path ownSegment = segment(node.agent.sql("SELECT pg_walfile_name('" + withDamagedWal.startLsn() + "')"));
            invertBytes(ownSegment);
            node.succeed(location, RETENTION);
            assertThat(backups(node)).contains(good);
            invertBytes(ownSegment);

            // With pgBackRest, the restore reads this file through a differential backup.
            node.backUp(location, BackupType.DIFFERENTIAL);
            invertBytes(
                    directoryOf(withPgBackRest ? withDamagedWal : backups(node).getLast())
                            .resolve(dataFile));
            assertThat(node.fail(location, BackupNode.stage(LATEST))).contains("is damaged");

            assertThat(node.succeed(location, BackupNode.stage(LATEST)).detail())
                    .contains("Restored backup " + (withPgBackRest ? good : withDamagedWal).label());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void windowEndsBeforeSegmentThatWasFoundDamagedUntilItIsRepaired(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            node.backUp(location, BackupType.FULL);
            List<String> names = new ArrayList<>();
            List<Instant> times = new ArrayList<>();
            for (int row = 1; row <= 3; row++) {
                times.add(node.insert(row, row));
                names.add(node.agent.sql("SELECT pg_walfile_name(pg_current_wal_lsn())"));
                node.succeed(location, new JobAction.ArchiveWal());
            }
            Path damaged = segment(names.get(1));
            invertBytes(damaged);

            node.fail(location, BackupNode.stage(LATEST));

            assertThat(window(node).until()).as("after a restore").isBetween(times.get(0), times.get(1));
            assertThat(new RecoveryPlanner(node.api().catalog(location)).findMissingRetainedWal(location.settings()))
                    .singleElement()
                    .asString()
                    .contains(names.get(1) + " is damaged");
            invertBytes(damaged);
            assertThat(window(node).until()).as("after the repair").isAfter(times.get(2));

            invertBytes(segment(names.get(2)));
            node.agent.stopAgent();
            node.agent.start();
            assertThat(window(node).until()).isBefore(times.get(2));
            node.insert(4, 4);
            node.succeed(location, new JobAction.ArchiveWal());
            assertThat(window(node).until()).as("after more WAL").isBefore(times.get(2));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void goodBackupIsNotDeletedInFavorOfTruncatedOrChangedOne(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            Backup good = node.backUp(location, BackupType.FULL);
            Backup next = node.backUp(location, BackupType.FULL);
            JobAction deleteGood = new JobAction.DeleteBackups(List.of(good.label()));

            Path ownSegment = segment(node.agent.sql("SELECT pg_walfile_name('" + next.startLsn() + "')"));
            byte[] wal = Files.readAllBytes(ownSegment);
            Files.write(ownSegment, new byte[0]);
            assertThat(new RecoveryPlanner(node.api().catalog(location)).findMissingRetainedWal(location.settings()))
                    .anyMatch(problem -> problem.contains(next.label() + " cannot be restored"));
            assertThat(node.fail(location, deleteGood)).contains("No other backup");
            Files.write(ownSegment, Arrays.copyOf(wal, wal.length - 10));
            assertThat(node.fail(location, deleteGood)).contains("would replace it", "WAL segment");
            Files.write(ownSegment, wal);

            List<Path> manifests = (withPgBackRest
                            ? Stream.of("backup.manifest", "backup.manifest.copy")
                            : Stream.of("manifest"))
                    .map(directoryOf(next)::resolve)
                    .toList();
            byte[] manifest = Files.readAllBytes(manifests.getFirst());
            for (int length : List.of(0, 50_000, manifest.length)) {
                for (Path file : manifests) {
                    Files.write(file, Arrays.copyOf(manifest, length));
                }
                assertThat(backups(node))
                        .as("with a manifest of %d bytes", length)
                        .extracting(Backup::corrupt)
                        .containsExactly(false, length < manifest.length);
            }

            // Neither the size nor the time shows this damage.
            for (Path file : manifests) {
                FileTime time = Files.getLastModifiedTime(file);
                invertBytes(file);
                Files.setLastModifiedTime(file, time);
            }
            assertThat(node.fail(location, deleteGood)).contains("would replace it", next.label() + " is damaged");
            node.succeed(location, RETENTION);
            assertThat(backups(node)).extracting(Backup::corrupt).containsExactly(false, true);

            node.succeed(location, new JobAction.DeleteBackups(List.of(next.label())));
            assertThat(backups(node)).containsExactly(good);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void verificationToEarlierTimeClearsNoFailure(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            node.backUp(location, BackupType.FULL);
            RecoveryTarget early = LATEST.withTime(Optional.of(node.insert(1, 1)));
            List<String> names = new ArrayList<>();
            for (int row = 2; row <= 4; row++) {
                node.insert(row, row);
                names.add(node.agent.sql("SELECT pg_walfile_name(pg_current_wal_lsn())"));
                node.succeed(location, new JobAction.ArchiveWal());
            }
            List<ConsistencyCheck> oneRow =
                    List.of(new ConsistencyCheck("one-row", "postgres", "SELECT count(*) = 1 FROM ledger"));

            invertBytes(segment(names.get(1)));
            node.fail(location, verify(LATEST));
            assertThat(node.fail(location, verify(early))).contains(names.get(1) + " is damaged");
            assertThat(node.api().catalog(location).findFailedVerifications()).hasSize(1);
            invertBytes(segment(names.get(1)));

            node.fail(location, new JobAction.VerifyBackup(LATEST, oneRow, Map.of(), Optional.empty()));
            assertThat(node.succeed(location, new JobAction.VerifyBackup(early, oneRow, Map.of(), Optional.empty()))
                            .detail())
                    .contains("still counts");
            assertThat(node.api().catalog(location).findFailedVerifications())
                    .singleElement()
                    .asString()
                    .contains("one-row returned f");

            node.succeed(location, verify(LATEST));
            assertThat(backups(node).getFirst().defect()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyHistoryFileCountsAsMissing(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            node.backUp(location, BackupType.FULL);
            node.restore(2, location, LATEST);
            node.succeed(location, new JobAction.ArchiveWal());
            Optional<ClusterHistory> history = Optional.of(new ClusterHistory(
                    node.api().catalog(location).histories().getLast().lineage(), 2, Optional.empty()));
            try (Stream<Path> files = Files.walk(repository())) {
                Files.write(
                        files.filter(file -> file.toString().contains("/00000002.history"))
                                .findFirst()
                                .orElseThrow(),
                        new byte[0]);
            }

            assertThat(new RecoveryPlanner(node.api().catalog(location), history).findTimelineProblems())
                    .anyMatch(problem -> problem.contains("history file"));
            node.succeed(location, new JobAction.StageRestore(LATEST, 2, Optional.empty(), Map.of(), history));
        }
    }

    private RecoveryWindow window(BackupNode node) {
        return new RecoveryPlanner(node.api().catalog(location)).windows().getLast();
    }

    private Path segment(String name) throws IOException {
        try (Stream<Path> files = Files.walk(repository())) {
            return files.filter(file -> file.toString().matches(".*/" + name + "(-\\w+\\.zst|\\.gz)"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Changes the content but not the size. A second call repairs the file. */
    private static void invertBytes(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        for (int offset = 100; offset < 132; offset++) {
            content[offset] = (byte) ~content[offset];
        }
        Files.write(file, content);
    }

    /** pgBackRest 2.55.1: without its info files, {@code info} lists no backup and exits with 0. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repositoryWithoutItsIndexIsNotEmpty(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            Backup backup = node.backUp(location, BackupType.FULL);
            Path kept = directoryOf(backup);
            for (String name : withPgBackRest
                    ? List.of("backup/orders/backup.info", "backup/orders/backup.info.copy")
                    : List.of("basebackup/orders/database.json")) {
                Files.delete(repository().resolve(name));
            }

            String error = node.fail(location, backUp(BackupType.FULL));

            assertThat(kept).isNotEmptyDirectory();
            assertThat(error).contains("is missing, although");
            assertThat(node.fail(location, RETENTION)).contains("is missing, although");
            assertThatThrownBy(() -> backups(node)).hasMessageContaining("is missing, although");
        }
    }

    @Test
    void namesRemedyForMissingBackupDirectory() throws Exception {
        try (BackupNode node = start(false)) {
            node.backUp(location, BackupType.FULL);
            Path backups = repository().resolve("basebackup/orders/backups");
            Path moved = Files.move(backups, repository().resolve("moved"));

            assertThat(node.fail(location, backUp(BackupType.FULL))).contains("backups is missing", "put it back");

            Files.move(moved, backups);
            node.backUp(location, BackupType.FULL);
        }
    }

    @Test
    void differentialBackupIsCleanOnceTheDamagedTableIsGone() throws Exception {
        try (BackupNode node = start(true)) {
            node.insert(1, 10_000);
            node.agent.sql("VACUUM FREEZE ledger");
            damagePage(node, "ledger", 3);
            node.fail(location, backUp(BackupType.FULL));
            node.agent.sql("TRUNCATE ledger");
            node.agent.sql("CHECKPOINT");

            assertThat(node.backUp(location, BackupType.DIFFERENTIAL))
                    .returns(BackupType.DIFFERENTIAL, Backup::type)
                    .returns(BackupIntegrity.CLEAN, Backup::integrity);
            assertThat(node.api().catalog(location).findCorruptBackups()).isEmpty();
            node.succeed(location, verify(LATEST));
        }
    }

    /** pgBackRest 2.55.1's own archive retention would delete the history file of the snapshot's timeline. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletesOnlyWhatNoKeptBackupNeeds(boolean withPgBackRest) throws Exception {
        try (BackupNode node = start(withPgBackRest)) {
            Backup first = node.backUp(location, BackupType.FULL);
            JobAction deleteFirst = new JobAction.DeleteBackups(List.of(first.label()));
            assertThat(node.fail(location, deleteFirst)).contains("No other backup");
            node.restore(2, location, LATEST);
            node.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("kept")));
            node.succeed(location, deleteFirst);
            assertThat(backups(node)).extracting(Backup::timeline).containsExactly(2);
            node.restore(3, location, LATEST);
            node.backUp(location, BackupType.FULL);

            node.succeed(location, RETENTION);

            BackupCatalog catalog = node.api().catalog(location);
            assertThat(catalog.histories()).extracting(Timeline::id).containsExactly(2, 3);
            assertThat(catalog.wal()).extracting(WalRange::timeline).containsExactly(2, 3);
            assertThat(catalog.findCorruptBackups()).isEmpty();
            assertThat(new RecoveryPlanner(catalog).findMissingRetainedWal(location.settings()))
                    .isEmpty();
        }
    }

    @Test
    void retentionDeletesManifestHistory() throws Exception {
        try (BackupNode node = start(true)) {
            node.backUp(location, BackupType.FULL);
            Backup kept = node.backUp(location, BackupType.FULL);

            node.succeed(withRetention(new BackupRetention(Optional.empty(), Optional.of(1))), RETENTION);

            try (Stream<Path> history = Files.walk(directoryOf(kept).resolveSibling("backup.history"))) {
                assertThat(history.filter(Files::isRegularFile)
                                .map(file -> file.getFileName().toString()))
                        .containsExactly(kept.label() + ".manifest.gz");
            }
        }
    }

    @Test
    void snapshotSurvivesLossOfItsManifest() throws Exception {
        location =
                BackupNode.location(Map.of("directory", repository().toString(), "encryptionKey", "the-right-key-123"));
        try (BackupNode node = start(true)) {
            node.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("kept")));
            Backup snapshot = backups(node).getFirst();
            Path manifest = directoryOf(snapshot).resolve("backup.manifest");
            Files.delete(manifest);
            assertThat(node.api().catalog(location).findCorruptBackups())
                    .singleElement()
                    .asString()
                    .contains("backup.manifest is missing");

            Backup next = node.backUp(location, BackupType.FULL);

            assertThat(backups(node)).containsExactly(snapshot, next);
            assertThat(manifest).hasSameBinaryContentAs(manifest.resolveSibling("backup.manifest.copy"));
        }
    }

    @Test
    void defaultRetentionKeepsWindowAndAdoptedBackups() throws Exception {
        try (BackupNode node = start(false)) {
            List<Backup> taken = new ArrayList<>();
            for (int days : List.of(30, 25, 20, 0)) {
                Backup backup = node.backUp(location, BackupType.FULL);
                taken.add(backup.withCompletedAt(backup.completedAt().minus(Duration.ofDays(days)))
                        .withJob(backup.job().filter(_ -> days < 30)));
                Files.writeString(
                        directoryOf(backup).resolve("backup.json"),
                        HoldfastJson.jsonMapper().writeValueAsString(taken.getLast()));
            }
            JobAction retention = new JobAction.ApplyRetention(Instant.now());

            node.succeed(withRetention(BackupRetention.DEFAULT), retention);

            BackupCatalog catalog = node.api().catalog(location);
            assertThat(catalog.backups()).containsExactly(taken.get(0), taken.get(2), taken.get(3));
            assertThat(catalog.wal().getFirst().lastSegment())
                    .as("the adopted backup keeps its WAL up to the next backup")
                    .isEqualTo(taken.get(1).startLsn().value() / catalog.segmentSize());

            node.succeed(
                    withRetention(new BackupRetention(Optional.of(Duration.ofDays(14)), Optional.empty())), retention);

            assertThat(backups(node)).containsExactly(taken.get(2), taken.get(3));
        }
    }

    private BackupLocation withRetention(BackupRetention retention) {
        return new BackupLocation(location.cluster(), location.settings().withRetention(retention));
    }

    @Test
    void backupOutlastsSessionTimeoutsOfDatabase() throws Exception {
        try (BackupNode node = start(true)) {
            for (String timeout : List.of("idle_session_timeout", "statement_timeout", "transaction_timeout")) {
                node.agent.sql("ALTER DATABASE template1 SET " + timeout + " = '20ms'");
            }
            node.agent.sql(
                    "UPDATE pg_db_role_setting SET setdatabase = (SELECT oid FROM pg_database WHERE datname = 'postgres')");

            assertThat(node.backUp(location, BackupType.FULL).type()).isEqualTo(BackupType.FULL);
        }
    }

    @Test
    void verificationSkipsIndexExpressionThatItCannotEvaluate() throws Exception {
        try (BackupNode node = start(false)) {
            node.insert(1, 10);
            node.agent.sql("CREATE FUNCTION helper(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1'");
            node.agent.sql(
                    "CREATE FUNCTION key(i int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN public.helper(i); END'");
            node.agent.sql("CREATE INDEX ledger_key ON ledger (key(id))");
            node.agent.sql(
                    "CREATE OR REPLACE FUNCTION key(i int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN helper(i); END'");
            node.backUp(location, BackupType.FULL);

            JobStatus status = node.succeed(location, verify(LATEST));

            assertThat(status.detail()).contains("ledger_key", "could not be checked", "does not exist");
        }
    }

    /** Overwrites four bytes of a page that the server has no reason to write again, and returns the file's path. */
    private static String damagePage(BackupNode node, String table, int block) throws SQLException, IOException {
        node.agent.sql("CHECKPOINT");
        String path = node.agent.sql("SELECT pg_relation_filepath('" + table + "')");
        try (RandomAccessFile file = new RandomAccessFile(
                node.agent.directory.resolve("pgdata").resolve(path).toFile(), "rw")) {
            file.seek(block * 8192L + 5000);
            file.writeInt(0x5A5A5A5A);
        }
        return path;
    }

    private static JobAction backUp(BackupType type) {
        return new JobAction.TakeBackup(type, Optional.empty());
    }

    private static JobAction verify(RecoveryTarget target) {
        return new JobAction.VerifyBackup(target, List.of(), Map.of(), Optional.empty());
    }

    private static RecoveryTarget named(Backup backup) {
        return LATEST.withBackup(Optional.of(backup.label()));
    }

    private List<Backup> backups(BackupNode node) {
        return node.api().catalog(location).backups();
    }

    private Path repository() {
        return directory.resolve("repository");
    }

    private Path directoryOf(Backup backup) throws IOException {
        try (Stream<Path> paths = Files.walk(repository(), 4)) {
            return paths.filter(path -> path.endsWith(backup.label()))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
