package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The backup and the WAL from which a target is restored. Recovery stops earlier if it reaches the target.
 *
 * @param timeline the timeline of the last segment
 * @param lastCommit the last commit in the segments; empty if they have none, or if it was not read
 * @param missingSegment the name of the first segment after the last one, if the archive has a gap there or that
 *     segment is unusable
 */
public record RecoveryPlan(
        Backup backup,
        Timeline timeline,
        long segmentSize,
        long firstSegment,
        long lastSegment,
        Optional<ArchivedCommit> lastCommit,
        Optional<String> missingSegment) {

    /** Returns the file name of a segment of this plan. */
    public String segmentName(long segment) {
        return Timeline.segmentName(timeline.ownerOf(segment, segmentSize), segment, segmentSize);
    }

    /** Returns the file names of all segments in replay order. */
    public Stream<String> segmentNames() {
        return LongStream.rangeClosed(firstSegment, lastSegment).mapToObj(this::segmentName);
    }

    public Lsn endLsn() {
        return new Lsn((lastSegment + 1) * segmentSize);
    }

    /** Returns a time up to which the backup and the segments certainly have every commit. */
    public Instant archivedUntil() {
        return lastCommit
                .filter(commit -> !commit.lsn().isBefore(backup.stopLsn())
                        || commit.time().isAfter(backup.startedAt()))
                .map(ArchivedCommit::time)
                .orElse(backup.startedAt());
    }

    /** Returns the part of this plan that has the WAL before the LSN, and at least the backup's own WAL. */
    public RecoveryPlan endingAt(Lsn end) {
        long last = (Math.max(end.value(), backup.stopLsn().value()) - 1) / segmentSize;
        return new RecoveryPlan(
                backup,
                timeline.ancestor(timeline.ownerOf(last, segmentSize)),
                segmentSize,
                firstSegment,
                last,
                Optional.empty(),
                Optional.empty());
    }
}
