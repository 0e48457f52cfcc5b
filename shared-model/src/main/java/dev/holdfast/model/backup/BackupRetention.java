package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

/**
 * How many backups are kept. Snapshots and the last verified backup are kept in addition.
 *
 * @param fullBackups the number of full backups, each with all later backups and WAL; default 2
 */
public record BackupRetention(@Min(1) @Max(10_000) Integer fullBackups) {

    public static final BackupRetention DEFAULT = new BackupRetention(2);

    public BackupRetention {
        fullBackups = requireNonNullElse(fullBackups, 2);
    }
}
