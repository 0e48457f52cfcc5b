package dev.holdfast.model.backup;

import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The backup and the WAL from which a target is restored. Recovery stops earlier if it reaches the target.
 *
 * @param timeline the timeline of the last segment
 * @param archivedUntil when the last segment was archived
 * @param missingSegment the name of the first segment after the last one, if the archive has a gap there
 */
public record RecoveryPlan(
        Backup backup,
        Timeline timeline,
        long segmentSize,
        long firstSegment,
        long lastSegment,
        Instant archivedUntil,
        Optional<String> missingSegment) {

    /** Returns the file name of a segment of this plan. */
    public String segmentName(long segment) {
        return BackupCatalog.segmentName(timeline.ownerOf(segment, segmentSize), segment, segmentSize);
    }

    /** Returns the file names of all segments in replay order. */
    public Stream<String> segmentNames() {
        return LongStream.rangeClosed(firstSegment, lastSegment).mapToObj(this::segmentName);
    }

    public Lsn endLsn() {
        return new Lsn((lastSegment + 1) * segmentSize);
    }
}
