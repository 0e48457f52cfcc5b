package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.backup.RetentionPlan;
import dev.holdfast.model.backup.Timeline;
import dev.holdfast.model.backup.WalRange;
import java.time.Instant;
import java.util.List;

/** Converts the files of a WAL archive to the entries of a catalog. */
public final class WalFiles {

    private static final int FIELD_DIGITS = 8;

    private WalFiles() {}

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
