package dev.holdfast.model.backup;

import static dev.holdfast.model.backup.Catalogs.backup;
import static dev.holdfast.model.backup.Catalogs.minute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetentionPlanTest {

    private static final Backup A = backup("A", 1, 2);
    private static final Backup A1 =
            backup("A1", 1, 3).withType(BackupType.DIFFERENTIAL).withDependsOn(List.of("A"));
    private static final Backup B = backup("B", 1, 4);
    private static final Backup C = backup("C", 1, 6);

    private static RetentionPlan plan(int fullBackups, Optional<String> verification, Backup... backups) {
        return plan(fullBackups, verification, List.of(), backups);
    }

    private static RetentionPlan plan(
            int fullBackups, Optional<String> verification, List<Timeline> histories, Backup... backups) {
        return RetentionPlan.of(
                new BackupCatalog(Optional.of("1"), Catalogs.SIZE, List.of(backups), List.of(), histories),
                HoldfastJson.jsonMapper()
                        .readValue("{\"repository\": {\"directory\": \"/backups\"}}", BackupSettings.class)
                        .withSchedule(new BackupSchedule(
                                Optional.empty(), Optional.empty(), Optional.empty(), verification, "UTC"))
                        .withRetention(new BackupRetention(fullBackups)));
    }

    @Test
    void expiresDependentsBeforeTheirBase() {
        assertThat(plan(2, Optional.empty(), A, A1, B, C)).isEqualTo(new RetentionPlan(List.of(A1, A), B));
        assertThat(plan(4, Optional.empty(), A, A1, B, C)).isEqualTo(new RetentionPlan(List.of(), A));
    }

    @Test
    void keepsLastVerifiedBackupWithItsBase() {
        Backup verified = A1.withVerifiedAt(Optional.of(minute(3)));

        assertThat(plan(1, Optional.empty(), A, verified, B, C)).isEqualTo(new RetentionPlan(List.of(B), C));
        assertThat(plan(1, Optional.of("@daily"), A, verified, B, C))
                .isEqualTo(new RetentionPlan(List.of(B), verified));
        assertThat(plan(1, Optional.of("@daily"), A, verified, C.withVerifiedAt(Optional.of(minute(7))))
                        .expired())
                .containsExactly(verified, A);
    }

    @Test
    void keepsSnapshotsWithoutCountingThem() {
        Optional<String> name = Optional.of("snapshot");

        assertThat(plan(1, Optional.empty(), A.withSnapshot(name), A1, B, C.withSnapshot(name)))
                .isEqualTo(new RetentionPlan(List.of(A1), B));
    }

    @Test
    void keepsBackupThatRestoredDataDescendsFrom() {
        List<Timeline> restored = List.of(Catalogs.timeline(Optional.of(minute(9)), 2));

        assertThat(plan(1, Optional.empty(), restored, A, A1, B, C)).isEqualTo(new RetentionPlan(List.of(B, A1), A));
    }

    @Test
    void keepsOlderBackupThatWasVerifiedLast() {
        Backup older = A.withVerifiedAt(Optional.of(minute(9)));

        assertThat(plan(1, Optional.empty(), older, B.withVerifiedAt(Optional.of(minute(5))), C)
                        .expired())
                .extracting(Backup::label)
                .containsExactly("B");
    }
}
