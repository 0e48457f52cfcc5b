package dev.holdfast.model.recovery;

import java.time.Instant;

/**
 * Consecutive archived WAL segments of one timeline. A segment's number is its first LSN divided by the segment size.
 *
 * @param archivedAt when the last segment was uploaded, which can be long after its commits; may be rounded down to
 *     a whole second
 */
public record WalRange(int timeline, long firstSegment, long lastSegment, Instant archivedAt) {

    boolean contains(int owner, long segment) {
        return timeline == owner && firstSegment <= segment && segment <= lastSegment;
    }
}
