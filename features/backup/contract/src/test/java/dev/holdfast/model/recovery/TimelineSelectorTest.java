package dev.holdfast.model.recovery;

import static dev.holdfast.model.recovery.Catalogs.backup;
import static dev.holdfast.model.recovery.Catalogs.catalog;
import static dev.holdfast.model.recovery.Catalogs.minute;
import static dev.holdfast.model.recovery.Catalogs.planner;
import static dev.holdfast.model.recovery.Catalogs.timeline;
import static dev.holdfast.model.recovery.Catalogs.wal;
import static dev.holdfast.model.recovery.Catalogs.within;
import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.model.postgres.Timeline;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimelineSelectorTest {

    private static final List<Backup> BACKUPS = List.of(backup("A", 1, 2));
    private static final Timeline FIRST = Timeline.withoutHistory(1);
    private static final Timeline SECOND = timeline(Optional.empty(), 4);

    /** A copy forked in segment 4 and archived, while the cluster continued on timeline 1. */
    private static final BackupCatalog FORKED = catalog(BACKUPS, List.of(wal(1, 1, 9), wal(2, 4, 5)), SECOND);

    @Test
    void followsPrimaryAndReportsForeignTimeline() throws Exception {
        RecoveryPlanner planner = planner(FORKED, FIRST);

        assertThat(planner.plan(LATEST, false).segmentNames()).last().isEqualTo("000000010000000000000009");
        assertThat(planner.windows()).extracting(RecoveryWindow::timeline).containsExactly(1);
        assertThat(planner.findTimelineProblems())
                .singleElement()
                .asString()
                .contains("timeline 2, which the cluster never had");
    }

    @Test
    void requiresTimelineIfHistoryIsUnknownAndArchiveForks() throws Exception {
        RecoveryPlanner planner = new RecoveryPlanner(FORKED);

        assertThatThrownBy(() -> planner.plan(LATEST, false))
                .hasMessageContainingAll("timeline 1 or 2", "target.timeline");
        assertThat(planner.plan(LATEST.withTimeline(Optional.of(1)), false).lastSegment())
                .isEqualTo(9);
        assertThat(planner.windows()).extracting(RecoveryWindow::timeline).containsExactly(1, 2);
        assertThat(planner.currentTimeline()).isEmpty();
    }

    @Test
    void infersTimelineAfterFailover() throws Exception {
        RecoveryPlanner clean = planner(BACKUPS, List.of(wal(1, 1, 3), wal(2, 4, 8)), SECOND);
        RecoveryPlanner backedUpSince =
                planner(List.of(backup("A", 1, 2), backup("B", 2, 7)), List.of(wal(1, 1, 5), wal(2, 4, 8)), SECOND);

        assertThat(clean.plan(LATEST, false).timeline().id()).isEqualTo(2);
        assertThat(backedUpSince.plan(LATEST, false).timeline().id()).isEqualTo(2);
    }

    @Test
    void requiresTimelineIfRecordMayHaveMissedFailover() throws Exception {
        RecoveryPlanner planner = planner(catalog(BACKUPS, List.of(wal(1, 1, 3), wal(2, 4, 8)), SECOND), FIRST);

        assertThatThrownBy(() -> planner.plan(LATEST, false)).hasMessageContaining("target.timeline");
        assertThat(planner.plan(LATEST, true).timeline().id()).isEqualTo(1);
    }

    @Test
    void requiresTimelineForAnotherDatabase() {
        RecoveryPlanner planner = new RecoveryPlanner(
                catalog(BACKUPS, List.of(wal(1, 1, 3))),
                Optional.of(new ClusterHistory(FIRST.lineage(), 1, Optional.of("2"))));

        assertThatThrownBy(() -> planner.plan(LATEST, true)).hasMessageContaining("system identifier 1, not 2");
        assertThat(planner.findTimelineProblems()).hasSize(1);
    }

    @Test
    void rejectsTimelineIdThatAnotherServerUsed() {
        RecoveryPlanner planner = planner(FORKED, timeline(Optional.empty(), 9));

        assertThatThrownBy(() -> planner.plan(LATEST, true))
                .hasMessageContaining("Two servers have used timeline ID 2");
        assertThat(planner.windows()).isEmpty();
    }

    @Test
    void rejectsSegmentsThatAnotherServerLeftOnPrimaryTimeline() throws Exception {
        Timeline primary = timeline(Optional.empty(), 7);
        RecoveryPlanner blocked =
                planner(catalog(BACKUPS, List.of(wal(1, 1, 6), new WalRange(2, 4, 8, minute(5))), primary), primary);
        RecoveryPlanner continued = planner(catalog(BACKUPS, List.of(wal(1, 1, 6), wal(2, 4, 8)), primary), primary);

        assertThatThrownBy(() -> blocked.plan(LATEST, true))
                .hasMessageContaining("Two servers have used timeline ID 2");
        assertThat(blocked.windows()).isEmpty();
        assertThat(continued.plan(LATEST, false).lastSegment()).isEqualTo(8);
    }

    @Test
    void replacesMissingHistoryFileWithKnownLineage() throws Exception {
        RecoveryPlanner planner = planner(catalog(BACKUPS, List.of(wal(1, 1, 3), wal(2, 4, 8))), SECOND);

        assertThat(planner.plan(LATEST, false).timeline()).isEqualTo(SECOND);
        assertThat(planner.findTimelineProblems()).singleElement().asString().contains("history file of timeline 2");
    }

    @Test
    void timeBeforeRestoreSelectsReplacedTimelineRatherThanForeignOne() throws Exception {
        Timeline third = new Timeline(
                3,
                List.of(FIRST.start(), new Timeline.Start(3, within(6))),
                List.of(new Timeline.Restore(3, minute(10), Optional.of(1))));
        RecoveryPlanner planner = planner(
                catalog(BACKUPS, List.of(wal(1, 1, 9), wal(2, 4, 9), new WalRange(3, 6, 7, minute(12))), SECOND, third),
                third);

        assertThat(planner.plan(LATEST.withTime(Optional.of(minute(8))), false)
                        .timeline()
                        .id())
                .isEqualTo(1);
        assertThat(planner.windows())
                .extracting(RecoveryWindow::timeline, RecoveryWindow::from, RecoveryWindow::until)
                .containsExactly(
                        tuple(1, BACKUPS.getFirst().recoverableFrom(), minute(9)), tuple(3, minute(10), minute(12)));
        assertThatThrownBy(
                        () -> planner.plan(LATEST.withTime(Optional.of(minute(9).plusSeconds(1))), true))
                .as("the replaced timeline does not grow")
                .hasMessageContaining("between two recovery windows");
    }
}
