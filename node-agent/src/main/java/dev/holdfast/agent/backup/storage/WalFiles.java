package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.backup.RetentionPlan;
import dev.holdfast.model.backup.Timeline;
import dev.holdfast.model.backup.UnusableSegment;
import dev.holdfast.model.backup.WalRange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the files of a WAL archive to the entries of a catalog. */
public final class WalFiles {

    private static final int FIELD_DIGITS = 8;

    /** The size of the header of a segment's first page, in bytes. */
    private static final int MIN_SEGMENT_FILE_SIZE = 40;

    /** The suffix of an empty file next to a damaged segment. Retention deletes both, and pgBackRest ignores it. */
    static final String DAMAGE_MARK = ".damaged";

    private static final Pattern MARKED =
            Pattern.compile("(?:[0-9A-F]{16}/)?([0-9A-F]{24})" + Pattern.quote(DAMAGE_MARK));

    private WalFiles() {}

    /** Returns the segment that the file marks as damaged, or empty for any other file. */
    static Optional<UnusableSegment> markedBy(String file, long segmentSize) {
        Matcher mark = MARKED.matcher(file);
        return mark.matches() ? Optional.of(damaged(mark.group(1), segmentSize)) : Optional.empty();
    }

    /** Returns the segment with this name as a damaged one. */
    public static UnusableSegment damaged(String name, long segmentSize) {
        return UnusableSegment.damaged(
                Math.toIntExact(WalDirectory.timelineOf(name)), segmentNumber(name, segmentSize));
    }

    /**
     * Returns whether a file is too small to hold a segment, given the highest ratio that its compression format allows.
     * The sizes are in bytes.
     */
    static boolean isTruncated(String file, long size, long segmentSize) {
        long minimum = switch (file.substring(file.lastIndexOf('.') + 1)) {
            case "gz" -> segmentSize / 1032; // 258 bytes in 2 bits
            case "lz4" -> segmentSize / 256;
            case "zst" -> segmentSize / 32_768; // 128 KiB in 4 bytes
            default -> file.contains(".") ? 0 : segmentSize;
        };
        return size < Math.max(minimum, MIN_SEGMENT_FILE_SIZE);
    }

    /** Returns the timeline of a history file that has lost its content. Its ID still counts as used. */
    static Timeline lostTimeline(String fileName) {
        return Timeline.withoutHistory(Math.toIntExact(WalDirectory.timelineOf(fileName)));
    }

    /** Returns the number of the segment with this name. */
    public static long segmentNumber(String name, long segmentSize) {
        long high = Long.parseLong(name, FIELD_DIGITS, 2 * FIELD_DIGITS, 16);
        return high * ((1L << 32) / segmentSize) + Long.parseLong(name, 2 * FIELD_DIGITS, 3 * FIELD_DIGITS, 16);
    }

    /** Extends the last range with the segment, or starts a new range. Segments must be added in the order of their names. */
    static void addSegment(List<WalRange> ranges, String name, Instant archivedAt, long segmentSize) {
        int timeline = Math.toIntExact(WalDirectory.timelineOf(name));
        long number = segmentNumber(name, segmentSize);
        boolean continues = !ranges.isEmpty()
                && ranges.getLast().timeline() == timeline
                && ranges.getLast().lastSegment() == number - 1;
        long first = continues ? ranges.removeLast().firstSegment() : number;
        ranges.add(new WalRange(timeline, first, number, archivedAt));
    }

    /** Returns whether the file belongs to a segment that the plan does not keep. A timeline history file never does. */
    static boolean isExpired(String name, RetentionPlan plan, long segmentSize) {
        return name.matches("[0-9A-F]{24}([.-].*)?")
                && !plan.keepsWal(WalDirectory.timelineOf(name), segmentNumber(name, segmentSize));
    }

    static Timeline timeline(String fileName, String content) throws PostgresException {
        long id = WalDirectory.timelineOf(fileName);
        return new Timeline(
                Math.toIntExact(id), TimelineHistory.parse(id, content).lineage(), TimelineHistory.restores(content));
    }
}
