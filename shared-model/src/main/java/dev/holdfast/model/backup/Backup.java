package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A completed backup.
 *
 * @param label its name in the repository
 * @param completedAt may be rounded down to a whole second
 * @param stopLsn a restored copy is consistent from this LSN
 * @param databaseBytes the size of the restored data
 * @param repositoryBytes the space that this backup adds to the repository
 * @param dependsOn the labels of the backups that hold its unchanged files
 * @param snapshot the name under which it is exempt from retention
 * @param verifiedAt when it last passed a restore verification
 * @param job the ID of the agent's job that took it; empty if Holdfast did not take it
 * @param integrity default {@code NOT_CHECKED}; {@code CORRUPT} whenever the defect implies it
 * @param defect why it does not count for retention
 */
@RecordBuilder
public record Backup(
        String label,
        BackupType type,
        Instant startedAt,
        Instant completedAt,
        int timeline,
        Lsn startLsn,
        Lsn stopLsn,
        long databaseBytes,
        long repositoryBytes,
        List<String> dependsOn,
        Optional<String> snapshot,
        Optional<Instant> verifiedAt,
        Optional<String> job,
        BackupIntegrity integrity,
        Optional<BackupDefect> defect)
        implements BackupBuilder.With {

    public Backup {
        dependsOn = List.copyOf(dependsOn);
        integrity = defect.filter(found -> found.kind() != BackupDefect.Kind.FAILED_VERIFICATION)
                        .isPresent()
                ? BackupIntegrity.CORRUPT
                : requireNonNullElse(integrity, BackupIntegrity.NOT_CHECKED);
    }

    /** Returns whether a restore must not use the backup unless the request names it. */
    public boolean corrupt() {
        return integrity == BackupIntegrity.CORRUPT;
    }

    public boolean hasDefect(BackupDefect.Kind kind) {
        return defect.filter(found -> found.kind() == kind).isPresent();
    }

    /** Returns a sentence such as {@code "Backup X is corrupt. Its manifest is missing."}, for a corrupt backup. */
    public String describeCorruption() {
        return "Backup " + label + " is corrupt."
                + defect.map(found -> " " + found.detail()).orElse("");
    }

    /** Returns the first whole second that is certainly after the end of the backup. */
    public Instant recoverableFrom() {
        return completedAt.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }
}
