package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.ShiftedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores a server whose clock jumps. The test's own clock stands for the store's. */
@Tag("system")
class WrongClockOnPostgresIT {

    private static final Duration TWO_DAYS = Duration.ofDays(2);

    @TempDir
    Path directory;

    private ShiftedClock clock;
    private BackupLocation location;

    @BeforeEach
    void createClockAndRepository() throws IOException {
        clock = new ShiftedClock(directory.resolve("clock"));
        location = BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("repository")).toString()));
    }

    @Test
    void refusesTimeAfterClockWasAheadAndNamesLsnWithEveryCommit() throws Exception {
        try (BackupNode node = shiftedNode("").create(location)) {
            node.backUp(location, BackupType.FULL);
            node.insert(1, 1);
            clock.shift(TWO_DAYS);
            node.insert(2, 2);
            clock.shift(Duration.ZERO);
            Instant target = node.insert(3, 3);
            node.insert(4, 4);
            node.succeed(location, new JobAction.ArchiveWal());

            List<Lsn> choices = choices(node.fail(location, BackupNode.stage(at(target))));

            assertThat(choices).hasSize(3);
            node.fail(location, new JobAction.VerifyBackup(at(target), List.of(), Map.of(), Optional.empty()));
            assertThat(node.api().catalog(location).backups().getFirst().defect())
                    .isEmpty();
            node.restore(2, location, LATEST.withLsn(Optional.of(choices.getLast())));
            assertThat(node.ledger()).isEqualTo("3/3");
        }
    }

    @Test
    void refusesTimeAtWhichClockWasAheadForCommitPrepared() throws Exception {
        try (BackupNode node = shiftedNode("")) {
            node.agent.with("holdfast.agent.postgres.parameters.max_prepared_transactions", "2");
            node.create(location).backUp(location, BackupType.FULL);
            node.agent.sql("BEGIN; INSERT INTO ledger VALUES (1); PREPARE TRANSACTION 'one'");
            clock.shift(Duration.ofHours(1));
            node.agent.sql("COMMIT PREPARED 'one'");
            Instant target = Instant.now();
            clock.shift(Duration.ZERO);
            node.insert(2, 2);
            node.succeed(location, new JobAction.ArchiveWal());

            List<Lsn> choices = choices(node.fail(location, BackupNode.stage(at(target))));

            node.restore(2, location, LATEST.withLsn(Optional.of(choices.getLast())));
            assertThat(node.ledger()).isEqualTo("1/1");
        }
    }

    @Test
    void refusesTimeBeforeFailoverToHostWhoseClockIsBehind() throws Exception {
        clock.shift(Duration.ofHours(-1));
        try (BackupNode first = new BackupNode("db-0", directory, TestPostgresBinaries.binDir(), "").create(location);
                BackupNode second = shiftedNode("")) {
            second.agent.start().execute(1, 2, first.agent.followAction());
            second.agent.execute(1, 3, new CommandAction.Configure(BackupSettings.PARAMETERS));
            second.agent.execute(1, 4, new CommandAction.Restart("archive_mode"));
            second.configure(location);
            first.backUp(location, BackupType.FULL);
            Instant target = first.insert(1, 1);
            await().until(() -> second.ledger().equals("1/1"));
            first.agent.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            second.agent.execute(2, 5, new CommandAction.Detach());
            second.agent.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
            second.agent.sql("DELETE FROM ledger");
            clock.shift(Duration.ZERO);
            second.succeed(location, new JobAction.ArchiveWal());

            List<Lsn> choices = choices(second.fail(location, BackupNode.stage(at(target))));

            second.restore(3, location, LATEST.withLsn(Optional.of(choices.getFirst())));
            assertThat(second.ledger()).isEqualTo("1/1");
        }
    }

    @Test
    void backsUpAfterBackupThatIsDatedInFuture() throws Exception {
        try (BackupNode node = shiftedNode(pgbackrest()).create(location)) {
            clock.shift(TWO_DAYS);
            Backup misdated = node.backUp(location, BackupType.FULL);
            node.backUp(location, BackupType.DIFFERENTIAL);
            clock.shift(Duration.ZERO);

            Backup differential = node.backUp(location, BackupType.DIFFERENTIAL);
            Backup full = node.backUp(location, BackupType.FULL);
            Instant target = node.insert(1, 1);
            node.insert(2, 2);
            node.succeed(location, new JobAction.ArchiveWal());

            assertThat(differential.dependsOn()).containsExactly(misdated.label());
            assertThat(full.type()).isEqualTo(BackupType.FULL);
            assertThat(full.completedAt()).isBefore(target);
            assertThat(new RecoveryPlanner(node.api().catalog(location)).windows())
                    .singleElement()
                    .satisfies(window -> assertThat(window.from()).isEqualTo(differential.recoverableFrom()));
            node.restore(2, location, at(target));
            assertThat(node.ledger()).isEqualTo("1/1");
        }
    }

    @Test
    void deletesHistoryManifestOfBackupThatIsDatedInFuture() throws Exception {
        try (BackupNode node = shiftedNode(pgbackrest()).create(location)) {
            node.backUp(location, BackupType.FULL);
            clock.shift(TWO_DAYS);
            Backup misdated = node.backUp(location, BackupType.FULL);
            clock.shift(Duration.ZERO);

            node.succeed(location, new JobAction.DeleteBackups(List.of(misdated.label())));

            try (Stream<Path> files = Files.walk(directory.resolve("repository/backup"))) {
                assertThat(files.map(Path::toString)).noneMatch(file -> file.contains(misdated.label()));
            }
            assertThat(node.backUp(location, BackupType.FULL).label()).isLessThan(misdated.label());
        }
    }

    @Test
    void reportsSkewAndRefusesBackupUntilClockIsCorrected() throws Exception {
        try (BackupNode node = shiftedNode("").create(location)) {
            clock.shift(Duration.ofHours(-1));

            assertThat(compareClock(node, Duration.ZERO).offset())
                    .isCloseTo(Duration.ofHours(-1), Duration.ofMinutes(1));
            assertThat(node.agent.report().exposure().conditions().has(NodeProblem.Type.CLOCK_SKEW))
                    .isTrue();
            clock.shift(TWO_DAYS);
            assertThat(node.fail(location, new JobAction.TakeBackup(BackupType.FULL, Optional.empty())))
                    .contains("ahead of the store's");

            clock.shift(Duration.ZERO);
            node.backUp(location, BackupType.FULL);
            await().until(() -> compareClock(node, Duration.ZERO).isWithin(ClockSkew.TOLERANCE));
            assertThat(node.agent.report().exposure().conditions().problems()).isEmpty();
        }
    }

    @Test
    void refusesTimeWhileClockIsStillAheadAndDatesRestoreByStore() throws Exception {
        try (BackupNode node = shiftedNode("").create(location)) {
            node.backUp(location, BackupType.FULL);
            ClockSkewPeriod skew =
                    new ClockSkewPeriod(node.agent.node, Instant.now(), Optional.empty(), Duration.ofHours(1));
            clock.shift(skew.offset());
            node.insert(1, 1);
            Instant target = Instant.now();
            node.insert(2, 2);
            node.succeed(location, new JobAction.ArchiveWal());

            assertThat(node.fail(location, BackupNode.stage(at(target)))).contains("dated in the future");
            List<Lsn> choices = choices(node.fail(
                    location,
                    new JobAction.StageRestore(
                            at(target), 0, Optional.empty(), Map.of(), Optional.empty(), Optional.of(List.of(skew)))));

            compareClock(node, TWO_DAYS);
            node.restore(2, location, LATEST.withLsn(Optional.of(choices.getLast())));
            assertThat(node.ledger()).isEqualTo("1/1");
            node.succeed(location, new JobAction.ArchiveWal());
            assertThat(node.api()
                            .catalog(location)
                            .histories()
                            .getLast()
                            .restoredAt()
                            .orElseThrow())
                    .isAfter(target.plus(TWO_DAYS));
        }
    }

    /** Sends the time of a store whose clock is this far ahead of the test's. */
    private static ClockSkew compareClock(BackupNode node, Duration storeOffset) {
        ClockApi api = node.agent.client(ClockApi.class);
        Instant earliest = Instant.now().plus(storeOffset);
        Duration elapsed = api.readClock().elapsed();
        return api.compareClock(
                new ClockApi.StoreTime(elapsed, earliest, Instant.now().plus(storeOffset)));
    }

    private BackupNode shiftedNode(String pgbackrest) throws IOException {
        return new BackupNode("db-1", directory, clock.postgresBinDir(TestPostgresBinaries.binDir()), pgbackrest);
    }

    private static String pgbackrest() {
        return OptionalTools.pgbackrest().toString();
    }

    private static RecoveryTarget at(Instant time) {
        return LATEST.withTime(Optional.of(time));
    }

    private static List<Lsn> choices(String refusal) {
        assertThat(refusal).contains("target.lsn");
        return Pattern.compile("(\\p{XDigit}+/\\p{XDigit}+) \\(")
                .matcher(refusal.substring(refusal.indexOf("target.lsn")))
                .results()
                .map(match -> Lsn.parse(match.group(1)))
                .toList();
    }
}
