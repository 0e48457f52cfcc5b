package dev.holdfast.model.recovery;

import static dev.holdfast.model.backup.RepositoryName.FIRST;
import static dev.holdfast.model.backup.RepositoryName.SECOND;
import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.backup.RepositoryName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepositoryChoiceTest {

    private static final Backup A = Catalogs.backup("A", 1, 2);

    private static BackupCatalog until(long lastSegment, Backup... backups) {
        return new BackupCatalog(
                Optional.of("1"), Catalogs.SIZE, List.of(backups), List.of(Catalogs.wal(1, 1, lastSegment)), List.of());
    }

    private static RepositoryName choose(BackupCatalog first, BackupCatalog second, RecoveryTarget target)
            throws UnrecoverableTargetException {
        return RepositoryChoice.of(Map.of(FIRST, first, SECOND, second), Optional.empty(), target, _ -> false)
                .repository();
    }

    @Test
    void prefersFirstUnlessSecondHasLaterWal() throws Exception {
        assertThat(choose(until(9, A), until(9, A), LATEST)).isEqualTo(FIRST);
        assertThat(choose(until(9, A), until(5, A), LATEST)).isEqualTo(FIRST);
        assertThat(choose(until(5, A), until(9, A), LATEST)).isEqualTo(SECOND);
    }

    @Test
    void usesSecondIfFirstLacksBackup() throws Exception {
        assertThat(choose(BackupCatalog.EMPTY, until(9, A), LATEST)).isEqualTo(SECOND);
        assertThat(choose(until(9), until(9, A), LATEST)).isEqualTo(SECOND);
    }

    @Test
    void usesRepositoryThatIsBehindOnlyForFixedTarget() throws Exception {
        assertThat(choose(until(5, A), until(9), LATEST.withLsn(Optional.of(Catalogs.within(4)))))
                .isEqualTo(FIRST);
        assertThatThrownBy(() -> choose(until(5, A), until(9), LATEST))
                .hasMessageContainingAll("In secondRepository: The repository has no backup", "target.repository");
    }
}
