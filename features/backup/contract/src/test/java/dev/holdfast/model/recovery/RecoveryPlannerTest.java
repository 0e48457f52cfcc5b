package dev.holdfast.model.recovery;

import static dev.holdfast.model.recovery.Catalogs.backup;
import static dev.holdfast.model.recovery.Catalogs.minute;
import static dev.holdfast.model.recovery.Catalogs.planner;
import static dev.holdfast.model.recovery.Catalogs.timeline;
import static dev.holdfast.model.recovery.Catalogs.wal;
import static dev.holdfast.model.recovery.Catalogs.within;
import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryPlannerTest {

    private static final List<Backup> BACKUPS = List.of(backup("A", 1, 2), backup("B", 1, 6));
    private static final RecoveryPlanner CONTINUOUS = planner(BACKUPS, List.of(wal(1, 1, 9)));

    private static RecoveryTarget at(Instant time) {
        return LATEST.withTime(Optional.of(time));
    }

    private static RecoveryPlanner onTimeline(Timeline primary, WalRange... wal) {
        return planner(Catalogs.catalog(BACKUPS, List.of(wal), primary), primary);
    }

    @Test
    void selectsNewestBackupThatEndedBeforeTarget() throws Exception {
        assertThat(CONTINUOUS.plan(LATEST, false).backup().label()).isEqualTo("B");
        assertThat(CONTINUOUS.plan(at(minute(5)), false).backup().label()).isEqualTo("A");
        assertThat(CONTINUOUS
                        .plan(LATEST.withLsn(Optional.of(within(5))), false)
                        .backup()
                        .label())
                .isEqualTo("A");
        assertThat(CONTINUOUS
                        .plan(LATEST.withLsn(Optional.of(within(6))), false)
                        .backup()
                        .label())
                .isEqualTo("B");
    }

    /** pgBackRest 2.55.1 records the end of a backup in whole seconds. */
    @Test
    void skipsBackupThatEndedInSameSecondAsTarget() throws Exception {
        Instant target = BACKUPS.getLast().completedAt().plusMillis(500);

        assertThat(CONTINUOUS.plan(at(target), false).backup().label()).isEqualTo("A");
    }

    @Test
    void rejectsTargetOutsideWindow() throws Exception {
        assertThatThrownBy(() -> CONTINUOUS.plan(at(minute(1)), true))
                .hasMessageContainingAll(
                        "before the end of the first usable backup", "00:01:51Z to 2026-01-01T00:09:00Z");
        assertThatThrownBy(() -> CONTINUOUS.plan(at(minute(10)), false)).hasMessageContaining("after the last commit");
        assertThatThrownBy(() -> CONTINUOUS.plan(LATEST.withLsn(Optional.of(within(10))), false))
                .hasMessageContaining("after the end");
        assertThat(CONTINUOUS.plan(at(minute(10)), true).lastSegment()).isEqualTo(9);
    }

    @Test
    void unusableSegmentIsAGapEvenAtTheEndOfTheArchive() throws Exception {
        BackupCatalog catalog =
                Catalogs.catalog(BACKUPS, List.of(wal(1, 1, 9))).withUnusable(List.of(UnusableSegment.damaged(1, 9)));
        RecoveryPlanner planner = new RecoveryPlanner(catalog);

        assertThat(catalog.walEnds()).extracting(WalRange::lastSegment).containsExactly(9L, 8L);
        assertThatThrownBy(() -> planner.plan(LATEST, true))
                .hasMessageContaining("000000010000000000000009 is damaged");
        assertThat(planner.plan(LATEST.withLsn(Optional.of(within(8))), false).lastSegment())
                .isEqualTo(8);
    }

    @Test
    void unusableSegmentBeforeBackupOrAfterForkDoesNotMatter() throws Exception {
        Timeline second = Catalogs.timeline(Optional.empty(), 8);
        BackupCatalog catalog = Catalogs.catalog(BACKUPS, List.of(wal(1, 1, 9), wal(2, 8, 10)), second)
                .withUnusable(List.of(UnusableSegment.damaged(1, 5), UnusableSegment.damaged(1, 8)));

        assertThat(planner(catalog, second).plan(LATEST, true).lastSegment()).isEqualTo(10);
    }

    @Test
    void backupNeedsOnlyItsOwnWalToBeRestorable() throws Exception {
        RecoveryPlanner planner = planner(BACKUPS, List.of(wal(1, 1, 3), wal(1, 5, 5)));

        planner.requireRestorable(BACKUPS.getFirst());
        assertThatThrownBy(() -> planner.requireRestorable(BACKUPS.getLast()))
                .hasMessageContaining("its own WAL segment 000000010000000000000006");
    }

    @Test
    void gapEndsWindowAndPreventsRecoveryBeyondIt() throws Exception {
        RecoveryPlanner planner = planner(BACKUPS, List.of(wal(1, 1, 3), wal(1, 5, 7), wal(1, 9, 9)));

        assertThat(planner.windows())
                .extracting(window -> window.missingSegment().orElseThrow())
                .containsExactly("000000010000000000000004", "000000010000000000000008");
        assertThatThrownBy(() -> planner.plan(LATEST, true))
                .hasMessageContaining("000000010000000000000008 is missing");
        assertThatThrownBy(() -> planner.plan(at(minute(5)), true)).hasMessageContaining("000000010000000000000004");
        assertThat(planner.plan(at(minute(7)), false).lastSegment()).isEqualTo(7);
        assertThat(planner.findMissingWal(BACKUPS.getFirst())).hasSize(2);
        assertThat(planner.findMissingWal(BACKUPS.getLast()))
                .singleElement()
                .asString()
                .contains("08 is missing");
    }

    @Test
    void namesBackupWithoutItsOwnWal() {
        RecoveryPlanner planner = planner(BACKUPS, List.of(wal(1, 1, 5), wal(1, 7, 9)));

        assertThatThrownBy(() -> planner.plan(LATEST, false))
                .hasMessageContaining(
                        "Backup B cannot be restored, because its own WAL segment 000000010000000000000006");
    }

    @Test
    void ignoresWalThatFormerPrimaryArchivedBeyondFork() throws Exception {
        RecoveryPlanner planner = onTimeline(timeline(Optional.empty(), 4), wal(1, 1, 9), wal(2, 4, 5));

        assertThat(planner.plan(LATEST, false).segmentNames())
                .containsExactly(
                        "000000010000000000000002",
                        "000000010000000000000003",
                        "000000020000000000000004",
                        "000000020000000000000005");
    }

    @Test
    void endsBeforeForkIfNewTimelineHasNoWalYet() throws Exception {
        RecoveryPlan plan =
                onTimeline(timeline(Optional.empty(), 8), wal(1, 1, 9)).plan(LATEST, false);

        assertThat(plan.timeline().id()).isEqualTo(1);
        assertThat(plan.lastSegment()).isEqualTo(7);
    }

    @Test
    void historyFileProvesThatWalIsMissing() {
        RecoveryPlanner planner = planner(BACKUPS, List.of(wal(1, 1, 7)), timeline(Optional.empty(), 9));

        assertThatThrownBy(() -> planner.plan(LATEST, false))
                .hasMessageContaining("000000010000000000000008 is missing");
    }

    @Test
    void timeBeforeRestoreSelectsAbandonedTimeline() throws Exception {
        RecoveryPlanner planner = planner(
                BACKUPS,
                List.of(wal(1, 1, 9), new WalRange(2, 4, 5, minute(12))),
                timeline(Optional.of(minute(10)), 4));

        assertThat(planner.plan(at(minute(8)), false).timeline().id()).isEqualTo(1);
        assertThat(planner.plan(at(minute(11)), false).timeline().id()).isEqualTo(2);
        assertThat(planner.plan(at(minute(11)), false).backup().label()).isEqualTo("A");
        assertThat(planner.windows()).extracting(RecoveryWindow::timeline).containsExactly(1, 2);
    }

    @Test
    void timeOnExpiredTimelineIsBeforeOldestWindow() {
        BackupCatalog catalog = new BackupCatalog(
                        Optional.of("1"),
                        Catalogs.SIZE,
                        List.of(backup("A", 1, 2), backup("C", 2, 11)),
                        List.of(wal(1, 2, 2), wal(2, 11, 12)),
                        List.of(timeline(Optional.of(minute(10)), 4)))
                .withCommits(List.of(new ArchivedCommit(2, within(12), minute(12))), List.of());

        assertThatThrownBy(() -> new RecoveryPlanner(catalog).plan(at(minute(8)), false))
                .hasMessageContaining("is before the oldest recovery window");
    }

    @Test
    void followsHistoryWhoseSwitchPointsDecrease() throws Exception {
        RecoveryPlanner planner =
                onTimeline(timeline(Optional.empty(), 8, 4), wal(1, 1, 7), wal(2, 8, 9), wal(3, 4, 12));

        RecoveryPlan plan = planner.plan(LATEST, false);

        assertThat(plan.backup().label()).isEqualTo("A");
        assertThat(plan.segmentNames().skip(2)).hasSize(9).allMatch(name -> name.startsWith("00000003"));
    }

    @Test
    void restorePointStartsFromOldestBackupWithContinuousWal() throws Exception {
        RecoveryTarget target = LATEST.withRestorePoint(Optional.of("before"));

        assertThat(CONTINUOUS.plan(target, false).backup().label()).isEqualTo("A");
        assertThat(planner(BACKUPS, List.of(wal(1, 2, 2), wal(1, 6, 9)))
                        .plan(target, false)
                        .backup()
                        .label())
                .isEqualTo("B");
    }

    @Test
    void snapshotNeedsOnlyItsOwnWal() throws Exception {
        RecoveryPlanner planner = planner(
                List.of(backup("A", 1, 2).withSnapshot(Optional.of("v1"))), List.of(wal(1, 2, 3), wal(1, 8, 9)));

        assertThat(planner.plan(LATEST.withSnapshot(Optional.of("v1")), false).segmentNames())
                .hasSize(1);
        assertThatThrownBy(() -> planner.plan(LATEST.withSnapshot(Optional.of("v2")), false))
                .hasMessageContaining("no snapshot v2");
    }

    @Test
    void windowEndsAtLastCommitRatherThanUpload() {
        BackupCatalog catalog = Catalogs.catalog(BACKUPS, List.of(wal(1, 1, 9)))
                .withCommits(List.of(new ArchivedCommit(1, within(7), minute(7))), List.of());
        RecoveryPlanner planner = new RecoveryPlanner(catalog);

        assertThat(planner.windows()).extracting(RecoveryWindow::until).containsExactly(minute(7));
        assertThatThrownBy(() -> planner.plan(at(minute(7).plusNanos(1000)), false))
                .hasMessageContaining("after the last commit");
    }

    @Test
    void hasNoWindowIfContentOfWalIsUnknown() throws Exception {
        RecoveryPlanner planner = new RecoveryPlanner(
                Catalogs.catalog(BACKUPS, List.of(wal(1, 1, 9))).withCommits(List.of(), List.of("unreadable")));

        assertThat(planner.windows()).isEmpty();
        assertThat(planner.plan(LATEST, false).archivedUntil())
                .isEqualTo(BACKUPS.getLast().startedAt());
    }

    @Test
    void usesCorruptBackupOnlyIfTargetNamesIt() throws Exception {
        Backup corrupt =
                backup("B", 1, 6).withIntegrity(BackupIntegrity.CORRUPT).withSnapshot(Optional.of("v1"));
        RecoveryPlanner planner = planner(List.of(backup("A", 1, 2), corrupt), List.of(wal(1, 1, 9)));

        assertThat(planner.plan(LATEST, false).backup().label()).isEqualTo("A");
        assertThat(planner.plan(LATEST.withBackup(Optional.of("B")), false).backup())
                .isEqualTo(corrupt);
        assertThatThrownBy(() -> planner.plan(LATEST.withSnapshot(Optional.of("v1")), false))
                .hasMessageContaining("corrupt");
        assertThat(planner(List.of(corrupt), List.of(wal(1, 1, 9))).windows()).isEmpty();
    }
}
