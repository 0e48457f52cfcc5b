package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores real databases from real repositories, to every kind of target. */
class RestoreOnPostgresIT {

    @TempDir
    Path directory;

    @Test
    void restoresBaseBackupToTimeAcrossFailover() throws Exception {
        restoreAcrossFailover(TestPostgresBinaries.binDir(), "", inDirectory());
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(ints = {15, 18})
    void restoresFromDirectoryToTimeAcrossFailover(int version) throws Exception {
        restoreAcrossFailover(
                OptionalTools.postgresBinDir(version),
                OptionalTools.pgbackrest().toString(),
                inDirectory());
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(ints = {15, 18})
    void restoresFromEncryptedS3ToTimeAcrossFailover(int version) throws Exception {
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            restoreAcrossFailover(
                    OptionalTools.postgresBinDir(version),
                    OptionalTools.pgbackrest().toString(),
                    BackupNode.location(Map.of("s3", s3.declaration("/test"), "encryptionKey", "it's-a-$long-key#1")));
        }
    }

    private void restoreAcrossFailover(Path binDir, String pgbackrest, BackupLocation location) throws Exception {
        Instant target;
        try (BackupNode first = new BackupNode("db-1", directory, binDir, pgbackrest).create(location);
                BackupNode second = new BackupNode("db-2", directory, binDir, pgbackrest)) {
            second.agent.start().execute(1, 2, first.agent.followAction());
            second.agent.execute(1, 3, new CommandAction.Configure(BackupSettings.PARAMETERS));
            second.agent.execute(1, 4, new CommandAction.Restart("archive_mode"));
            second.configure(location);
            first.insert(1, 100);
            first.backUp(location, BackupType.FULL);
            first.insert(101, 200);
            first.backUp(location, BackupType.INCREMENTAL);
            first.insert(201, 300);
            await().until(() -> second.ledger().equals("300/300"));
            first.agent.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            second.agent.execute(2, 5, new CommandAction.Detach());
            second.agent.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
            target = second.insert(301, 400);
            second.insert(401, 500);
            second.succeed(location, new JobAction.ArchiveWal());
        }
        try (BackupNode replacement = new BackupNode("db-3", directory, binDir, pgbackrest)) {
            // The new installation does not know the old password.
            replacement
                    .agent
                    .with("holdfast.agent.postgres.password", "new 'pass\\word")
                    .start();

            replacement.restore(1, location, LATEST.withTime(Optional.of(target)));

            assertThat(replacement.ledger()).isEqualTo("400/400");
            assertThat(replacement.agent.report().position().orElseThrow().timeline())
                    .isEqualTo(3);
            replacement.insert(1001, 1001);
            assertThat(replacement.backUp(location, BackupType.INCREMENTAL).type())
                    .isEqualTo(BackupType.FULL);
            assertThat(replacement.api().catalog(location).histories().getLast().restoredAt())
                    .isPresent();
        }
    }

    @Test
    @Tag("system")
    void restoresInPlaceToEachKindOfTarget() throws Exception {
        restoreInPlace("");
    }

    @Tag("system")
    @Test
    void restoresInPlaceWithPgBackRest() throws Exception {
        restoreInPlace(OptionalTools.pgbackrest().toString());
    }

    private void restoreInPlace(String pgbackrest) throws Exception {
        BackupLocation location = inDirectory();
        try (BackupNode node =
                new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), pgbackrest).create(location)) {
            node.insert(1, 10);
            node.succeed(location, new JobAction.TakeBackup(BackupType.FULL, Optional.of("ten")));
            node.insert(11, 20);
            node.agent.sql("SELECT pg_create_restore_point('it''s twenty')");
            node.insert(21, 30);
            Lsn thirty = Lsn.parse(node.agent.sql("SELECT pg_current_wal_lsn()"));
            Instant forty = awaitRecoverable(node, location).insert(31, 40);
            node.succeed(location, new JobAction.ArchiveWal());

            // Both targets pass planning, because only replay can tell that they are never reached.
            assertThat(node.fail(location, BackupNode.stage(LATEST.withRestorePoint(Optional.of("unknown")))))
                    .contains("Recovery did not reach restore point unknown");
            assertThat(node.fail(
                            location,
                            BackupNode.stage(LATEST.withTime(
                                    Optional.of(node.insert(41, 41).minusNanos(1000))))))
                    .contains("after the last commit in the archived WAL");
            assertThat(node.ledger()).isEqualTo("41/41");
            assertThat(node.agent.directory.resolve("pgdata.restore")).doesNotExist();

            node.restore(2, location, LATEST.withLsn(Optional.of(thirty)));
            assertThat(node.ledger()).isEqualTo("30/30");
            assertThat(node.agent.report().retainedDirectories()).hasSize(1);
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(3, location, LATEST.withRestorePoint(Optional.of("it's twenty")));
            assertThat(node.ledger()).isEqualTo("20/20");
            node.restore(4, location, LATEST.withTime(Optional.of(forty)));
            assertThat(node.ledger())
                    .as("a time before the restores undoes them")
                    .isEqualTo("40/40");
            node.restore(5, location, LATEST.withSnapshot(Optional.of("ten")));
            assertThat(node.ledger()).isEqualTo("10/10");
            node.insert(99, 99);
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(6, location, LATEST);
            assertThat(node.ledger()).isEqualTo("11/99");
        }
    }

    @Test
    void installsOnlyStagedDataOfStoppedServer() throws Exception {
        BackupLocation location = inDirectory();
        try (BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), "").create(location)) {
            node.backUp(location, BackupType.FULL);
            JobAction stage = new JobAction.StageRestore(LATEST, 7, Optional.of(location), Map.of(), Optional.empty());
            UUID job = node.succeed(location, stage).id();
            node.insert(1, 5);
            CommandAction restore = new CommandAction.Restore(job, Map.of(), SyncQuorum.NONE);

            assertThat(node.agent
                            .api()
                            .execute(node.agent.command(1, 2, restore))
                            .detail())
                    .contains("must be fenced");
            node.agent.execute(2, 3, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            node.agent.stopAgent();
            node.agent.start();
            CommandAction other = new CommandAction.Restore(UUID.randomUUID(), Map.of(), SyncQuorum.NONE);
            assertThat(node.agent.api().execute(node.agent.command(2, 4, other)).detail())
                    .contains("is missing");
            node.agent.execute(2, 5, restore);
            node.insert(100, 100);
            node.agent.execute(2, 5, restore);

            assertThat(node.ledger()).isEqualTo("1/100");
            assertThat(node.agent.report().position().orElseThrow().timeline()).isEqualTo(8);
        }
    }

    @Tag("system")
    @Test
    void restoredServerAcknowledgesNoCommitBeforeItsStandbyIsCloned() throws Exception {
        BackupLocation location = inDirectory();
        try (BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), "").create(location);
                BackupNode standby = new BackupNode("db-2", directory, TestPostgresBinaries.binDir(), "")) {
            node.backUp(location, BackupType.FULL);
            UUID job = node.succeed(location, BackupNode.stage(LATEST)).id();
            node.agent.execute(2, 1, new CommandAction.Fence(CommandAction.FenceMode.FAST));

            node.agent.execute(
                    2, 2, new CommandAction.Restore(job, Map.of(), new SyncQuorum(1, Set.of(standby.agent.node))));

            FutureTask<Instant> commit = new FutureTask<>(() -> node.insert(1, 1));
            Thread.ofVirtual().start(commit);
            await().until(() -> node.agent
                    .sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                    .equals("1"));
            standby.agent.start().execute(2, 3, node.agent.followAction());
            commit.get(1, TimeUnit.MINUTES);
            // A commit that was still waiting when the clone began becomes visible there only after a later
            // transaction.
            node.insert(2, 2);
            await().untilAsserted(() -> assertThat(standby.ledger()).isEqualTo("2/2"));
        }
    }

    private static BackupNode awaitRecoverable(BackupNode node, BackupLocation location) {
        Instant from = node.api().catalog(location).backups().getLast().recoverableFrom();
        await().until(() -> Instant.now().isAfter(from));
        return node;
    }

    private BackupLocation inDirectory() throws IOException {
        return BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("it's 100%")).toString()));
    }

    @Test
    void neverReplaysIntoTablespaceOfSource() throws Exception {
        BackupLocation location = inDirectory();
        try (BackupNode source = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), "").create(location);
                BackupNode copy = new BackupNode("db-2", directory, TestPostgresBinaries.binDir(), "")) {
            String label = source.backUp(location, BackupType.FULL).label();
            assertThat(source.api().configureArchive(location).hasTablespaces()).contains(false);
            source.agent.sql(
                    "CREATE TABLESPACE other LOCATION '" + Files.createDirectory(directory.resolve("other")) + "'");
            source.succeed(location, new JobAction.ArchiveWal());
            copy.agent.start();

            assertThat(source.api().configureArchive(location).hasTablespaces()).contains(true);
            assertThat(source.fail(location, BackupNode.stage(LATEST))).contains("tablespaces");
            assertThat(copy.fail(location, BackupNode.stage(LATEST))).contains("tablespaces");
            assertThat(copy.fail(location, BackupNode.stage(LATEST.withBackup(Optional.of(label)))))
                    .contains("could not create symbolic link");
        }
    }
}
