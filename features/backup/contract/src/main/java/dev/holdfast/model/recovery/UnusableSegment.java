package dev.holdfast.model.recovery;

/**
 * An archived WAL segment that recovery must not read. It ends a recovery window as a missing one does.
 *
 * @param segment its first LSN divided by the segment size
 * @param reason completes a sentence that starts with the segment's name, such as {@code "is damaged"}
 */
public record UnusableSegment(int timeline, long segment, String reason) {

    /** Returns a segment whose content is known to differ from what was written. */
    public static UnusableSegment damaged(int timeline, long segment) {
        return new UnusableSegment(timeline, segment, "is damaged");
    }
}
