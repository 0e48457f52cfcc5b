package dev.holdfast.failover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.backup.BackupSchedule;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSignalsTest {

    private static final ClusterId DB = new ClusterId("db");

    /** A Sunday, just after the weekly full backup. */
    private static final Instant NEWEST = Instant.parse("2026-03-01T01:10:00Z");

    @ParameterizedTest
    @CsvSource({"0 1 * * 0, 0 1 * * 1-6, 31, 7", "0 1 * * 0, , 31, 0", "0 1 * * 0, , 175, 7", ", , 1000, 0"})
    void countsHoursSinceFirstMissedBackup(String full, String differential, long ageHours, long overdueHours) {
        BackupSchedule schedule = new BackupSchedule(
                Optional.ofNullable(full),
                Optional.ofNullable(differential),
                Optional.empty(),
                Optional.empty(),
                "UTC");

        assertThat(BackupSignals.hoursOverdue(schedule, NEWEST, NEWEST.plus(Duration.ofHours(ageHours))))
                .isEqualTo(overdueHours);
    }

    @Test
    void failedVerificationIsNotAlsoFailingBackup() {
        BackupSignals signals = signalsOf(false, BackupQueries.VERIFICATION_FAILED + "A file is damaged.");
        assertThat(signals.signals())
                .extracting(Signal::rule, Signal::value)
                .containsExactly(tuple(AlertType.BACKUP_FAILING, 0L), tuple(AlertType.VERIFICATION_FAILED, 1L));

        signals.remove(DB);
        assertThat(signals.signals()).isEmpty();
    }

    @Test
    void missingFirstBackupIsAFailureUnlessItIsAboutToStart() {
        assertThat(signalsOf(true, BackupQueries.NO_BACKUP).signals())
                .extracting(Signal::value)
                .containsOnly(0L);

        Signal failing = signalsOf(false, BackupQueries.NO_BACKUP).signals().getFirst();
        assertThat(failing.value()).isOne();
        assertThat(failing.summary()).contains(BackupQueries.NO_BACKUP);
    }

    private static BackupSignals signalsOf(boolean isNew, String problem) {
        BackupSignals signals = new BackupSignals();
        signals.update(
                new BackupStatus(
                        DB,
                        "/backups",
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(problem),
                        List.of()),
                BackupSchedule.DEFAULT,
                NEWEST,
                isNew);
        return signals;
    }
}
