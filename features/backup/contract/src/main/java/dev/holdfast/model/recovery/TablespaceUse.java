package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;

/**
 * A part of the WAL in which the database had a tablespace. Replay would create it at its original path, so Holdfast
 * can neither replay that WAL nor restore a backup that was taken meanwhile.
 *
 * @param timeline timeline of {@code until}
 * @param from last LSN at which the database was seen without a tablespace
 * @param fromTime time of that observation
 * @param until LSN at which the creation or the drop had been seen
 */
public record TablespaceUse(int timeline, Lsn from, Instant fromTime, Lsn until) {

    /** Returns whether a recovery from the backup along the history reaches this WAL. */
    boolean follows(Backup backup, Timeline history) {
        boolean isInHistory = history.lineage().stream().anyMatch(start -> start.timeline() == timeline)
                && history.forkFrom(timeline).map(from::isBefore).orElse(true);
        return isInHistory
                && (backup.timeline() < timeline
                        || (backup.timeline() == timeline && backup.startLsn().isBefore(until)));
    }

    /** Returns whether a recovery from a backup that this follows can end before it. Only replay finds a restore point. */
    boolean allows(Backup backup, RecoveryTarget target) {
        return !from.isBefore(backup.stopLsn())
                && !target.replaysAllWal()
                && target.time().filter(fromTime::isBefore).isEmpty()
                && target.lsn().map(lsn -> lsn.isBefore(from)).orElse(true);
    }

    String describe() {
        return "The database had a tablespace between LSN %s and %s, and Holdfast cannot restore across tablespaces."
                .formatted(from, until);
    }
}
