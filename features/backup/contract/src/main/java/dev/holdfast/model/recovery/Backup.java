package dev.holdfast.model.recovery;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A completed backup.
 *
 * @param label name in the repository
 * @param type backup type
 * @param startedAt start time
 * @param completedAt end time, which may be rounded down to a second
 * @param timeline timeline on which it was taken
 * @param startLsn LSN at which replay starts
 * @param stopLsn LSN from which a restored copy is consistent
 * @param databaseBytes size of the restored data, in bytes
 * @param repositoryBytes space that it adds to the repository, in bytes
 * @param dependsOn labels of the backups that hold its unchanged files
 * @param snapshot name under which it is exempt from retention, if any
 * @param verifiedAt time of its last successful restore verification, if any
 * @param job ID of the agent job that took it. Absent if Holdfast did not take it.
 * @param integrity {@code CLEAN} if all page checksums were valid and all files are present, {@code CORRUPT} if pages
 *     or files are damaged or missing, and {@code NOT_CHECKED} if no damage is known but the pages were not checked. A
 *     restore uses a corrupt backup only if {@code target.backup} names it.
 * @param defect why the backup does not count for retention. Absent if no defect is known.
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

    /** Returns whether the backup claims to have ended well after {@code now}, so that a wrong clock has dated it. */
    public boolean isDatedAfter(Instant now) {
        return completedAt.minus(ClockSkew.BACKUP_LIMIT).isAfter(now);
    }

    /**
     * Returns when the newest backup ended that is neither corrupt nor dated in the future.
     *
     * @param backups in the order in which they were taken, which their dates may contradict
     */
    public static Optional<Instant> lastCompletion(List<Backup> backups, Instant now) {
        return backups.reversed().stream()
                .filter(backup -> !backup.corrupt() && !backup.isDatedAfter(now))
                .map(Backup::completedAt)
                .findFirst();
    }

    /** Returns the first whole second that is certainly after the end of the backup. */
    public Instant recoverableFrom() {
        return completedAt.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }

    /** Returns whether this backup ended before the timeline's history left the backup's timeline. */
    boolean isAncestorOf(Timeline later) {
        return later.includes(timeline, stopLsn);
    }
}
