package dev.holdfast.model.recovery;

import static dev.holdfast.model.recovery.Catalogs.backup;
import static dev.holdfast.model.recovery.Catalogs.minute;
import static dev.holdfast.model.recovery.Catalogs.wal;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests plans, windows and freshness with a backup that a wrong clock has dated. */
class MisdatedBackupTest {

    private static final Backup FIRST = backup("A", 1, 10);
    private static final Backup LATER = backup("B", 1, 30);

    private static Backup misdated(long segment, long minute) {
        return backup("M", 1, segment).withStartedAt(minute(minute)).withCompletedAt(minute(minute));
    }

    private static RecoveryPlanner planner(Backup... backups) {
        return Catalogs.planner(List.of(backups), List.of(wal(1, 1, 50)));
    }

    private static Backup baseFor(RecoveryPlanner planner, long minute) throws Exception {
        return planner.plan(RecoveryTarget.LATEST.withTime(Optional.of(minute(minute))), false)
                .backup();
    }

    @Test
    void neverStartsFromBackupThatIsDatedBeforeEarlierOne() throws Exception {
        assertThat(baseFor(planner(FIRST, LATER, misdated(40, 15)), 20)).isEqualTo(FIRST);
    }

    @Test
    void usesBackupAfterOneThatIsDatedInFuture() throws Exception {
        RecoveryPlanner planner = planner(misdated(20, 9000), LATER);

        assertThat(baseFor(planner, 40)).isEqualTo(LATER);
        assertThat(planner.windows()).extracting(RecoveryWindow::from).containsExactly(LATER.recoverableFrom());
    }

    @Test
    void dateInFutureMakesNeitherArchiveNorBackupsLookRecent() {
        Backup future = misdated(20, 9000);

        assertThat(planner(FIRST, future).furthestPlan().map(RecoveryPlan::archivedUntil))
                .contains(minute(50));
        assertThat(Backup.lastCompletion(List.of(FIRST, future), minute(50))).contains(FIRST.completedAt());
        assertThat(Backup.lastCompletion(List.of(future, LATER), minute(9001))).contains(LATER.completedAt());
    }

    @Test
    void windowEndsNoLaterThanNow() {
        RecoveryWindow window = planner(FIRST).windows().getFirst();

        assertThat(window.endingBy(minute(20)).map(RecoveryWindow::until)).contains(minute(20));
        assertThat(window.endingBy(minute(5))).isEmpty();
    }
}
