package dev.holdfast.benchmarks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.benchmarks.recovery.RepositoryFiles.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecoveryChecksTest {

    private static final StoredBackup FIRST = new StoredBackup("1F", Optional.empty(), List.of("a"), at(10));
    private static final StoredBackup SECOND = new StoredBackup("2F", Optional.empty(), List.of("b"), at(20));
    private static final StoredBackup DIFFERENTIAL = new StoredBackup("2F_3D", Optional.of("2F"), List.of("c"), at(30));
    private static final Set<String> ALL_WAL = Set.of("a", "b", "c");
    private static final Retention ONE = new Retention.ByCount(1);

    private final Ledger ledger = new Ledger();
    private final GoodBackups backups = new GoodBackups();

    @Test
    void timeIncludesItsCommitAndAllowsBothOutcomesOfAnInexactOne() {
        ledger.observe(1);
        ledger.add(new Ledger.Commit(at(10), at(10), Duration.ZERO, 1, rows(1)));
        ledger.add(new Ledger.Commit(at(20), at(22), Duration.ZERO, 1, rows(2)));

        assertThat(ledger.expectedAt(1, at(9))).containsExactly(Map.of());
        assertThat(ledger.expectedAt(1, at(10))).containsExactly(rows(1));
        assertThat(ledger.expectedAt(1, at(21))).containsExactly(rows(1), rows(2));
        assertThat(ledger.expectedAt(1, at(22))).containsExactly(rows(2));
    }

    @Test
    void restoreStartsBranchAndKeepsTheAbandonedOne() {
        ledger.observe(1);
        ledger.add(new Ledger.Commit(at(10), at(10), Duration.ZERO, 1, rows(1)));
        ledger.add(new Ledger.Commit(at(20), at(20), Duration.ZERO, 1, rows(2)));

        ledger.restore(1, at(15), rows(1));
        ledger.observe(2);

        assertThat(ledger.expectedAt(1, at(25))).containsExactly(rows(2));
        assertThat(ledger.expectedAt(2, at(25))).containsExactly(rows(1));
    }

    @Test
    void timeAfterClockJumpIncludesTheMisdatedCommit() {
        ledger.observe(1);
        ledger.add(new Ledger.Commit(at(10), at(10), Duration.ZERO, 1, rows(1)));
        ledger.add(new Ledger.Commit(at(920), at(920), Duration.ofMinutes(15), 1, rows(2)));
        ledger.add(new Ledger.Commit(at(30), at(30), Duration.ZERO, 1, rows(3)));

        assertThat(ledger.expectedAt(1, at(15))).containsExactly(rows(1));
        assertThat(ledger.expectedAt(1, at(25))).containsExactly(rows(1), rows(2));
        assertThat(ledger.expectedAt(1, at(35))).containsExactly(rows(3));
        assertThat(ledger.isAmbiguous(1, at(-15))).isFalse();
        assertThat(ledger.isAmbiguous(1, at(35))).isTrue();
        assertThat(ledger.isAmbiguous(1, at(960))).isFalse();
        assertThat(ledger.expectedFrom(1, at(25))).containsExactly(rows(1), rows(2), rows(3));

        ledger.restore(1, at(35), rows(3));
        ledger.observe(2);
        assertThat(ledger.commits(2)).hasSize(3);
    }

    @Test
    void backupLeadsToPresentOnlyThroughContinuousWalOfTheLineage() {
        Lineage lineage = Lineage.parse(3, "# a comment\n1\t0/5000100\tno recovery target specified\n");
        Set<String> wal = Set.of(segment(1, 3), segment(1, 4), segment(1, 5), segment(3, 5), segment(3, 6));

        assertThat(lineage.leadsTo(6, backupIn(segment(1, 3)), wal)).isTrue();
        assertThat(lineage.leadsTo(7, backupIn(segment(1, 3)), wal)).isFalse();
        assertThat(lineage.leadsTo(6, backupIn(segment(1, 2)), wal)).isFalse();
        assertThat(lineage.leadsTo(6, backupIn(segment(1, 5)), wal)).isFalse();
        assertThat(lineage.leadsTo(6, backupIn(segment(2, 4)), wal)).isFalse();
    }

    @Test
    void hundredStepsContainEveryKind() {
        assertThat(HistoryStep.schedule(100, new Random(1))).contains(HistoryStep.values());
    }

    @Test
    void backupMayExpireOnlyIfGoodOnesReplaceIt() {
        backups.addNew(List.of(FIRST, SECOND, DIFFERENTIAL), true);

        assertThat(backups.removeLost(List.of(SECOND, DIFFERENTIAL), ALL_WAL, ONE, at(40)))
                .isEmpty();
        assertThat(backups.removeLost(List.of(SECOND, DIFFERENTIAL), Set.of("b"), ONE, at(40)))
                .containsExactly("2F_3D");
    }

    @Test
    void harmedBackupReplacesNothing() {
        backups.addNew(List.of(FIRST, SECOND, DIFFERENTIAL), true);
        backups.harm(SECOND::equals);

        assertThat(backups.removeLost(List.of(SECOND), ALL_WAL, ONE, at(40))).containsExactly("1F");
    }

    @Test
    void windowRequiresTheLastFullBackupBeforeIt() {
        Retention window = new Retention.ByTime(Duration.ofSeconds(25));
        backups.addNew(List.of(FIRST, SECOND), true);
        GoodBackups later = new GoodBackups();
        later.addNew(List.of(FIRST, SECOND), true);

        assertThat(backups.removeLost(List.of(SECOND), ALL_WAL, window, at(40))).containsExactly("1F");
        assertThat(later.removeLost(List.of(SECOND), ALL_WAL, window, at(50))).isEmpty();
    }

    private static String segment(int timeline, long number) {
        return RepositoryFiles.segmentName(timeline, number);
    }

    private static StoredBackup backupIn(String segment) {
        return new StoredBackup("1F", Optional.empty(), List.of(segment), at(10));
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }

    private static Map<String, List<Integer>> rows(int id) {
        return Map.of("postgres.t", List.of(id));
    }
}
