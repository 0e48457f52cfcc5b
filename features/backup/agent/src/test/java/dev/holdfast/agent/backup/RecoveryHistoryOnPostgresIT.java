package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.RecoveryWindow;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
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

/** Checks that restores follow the cluster's own history, and that windows and time targets are exact. */
@Tag("system")
class RecoveryHistoryOnPostgresIT {

    /** In place of a PostgreSQL version with pgBackRest, this selects the built-in engine on the embedded server. */
    private static final int BUILT_IN = 0;

    private static final JobAction ARCHIVE = new JobAction.ArchiveWal();

    private static final Optional<ClusterHistory> FIRST_TIMELINE =
            Optional.of(new ClusterHistory(List.of(new Timeline.Start(1, Lsn.ZERO)), 1, Optional.empty()));

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {BUILT_IN, 15, 18})
    void restoresDatabaseThatWasDroppedAfterTarget(int version) throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", version).create(location)) {
            node.backUp(location, BackupType.FULL);
            node.agent.sql("CREATE DATABASE shop");
            String files = "base/" + node.agent.sql("SELECT oid FROM pg_database WHERE datname = 'shop'");
            Instant beforeDrop = node.insert(1, 10);
            node.agent.sql("DROP DATABASE shop");
            // The drop requests a checkpoint after it has marked the database as invalid, and before it commits.
            Lsn duringDrop = Lsn.parse(node.agent.sql("SELECT checkpoint_lsn FROM pg_control_checkpoint()"));
            node.succeed(location, ARCHIVE);

            assertThat(node.fail(location, BackupNode.stage(LATEST.withLsn(Optional.of(duringDrop)))))
                    .contains("Database shop was being dropped");
            node.restore(2, location, at(beforeDrop));

            assertThat(node.agent.sql("SELECT datconnlimit FROM pg_database WHERE datname = 'shop'"))
                    .isEqualTo("-1");
            assertThat(node.agent.data().resolve(files).resolve("PG_VERSION")).exists();
            assertThat(node.ledger()).isEqualTo("10/10");
        }
    }

    @Test
    void findsTargetAmongLongTransactionsAndPreparedRollbacks() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", BUILT_IN).create(location)) {
            node.agent.sql("ALTER SYSTEM SET max_prepared_transactions = 2");
            node.agent.execute(1, 2, new CommandAction.Restart("max_prepared_transactions"));
            // An interrupted drop that precedes the backup must not prevent a restore.
            node.agent.sql("CREATE DATABASE leftover");
            node.agent.sql("UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'leftover'");
            node.backUp(location, BackupType.FULL);
            node.agent.sql("DROP DATABASE leftover");
            Instant target;
            try (Connection connection = node.agent.connect();
                    Statement other = connection.createStatement()) {
                other.execute("BEGIN; INSERT INTO ledger VALUES (500); PREPARE TRANSACTION 'p'");
                node.insert(1, 10);
                other.execute("ROLLBACK PREPARED 'p'");
                // One record that spans three segments.
                other.execute("SELECT pg_logical_emit_message(false, 'filler', repeat('x', 40000000))");
                target = Instant.now();
                other.execute("SELECT pg_logical_emit_message(false, 'filler', repeat('x', 40000000))");
            }
            node.insert(11, 20);
            node.succeed(location, ARCHIVE);
            Instant from = window(node, location).from();

            node.restore(2, location, at(target));
            assertThat(node.ledger()).isEqualTo("10/10");
            assertThat(node.agent.sql("SELECT count(*) FROM pg_prepared_xacts")).isEqualTo("0");

            assertThat(node.succeed(location, BackupNode.stage(at(from))).detail())
                    .contains("[leftover] invalid");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesBeforeCutoverIfPreparedTransactionsExceedLimit(boolean inPlace) throws Exception {
        BackupLocation location = location();
        Map<String, String> limit = new HashMap<>(BackupSettings.PARAMETERS);
        limit.put("max_prepared_transactions", "2");
        try (BackupNode source = node("db-1", BUILT_IN);
                BackupNode empty = node("db-2", BUILT_IN)) {
            source.agent.start().execute(1, 1, new CommandAction.Create(limit));
            source.configure(location);
            source.agent.sql("BEGIN; CREATE TABLE pending (); PREPARE TRANSACTION 'p'");
            source.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("open")));
            RecoveryTarget target = LATEST.withSnapshot(Optional.of("open"));
            BackupNode node = inPlace ? source : empty;
            if (inPlace) {
                source.agent.sql("ROLLBACK PREPARED 'p'");
                source.agent.execute(1, 2, new CommandAction.Configure(BackupSettings.PARAMETERS));
            } else {
                empty.agent.start();
            }

            assertThat(node.fail(location, BackupNode.stage(target)))
                    .contains("1 prepared transactions, but max_prepared_transactions is 0");

            UUID job = node.succeed(
                            location, new JobAction.StageRestore(target, 0, Optional.empty(), limit, Optional.empty()))
                    .id();
            node.agent.execute(2, 3, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            node.agent.execute(2, 4, new CommandAction.Restore(job, limit, SyncQuorum.NONE));
            assertThat(node.agent.sql("SELECT gid FROM pg_prepared_xacts")).isEqualTo("p");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 18})
    void restoresBackupsThatEarlierRestoreAbandoned(int version) throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", version).create(location)) {
            node.backUp(location, BackupType.FULL);
            Instant first = node.insert(1, 1);
            node.insert(2, 2);
            node.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("two")));
            Instant third = node.insert(3, 3);
            node.succeed(location, ARCHIVE);
            node.restore(2, location, at(first));
            assertThat(node.ledger()).isEqualTo("1/1");
            node.succeed(location, ARCHIVE);

            node.restore(3, location, at(third));
            assertThat(node.ledger()).isEqualTo("3/3");
            node.restore(4, location, LATEST.withSnapshot(Optional.of("two")));
            assertThat(node.ledger()).isEqualTo("2/2");
        }
    }

    @Test
    void restoredCopyRunsNoCommandOfItsSource() throws Exception {
        BackupLocation location = location();
        try (BackupNode source = node("db-1", 15).create(location);
                BackupNode copy = node("db-2", 15)) {
            String command = "'touch " + directory.resolve("ran") + "'\n";
            // The source is not reloaded, so it keeps archiving with its managed settings.
            Files.writeString(
                    source.agent.data().resolve("postgresql.conf"),
                    "archive_mode = always\narchive_command = " + command + "include 'extra.conf'\n",
                    StandardOpenOption.APPEND);
            Files.writeString(
                    source.agent.data().resolve("extra.conf"),
                    "archive_library = 'basic_archive'\narchive_cleanup_command = " + command + "work_mem = '7MB'\n");
            source.agent.sql("ALTER SYSTEM SET recovery_end_command = " + command);
            source.agent.sql("ALTER SYSTEM SET archive_mode = on");
            source.backUp(location, BackupType.FULL);
            copy.agent.start();

            UUID job = copy.succeed(location, BackupNode.stage(LATEST)).id();
            copy.agent.execute(1, 1, new CommandAction.Restore(job, Map.of(), SyncQuorum.NONE));

            assertThat(copy.agent.sql("SELECT string_agg(setting, ',' ORDER BY name) FROM pg_settings WHERE name IN"
                            + " ('archive_cleanup_command', 'archive_library', 'archive_mode', 'recovery_end_command',"
                            + " 'restore_command', 'work_mem')"))
                    .isEqualTo(",,off,,,7168");
            assertThat(directory.resolve("ran")).doesNotExist();
        }
    }

    @Test
    void ignoresTimelineThatCopyArchived() throws Exception {
        BackupLocation location = location();
        try (BackupNode production = node("db-1", 15).create(location)) {
            production.backUp(location, BackupType.FULL);
            Instant first = production.insert(1, 1);
            production.insert(2, 2);
            production.succeed(location, ARCHIVE);
            try (BackupNode copy = node("db-2", 15)) {
                copy.agent.start();
                copy.restore(1, location, at(first));
                copy.insert(99, 99);
                copy.succeed(location, ARCHIVE);
            }
            production.insert(3, 3);
            production.backUp(location, BackupType.FULL);
            Instant fourth = production.insert(4, 4);
            production.succeed(location, ARCHIVE);

            RecoveryPlanner planner = new RecoveryPlanner(production.api().catalog(location), FIRST_TIMELINE);
            assertThat(planner.findTimelineProblems())
                    .singleElement()
                    .asString()
                    .contains("timeline 2, which the cluster never had");
            assertThat(planner.windows()).extracting(RecoveryWindow::timeline).containsExactly(1);
            assertThat(production.fail(location, BackupNode.stage(LATEST)))
                    .as("without the store")
                    .contains("Set target.timeline");

            restore(production, 2, location, LATEST, FIRST_TIMELINE);
            assertThat(production.ledger()).isEqualTo("4/4");
            production.insert(5, 5);
            production.succeed(location, ARCHIVE);
            production.restore(3, location, at(fourth));
            assertThat(production.ledger()).as("timeline 3 replaced 1, not 2").isEqualTo("4/4");
        }
    }

    /**
     * A promotion does not read the archive, and pgBackRest 2.55.1 lets it replace the copy's history file. PostgreSQL
     * then replays the copy's segment without comparing its timeline switch with that file.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoresNoWalOfCopyWhoseTimelineIdWasReused(boolean forksAtSameLsn) throws Exception {
        BackupLocation location = location();
        try (BackupNode old = node("db-1", 18).create(location);
                BackupNode promoted = node("db-2", 18)) {
            promoted.agent.start().execute(1, 2, old.agent.followAction());
            promoted.agent.execute(1, 3, new CommandAction.Configure(BackupSettings.PARAMETERS));
            promoted.agent.execute(1, 4, new CommandAction.Restart("archive_mode"));
            promoted.configure(location);
            old.backUp(location, BackupType.FULL);
            old.insert(1, 1);
            old.succeed(location, ARCHIVE);
            if (!forksAtSameLsn) {
                old.insert(2, 2);
            }
            String replayed =
                    "SELECT pg_last_wal_replay_lsn() >= '" + old.agent.sql("SELECT pg_current_wal_lsn()") + "'";
            await().until(() -> promoted.agent.sql(replayed).equals("t"));
            old.agent.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            promoted.agent.execute(2, 5, new CommandAction.Detach());
            // The former primary takes the place of a copy that cannot know of the failover.
            old.restore(3, location, LATEST);
            old.insert(99, 99);
            old.succeed(location, ARCHIVE);
            promoted.agent.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
            promoted.fail(location, ARCHIVE);

            BackupCatalog catalog = promoted.api().catalog(location);
            Optional<ClusterHistory> history =
                    Optional.of(new ClusterHistory(catalog.histories().getLast().lineage(), 2, Optional.empty()));
            assertThat(promoted.fail(location, stage(LATEST, history))).contains("archived by another server");
            RecoveryPlanner planner = new RecoveryPlanner(catalog, history);
            assertThat(planner.findMissingRetainedWal(location.settings()))
                    .anyMatch(problem -> problem.contains("archived by another server"));
            restore(promoted, 3, location, at(planner.windows().getLast().until()), history);
            assertThat(promoted.ledger()).isEqualTo("1/1");
        }
    }

    @Test
    void requiresTimelineForRepositoryOfAnotherDatabase() throws Exception {
        BackupLocation location = location();
        try (BackupNode source = node("db-1", BUILT_IN).create(location);
                BackupNode other = node("db-2", BUILT_IN)) {
            source.backUp(location, BackupType.FULL);
            other.agent.start().execute(1, 1, new CommandAction.Create(BackupSettings.PARAMETERS));

            assertThat(other.fail(location, stage(LATEST, FIRST_TIMELINE)))
                    .contains("another database", "Set target.timeline");
            other.succeed(location, stage(LATEST.withTimeline(Optional.of(1)), FIRST_TIMELINE));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {BUILT_IN, 18})
    void restoresBothEndsOfWindowAfterLosingIdleDatabase(int version) throws Exception {
        BackupLocation location = location();
        Instant afterLastCommit;
        try (BackupNode node = node("db-1", version).create(location)) {
            node.backUp(location, BackupType.FULL);
            afterLastCommit = node.insert(1, 10);
            node.agent.sql("SELECT pg_switch_wal()");
            node.agent.sql("CHECKPOINT");
            node.agent.sql("SELECT pg_switch_wal()");
            await().until(() -> node.api().configureArchive(location).pendingSegments() == 0);

            Instant now = Instant.now();
            assertThat(completeUntil(node, window(node, location)))
                    .as("nothing is unarchived")
                    .isAfterOrEqualTo(now);
        }
        try (BackupNode replacement = node("db-2", version)) {
            replacement.agent.start();
            RecoveryWindow window = window(replacement, location);

            assertThat(window.until()).isBefore(afterLastCommit);
            assertThat(replacement.fail(
                            location, BackupNode.stage(at(window.until().plusNanos(1000)))))
                    .contains("after the last commit");
            replacement.restore(1, location, at(window.until()));
            assertThat(replacement.ledger()).isEqualTo("10/10");
            replacement.restore(2, location, at(window.from()));
            assertThat(replacement.ledger()).isEqualTo("0/0");
        }
    }

    @Test
    void reportsContentOfWalWhileArchiverIsStalled() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", 15).create(location)) {
            node.backUp(location, BackupType.FULL);
            String archiver = node.agent.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'archiver'");
            AgentUnderTest.signal("STOP", archiver);
            try {
                Instant afterFirst = node.insert(1, 1);
                String oldest = switchSegment(node);
                Instant afterSecond = node.insert(2, 2);
                switchSegment(node);
                Path ready = node.agent.data().resolve("pg_wal/archive_status/" + oldest + ".ready");
                Files.setLastModifiedTime(ready, FileTime.from(Instant.now().minusSeconds(90)));

                ArchiveStatus status = node.api().configureArchive(location);
                assertThat(status.works()).isFalse();
                assertThat(status.stalledFor().orElseThrow()).isGreaterThan(Duration.ofSeconds(80));

                Process upload = new ProcessBuilder(
                                "sh", node.agent.data() + ".backup/archive", "pg_wal/" + oldest, oldest)
                        .directory(node.agent.data().toFile())
                        .inheritIO()
                        .start();
                assertThat(upload.waitFor()).isZero();
                RecoveryWindow window = window(node, location);
                assertThat(window.until()).isBefore(afterFirst);
                assertThat(completeUntil(node, window)).isBetween(afterFirst, afterSecond);
            } finally {
                AgentUnderTest.signal("CONT", archiver);
            }
        }
    }

    @Test
    void windowEndsBeforeDamagedSegment() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", 18).create(location)) {
            node.backUp(location, BackupType.FULL);
            node.insert(1, 1);
            switchSegment(node);
            Instant second = node.insert(2, 2);
            String last = node.agent.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            node.succeed(location, ARCHIVE);
            Files.write(find(last), new byte[100]);

            BackupCatalog catalog = node.api().catalog(location);
            assertThat(catalog.walErrors()).singleElement().asString().contains(last);
            node.fail(location, BackupNode.stage(at(second)));
            node.restore(2, location, at(window(node, location).until()));
            assertThat(node.ledger()).isEqualTo("1/1");
        }
    }

    /** pgBackRest 2.55.1 uploads the waiting segments in parallel. */
    @Test
    void waitsForSegmentThatAsynchronousArchivingIsStillUploading() throws Exception {
        BackupLocation plain = location();
        PgBackRestOptions options =
                HoldfastJson.jsonMapper().convertValue(Map.of("archiveAsync", true), PgBackRestOptions.class);
        BackupLocation location =
                new BackupLocation(plain.cluster(), plain.settings().withPgbackrest(Optional.of(options)));
        try (BackupNode node = node("db-1", 18).create(location)) {
            node.backUp(location, BackupType.FULL);
            node.insert(1, 1);
            String overtaken = switchSegment(node);
            node.insert(2, 2);
            node.succeed(location, ARCHIVE);
            Path file = find(overtaken);
            Path uploading = Files.move(file, directory.resolve("uploading"));
            UUID job = UUID.randomUUID();

            // Each poll blocks for a second unless the job ends.
            for (int poll = 0; poll < 3; poll++) {
                JobStatus status = node.api().runJob(job, node.request(location, BackupNode.stage(LATEST)));
                assertThat(status.state()).as(status.detail()).isEqualTo(JobStatus.State.RUNNING);
            }
            Files.move(uploading, file);

            assertThat(node.run(job, location, BackupNode.stage(LATEST)).state())
                    .isEqualTo(JobStatus.State.SUCCEEDED);
        }
    }

    @Test
    void followsKnownTimelineWhoseHistoryFileIsLost() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = node("db-1", 18).create(location)) {
            node.backUp(location, BackupType.FULL);
            node.restore(2, location, LATEST);
            node.insert(1, 1);
            node.succeed(location, ARCHIVE);
            Timeline second = node.api().catalog(location).histories().getLast();
            Optional<ClusterHistory> history = Optional.of(new ClusterHistory(second.lineage(), 2, Optional.empty()));
            Files.delete(find("00000002.history"));

            node.fail(location, BackupNode.stage(LATEST));
            restore(node, 3, location, LATEST, history);

            assertThat(node.ledger()).isEqualTo("1/1");
        }
    }

    private BackupNode node(String name, int version) throws IOException {
        return version == BUILT_IN
                ? new BackupNode(name, directory, TestPostgresBinaries.binDir(), "")
                : new BackupNode(
                        name,
                        directory,
                        OptionalTools.postgresBinDir(version),
                        OptionalTools.pgbackrest().toString());
    }

    private BackupLocation location() throws IOException {
        return BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("repository")).toString()));
    }

    private Path find(String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("repository"))) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static RecoveryTarget at(Instant time) {
        return LATEST.withTime(Optional.of(time));
    }

    private static JobAction stage(RecoveryTarget target, Optional<ClusterHistory> history) {
        return new JobAction.StageRestore(target, 0, Optional.empty(), Map.of(), history);
    }

    private static void restore(
            BackupNode node,
            long epoch,
            BackupLocation location,
            RecoveryTarget target,
            Optional<ClusterHistory> history) {
        node.install(
                epoch, location, node.succeed(location, stage(target, history)).id());
    }

    private static RecoveryWindow window(BackupNode node, BackupLocation location) {
        return new RecoveryPlanner(node.api().catalog(location)).windows().getFirst();
    }

    private static Instant completeUntil(BackupNode node, RecoveryWindow window) {
        return node.api()
                .commitHorizon(window.untilLsn().toString())
                .completeUntil()
                .orElseThrow();
    }

    private static String switchSegment(BackupNode node) throws SQLException {
        return node.agent.sql("SELECT pg_walfile_name(pg_switch_wal())");
    }
}
