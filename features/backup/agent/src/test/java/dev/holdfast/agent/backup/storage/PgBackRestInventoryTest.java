package dev.holdfast.agent.backup.storage;

import static dev.holdfast.model.recovery.BackupIntegrity.CLEAN;
import static dev.holdfast.model.recovery.BackupIntegrity.CORRUPT;
import static dev.holdfast.model.recovery.BackupIntegrity.NOT_CHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupBuilder;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PgBackRestInventoryTest {

    private static final Backup FULL = BackupBuilder.builder()
            .label("20260101-010000F")
            .type(BackupType.FULL)
            .startedAt(Instant.EPOCH)
            .completedAt(Instant.EPOCH)
            .startLsn(Lsn.ZERO)
            .stopLsn(Lsn.ZERO)
            .repositoryBytes(100)
            .dependsOn(List.of())
            .integrity(CLEAN)
            .build();

    private static final Backup DIFFERENTIAL =
            FULL.withLabel(FULL.label() + "_20260102-010000D").withDependsOn(List.of(FULL.label()));

    private final PgBackRestInventory inventory = new PgBackRestInventory();

    private void list(Backup backup, String file, long size) {
        inventory.add("\"%s/%s\":{\"type\":\"file\",\"size\":%d,\"time\":1".formatted(backup.label(), file, size));
    }

    private void listComplete(Backup backup) {
        list(backup, "backup.manifest", 500);
        list(backup, "bundle/1", 60);
        list(backup, "pg_data/base/5/16384.zst", 40);
    }

    private List<BackupIntegrity> assess(Backup... backups) {
        return inventory.assess(List.of(backups)).stream()
                .map(Backup::integrity)
                .toList();
    }

    @Test
    void emptyListingConfirmsNoBackup() {
        assertThat(assess(FULL, DIFFERENTIAL)).containsExactly(CORRUPT, CORRUPT);
    }

    @Test
    void missingFileCorruptsDependents() {
        listComplete(DIFFERENTIAL);
        list(FULL, "backup.manifest", 500);
        list(FULL, "backup.manifest.copy", 500);
        list(FULL, "bundle/1", 60);
        assertThat(assess(FULL, DIFFERENTIAL)).containsExactly(CORRUPT, CORRUPT);
        assertThat(assess(DIFFERENTIAL)).containsExactly(CORRUPT);

        list(FULL, "bundle/2", 40);
        assertThat(assess(FULL, DIFFERENTIAL)).containsExactly(CLEAN, CLEAN);
    }

    @Test
    void onlyInvalidManifestIsDamage() {
        listComplete(FULL);
        listComplete(DIFFERENTIAL);

        inventory.addManifestFailure(FULL, new PostgresException("no result within 25 s"));
        assertThat(inventory.assess(List.of(FULL, DIFFERENTIAL)))
                .allMatch(backup -> backup.hasDefect(BackupDefect.Kind.UNREADABLE_METADATA));

        inventory.addManifestFailure(FULL, new DamagedBackupException(FULL.label(), List.of(), "invalid checksum"));
        assertThat(inventory.assess(List.of(FULL, DIFFERENTIAL)))
                .allMatch(backup -> backup.hasDefect(BackupDefect.Kind.DAMAGED_FILES));
    }

    @Test
    void dependentOfUncheckedBackupIsNotClean() {
        listComplete(FULL);
        listComplete(DIFFERENTIAL);

        assertThat(assess(FULL.withIntegrity(NOT_CHECKED), DIFFERENTIAL)).containsExactly(NOT_CHECKED, NOT_CHECKED);
    }
}
