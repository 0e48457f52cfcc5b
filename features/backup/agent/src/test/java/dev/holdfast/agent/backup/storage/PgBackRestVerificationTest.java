package dev.holdfast.agent.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupIntegrity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines have the format of pgBackRest 2.55.1. */
class PgBackRestVerificationTest {

    private static final String LABEL = "20260101-120000F";
    private static final Backup BACKUP = new Backup(
            LABEL,
            BackupType.FULL,
            Instant.EPOCH,
            Instant.EPOCH,
            1,
            Lsn.ZERO,
            Lsn.ZERO,
            0,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            BackupIntegrity.CLEAN,
            Optional.empty());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            invalid checksum '%s/bundle/1'                                                 | true
            file missing '%s/bundle/1'                                                     | true
            invalid result %s/bundle/1: [29] raised from local-1 protocol: zlib threw error | true
            invalid result %s/bundle/1: [41] raised from local-1 protocol: unable to open file | false
            invalid result %s/bundle/1: [39] raised from local-1 protocol: HTTP request failed | false
            """)
    void tellsDamagedFromUnreadableFiles(String message, boolean damaged) {
        PgBackRestVerification verification = new PgBackRestVerification(BACKUP);

        verification.add("2026-01-01 12:05:00.000 P01   INFO: " + message.formatted(LABEL));
        verification.add("  backup: " + LABEL + ", status: invalid, total files checked: 976, total valid files: 169");

        assertThat(verification.isValid()).isFalse();
        assertThat(verification.damage().isPresent()).isEqualTo(damaged);
        assertThat(verification.readError().isPresent()).isEqualTo(!damaged);
    }
}
