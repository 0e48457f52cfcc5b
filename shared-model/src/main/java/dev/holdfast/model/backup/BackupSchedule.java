package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * Cron expressions for backups and their verification. Work without an expression runs only on request.
 *
 * @param full cron expression for full backups, such as {@code 0 1 * * 0}. Defaults to none.
 * @param differential cron expression for backups of the changes since the last full backup. Defaults to none.
 * @param incremental cron expression for backups of the changes since the last backup. Defaults to none.
 * @param verification cron expression for restore verifications. Defaults to none.
 * @param timeZone IANA time zone of the expressions. Defaults to {@code UTC}.
 */
public record BackupSchedule(
        Optional<@Size(max = 100) String> full,
        Optional<@Size(max = 100) String> differential,
        Optional<@Size(max = 100) String> incremental,
        Optional<@Size(max = 100) String> verification,
        @Size(max = 100) String timeZone) {

    public static final BackupSchedule DEFAULT = new BackupSchedule(
            Optional.of("0 1 * * 0"), Optional.of("0 1 * * 1-6"), Optional.empty(), Optional.empty(), "UTC");

    public BackupSchedule {
        timeZone = requireNonNullElse(timeZone, "UTC");
    }

    public Optional<String> expressionFor(BackupType type) {
        return switch (type) {
            case FULL -> full;
            case DIFFERENTIAL -> differential;
            case INCREMENTAL -> incremental;
        };
    }
}
