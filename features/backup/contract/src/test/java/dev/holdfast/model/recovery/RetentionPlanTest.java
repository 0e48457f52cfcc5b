package dev.holdfast.model.recovery;

import static dev.holdfast.model.recovery.Catalogs.minute;
import static dev.holdfast.model.recovery.Catalogs.wal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class RetentionPlanTest {

    private static final Backup A = backup("A", 1, 2);
    private static final Backup A1 = differential("A1", 3, "A");
    private static final Backup B = backup("B", 1, 5);
    private static final Backup C = backup("C", 1, 8);
    private static final Optional<String> SNAPSHOT = Optional.of("snapshot");
    private static final long DAY = 24 * 60;

    private Map<String, Object> retention = Map.of("fullBackups", 1);
    private Map<String, Object> schedule = Map.of();
    private List<WalRange> archive = List.of(wal(1, 1, 30 * DAY));
    private List<Timeline> histories = List.of();
    private Timeline primary = Timeline.withoutHistory(1);
    private Instant now = minute(30 * DAY);

    private static Backup backup(String label, int timeline, long segment) {
        return Catalogs.backup(label, timeline, segment).withJob(Optional.of("job"));
    }

    private static Backup differential(String label, long segment, String base) {
        return backup(label, 1, segment).withType(BackupType.DIFFERENTIAL).withDependsOn(List.of(base));
    }

    private static Backup with(BackupDefect.Kind kind, Backup backup) {
        return backup.withDefect(Optional.of(new BackupDefect(kind, "Damaged.")));
    }

    private BackupCatalog catalog(Backup... backups) {
        return new BackupCatalog(Optional.of("1"), Catalogs.SIZE, List.of(backups), archive, histories);
    }

    private BackupSettings settings() {
        return HoldfastJson.jsonMapper()
                .convertValue(
                        Map.of(
                                "repository",
                                Map.of("directory", "/backups"),
                                "schedule",
                                schedule,
                                "retention",
                                retention),
                        BackupSettings.class);
    }

    private RetentionPlan plan(Backup... backups) {
        return RetentionPlan.of(catalog(backups), primary, settings(), now);
    }

    private List<String> expired(Backup... backups) {
        return plan(backups).expired().stream().map(Backup::label).toList();
    }

    /** Returns the kept segments among the first nine. */
    private static List<Long> keptWal(RetentionPlan plan, int timeline) {
        return LongStream.range(1, 10)
                .filter(segment -> plan.keepsWal(timeline, segment))
                .boxed()
                .toList();
    }

    @Test
    void backupDatedInFutureDoesNotSuspendRetention() {
        retention = Map.of("window", "7d");
        Backup misdated = backup("M", 1, 2 * DAY).withCompletedAt(minute(3650 * DAY));

        assertThat(expired(backup("A", 1, DAY), misdated, backup("B", 1, 20 * DAY), backup("C", 1, 29 * DAY)))
                .containsExactly("M", "A");
    }

    @Test
    void keepsGoodBackupsIfOnlyALaterVersionKnowsTheIntegrityOfTheNewest() {
        JsonMapper json = HoldfastJson.tolerantMapper();
        Backup unknown = json.treeToValue(json.<ObjectNode>valueToTree(C).put("integrity", "LATER"), Backup.class);

        assertThat(plan(A, B, unknown).base()).contains(B);
        assertThat(expired(A, B, unknown)).containsExactly("A");
    }

    @Test
    void expiresDependentsBeforeTheirBase() {
        retention = Map.of("fullBackups", 2);
        assertThat(expired(A, A1, B, C)).containsExactly("A1", "A");
        assertThat(keptWal(plan(A, A1, B, C), 1)).containsExactly(5L, 6L, 7L, 8L, 9L);

        retention = Map.of("fullBackups", 4);
        assertThat(expired(A, A1, B, C)).isEmpty();
        assertThat(keptWal(plan(A, A1, B, C), 1)).hasSize(9);
    }

    @Test
    void manualBackupsDoNotShortenDefaultWindow() {
        retention = Map.of();
        now = minute(15 * DAY);

        assertThat(expired(A, B, backup("X", 1, 2 * DAY), backup("Y", 1, 15 * DAY - 1), backup("Z", 1, 15 * DAY)))
                .containsExactly("A");
    }

    @Test
    void noSingleClockShortensWindow() {
        retention = Map.of("window", "5m");
        assertThat(expired(A, B, C)).as("the caller's clock is ahead").isEmpty();

        now = minute(8);
        assertThat(expired(A, B, C.withCompletedAt(minute(DAY))))
                .as("the primary's clock is ahead")
                .isEmpty();
        assertThat(expired(A, B, backup("X", 1, 6).withCompletedAt(minute(-DAY)), C))
                .as("the primary's clock was behind")
                .isEmpty();

        now = minute(11);
        assertThat(expired(A, B, C, backup("D", 1, 11))).containsExactly("A");
    }

    @ParameterizedTest
    @EnumSource
    void backupWithDefectDisplacesNothing(BackupDefect.Kind kind) {
        assertThat(expired(B, with(kind, C))).isEmpty();
        assertThat(keptWal(plan(B, with(kind, C)), 1)).contains(5L, 6L, 7L);
    }

    @Test
    void failedVerificationOfDifferentialDiscountsItsBase() {
        assertThat(expired(A, B, with(BackupDefect.Kind.FAILED_VERIFICATION, differential("B1", 6, "B"))))
                .isEmpty();
    }

    @Test
    void failedVerificationCountsUntilBackupAfterItsPositionIsVerified() {
        String detail = BackupDefect.describeVerification(Optional.of(C.stopLsn()), "Query q returned f.");
        Backup failed = A.withDefect(Optional.of(new BackupDefect(BackupDefect.Kind.FAILED_VERIFICATION, detail)));
        Optional<Instant> verified = Optional.of(now);

        assertThat(catalog(failed, B.withVerifiedAt(verified), C).findFailedVerifications())
                .hasSize(1);
        assertThat(catalog(failed, B, C.withVerifiedAt(verified)).findFailedVerifications())
                .isEmpty();
        assertThat(catalog(A.withVerifiedAt(verified), with(BackupDefect.Kind.FAILED_VERIFICATION, B))
                        .findFailedVerifications())
                .hasSize(1);
    }

    @Test
    void earlierReplacementNeedsWalUpToEndOfDeletedBackup() {
        assertThat(BackupDeletion.findReplacement(catalog(A, B, C), primary, List.of("C"))
                        .orElseThrow())
                .returns(B, RecoveryPlan::backup)
                .returns(catalog().lastSegmentOf(C), RecoveryPlan::lastSegment);
        assertThat(BackupDeletion.findReplacement(
                        catalog(A, with(BackupDefect.Kind.DAMAGED_FILES, B)), primary, List.of("B")))
                .isEmpty();
    }

    @Test
    void unreadableBackupNeedsReplacementThatReachesEndOfArchive() {
        Backup unreadable = with(BackupDefect.Kind.UNREADABLE_METADATA, B);
        assertThat(BackupDeletion.findReplacement(catalog(A, unreadable), primary, List.of("B")))
                .map(RecoveryPlan::backup)
                .contains(A);
        assertThat(obstacle(List.of("B"), A, unreadable)).isEmpty();

        archive = List.of(wal(1, 2, 2), wal(1, 5, 9));
        assertThat(obstacle(List.of("B"), A, unreadable)).contains("No other backup");
        assertThat(obstacle(List.of("B"), A, with(BackupDefect.Kind.DAMAGED_FILES, B)))
                .isEmpty();
    }

    @Test
    void deletesNothingWhileBackupHasUnknownPosition() {
        assertThat(expired(with(BackupDefect.Kind.UNREADABLE_METADATA, A), B, C))
                .isEmpty();
        assertThat(expired(with(BackupDefect.Kind.DAMAGED_FILES, A), B, C)).containsExactly("B", "A");
    }

    @Test
    void uncheckedBackupDoesNotDisplaceLastCleanOne() {
        assertThat(expired(A, B, C.withIntegrity(BackupIntegrity.NOT_CHECKED))).containsExactly("A");
    }

    @Test
    void deletesNothingWithoutContinuousWal() {
        for (List<WalRange> listed : List.of(
                List.<WalRange>of(), List.of(wal(1, 1, 7), wal(1, 9, 20)), List.of(wal(1, 1, 10), wal(1, 12, 20)))) {
            archive = listed;

            assertThat(expired(A, B, C)).isEmpty();
            assertThat(keptWal(plan(A, B, C), 1)).hasSize(9);
        }
        assertThat(expired(A, B, C, backup("D", 1, 15))).containsExactly("C", "B", "A");
    }

    @Test
    void keepsLastVerifiedBackupWithItsBase() {
        Backup verified = A1.withVerifiedAt(Optional.of(minute(3)));
        assertThat(expired(A, verified, B, C)).containsExactly("B");
        assertThat(keptWal(plan(A, verified, B, C), 1)).containsExactly(2L, 3L, 8L, 9L);

        schedule = Map.of("verification", "@daily");
        assertThat(keptWal(plan(A, verified, B, C), 1)).containsExactly(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(expired(A, verified, C.withVerifiedAt(Optional.of(minute(9)))))
                .containsExactly("A1", "A");
    }

    @Test
    void keepsOlderBackupThatWasVerifiedLast() {
        assertThat(expired(A.withVerifiedAt(Optional.of(minute(9))), B.withVerifiedAt(Optional.of(minute(6))), C))
                .containsExactly("B");
    }

    @Test
    void keepsSnapshotsWithoutCountingThem() {
        assertThat(expired(A.withSnapshot(SNAPSHOT), A1, B, C.withSnapshot(SNAPSHOT)))
                .containsExactly("A1");
    }

    @Test
    void backupsOfAbandonedDataDisplaceNothing() {
        primary = Catalogs.timeline(Optional.of(minute(9)), 2);
        histories = List.of(primary);
        archive = List.of(wal(1, 1, 9), wal(2, 2, 4));

        assertThat(expired(A, A1, B, C)).isEmpty();
        assertThat(expired(A, A1, B, C, backup("D", 2, 4))).containsExactly("C", "B", "A1", "A");
    }

    @Test
    void deletesNothingWithoutHistoryFileThatLeadsToPrimary() {
        primary = Catalogs.timeline(Optional.empty(), 9);
        archive = List.of(wal(1, 1, 8), wal(2, 9, 12));
        assertThat(expired(A, B)).isEmpty();

        histories = List.of(Catalogs.timeline(Optional.empty(), 3));
        assertThat(expired(A, B)).isEmpty();

        histories = List.of(primary);
        assertThat(expired(A, B)).containsExactly("A");
    }

    @Test
    void neitherCountsNorDeletesTimelineThatPrimaryDoesNotKnow() {
        histories = List.of(Catalogs.timeline(Optional.empty(), 3));
        archive = List.of(wal(1, 1, 9), wal(2, 3, 9));

        assertThat(expired(A, B, backup("FOREIGN", 2, 7))).containsExactly("A");
        RetentionPlan plan = plan(A, B, C);
        assertThat(plan.expired()).containsExactly(B);
        assertThat(keptWal(plan, 1)).containsExactly(2L, 3L, 8L, 9L);
        assertThat(keptWal(plan, 2)).hasSize(9);
    }

    @Test
    void deletesAdoptedBackupsOnlyUnderExplicitPolicy() {
        Backup[] backups = {A.withJob(Optional.empty()), B, C, backup("D", 1, 20 * DAY)};
        retention = Map.of();
        assertThat(expired(backups)).containsExactly("B");
        assertThat(keptWal(plan(backups), 1)).containsExactly(2L, 3L, 4L, 5L, 8L, 9L);

        retention = Map.of("window", "14d");
        assertThat(expired(backups)).containsExactly("B", "A");
    }

    @Test
    void requiresContinuousWalFromBaseThatPolicyImplies() {
        archive = List.of();
        retention = Map.of("fullBackups", 2);
        assertThat(RetentionPlan.continuousFrom(catalog(A, B, C), primary, settings()))
                .isEqualTo(B);
        assertThat(RetentionPlan.continuousFrom(
                        catalog(A, B, with(BackupDefect.Kind.INVALID_PAGES, C)), primary, settings()))
                .isEqualTo(A);

        retention = Map.of();
        assertThat(RetentionPlan.continuousFrom(catalog(A.withSnapshot(SNAPSHOT), B, C), primary, settings()))
                .isEqualTo(B);
    }

    @Test
    void operatorDeletesNoSnapshotBaseOrLastRestorableBackup() {
        assertThat(obstacle(List.of("A"), A.withSnapshot(SNAPSHOT), B)).contains("is the snapshot");
        assertThat(obstacle(List.of("A"), A, A1, B)).contains("depend on it: A1");
        assertThat(obstacle(BackupDeletion.withDependents(catalog(A, A1, B), "A"), A, A1, B))
                .isEmpty();
        assertThat(obstacle(List.of("B"), A, B)).isEmpty();
        assertThat(obstacle(List.of("A"), A, with(BackupDefect.Kind.INVALID_PAGES, B)))
                .contains("No other backup");

        archive = List.of(wal(1, 2, 2), wal(1, 5, 9));
        assertThat(obstacle(List.of("B"), A, B)).contains("No other backup");
        archive = List.of();
        assertThat(obstacle(List.of("A"), A, B)).contains("No other backup");
    }

    private String obstacle(List<String> labels, Backup... backups) {
        return BackupDeletion.findObstacle(catalog(backups), primary, labels).orElse("");
    }
}
