package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Map;
import java.util.Optional;

/**
 * Backups and WAL archiving of a PostgreSQL cluster.
 *
 * @param schedule default: a full backup on Sundays and a differential backup on other days, at 01:00 UTC
 * @param retention default: two full backups
 * @param parallelism the number of pgBackRest processes; default: one per CPU core, up to 4
 */
public record BackupSettings(
        @NotNull @Valid BackupRepository repository,
        @Valid BackupSchedule schedule,
        @Valid BackupRetention retention,
        Optional<@Min(1) @Max(64) Integer> parallelism) {

    /**
     * The same on every node: it runs a script next to the data directory, so a copy of the data in another location
     * cannot archive. pgBackRest takes a backup only if the command contains its name.
     */
    public static final String ARCHIVE_COMMAND = "sh \"$(pwd -P).backup/archive\" \"%p\" %f # pgbackrest or gzip";

    /** The server parameters that a cluster with backups gets. Only {@code archive_timeout} may be overridden. */
    public static final Map<String, String> PARAMETERS =
            Map.of("archive_mode", "on", "archive_command", ARCHIVE_COMMAND, "archive_timeout", "60s");

    public BackupSettings {
        schedule = requireNonNullElse(schedule, BackupSchedule.DEFAULT);
        retention = requireNonNullElse(retention, BackupRetention.DEFAULT);
    }

    public BackupSettings withRepository(BackupRepository newRepository) {
        return new BackupSettings(newRepository, schedule, retention, parallelism);
    }
}
