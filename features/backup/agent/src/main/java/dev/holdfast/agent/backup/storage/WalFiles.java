package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.RetentionPlan;
import dev.holdfast.model.recovery.TablespaceUse;
import dev.holdfast.model.recovery.UnusableSegment;
import dev.holdfast.model.recovery.WalRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the files of a WAL archive to the entries of a catalog. */
public final class WalFiles {

    private static final int FIELD_DIGITS = 8;

    /** The size of the header of a segment's first page, in bytes. */
    private static final int MIN_SEGMENT_FILE_SIZE = 40;

    /** The suffix of an empty file next to a damaged segment. Retention deletes both, and pgBackRest ignores it. */
    static final String DAMAGE_MARK = ".damaged";

    private static final Pattern MARKED =
            Pattern.compile("(?:[0-9A-F]{16}/)?([0-9A-F]{24})" + Pattern.quote(DAMAGE_MARK));

    /** The segment of {@code until}, and then {@code from}, {@code until} and the time in milliseconds. */
    private static final Pattern TABLESPACE_MARK = Pattern.compile(
            "(?:[0-9A-F]{16}/)?([0-9A-F]{24})\\.tablespace-([0-9A-F]{1,15})-([0-9A-F]{1,15})-(\\d{1,15})(-standby)?");

    private WalFiles() {}

    /** Returns the name of the empty file that records the use. */
    public static String tablespaceMark(TablespaceUse use, boolean seenByStandby, long segmentSize) {
        return String.format(
                Locale.ROOT,
                "%s.tablespace-%X-%X-%d%s",
                WalDirectory.segmentName(use.timeline(), use.until().value() - 1, segmentSize),
                use.from().value(),
                use.until().value(),
                use.fromTime().toEpochMilli(),
                seenByStandby ? "-standby" : "");
    }

    /**
     * Returns the uses of tablespaces that the files record. A standby notices one late, possibly after the next backup,
     * so its mark counts only if none of a primary overlaps it.
     */
    static List<TablespaceUse> tablespaceUses(List<String> files) {
        List<TablespaceUse> ofPrimaries = new ArrayList<>();
        List<TablespaceUse> ofStandbys = new ArrayList<>();
        for (String file : files) {
            Matcher mark = TABLESPACE_MARK.matcher(file);
            if (mark.matches()) {
                (mark.group(5) == null ? ofPrimaries : ofStandbys)
                        .add(new TablespaceUse(
                                Math.toIntExact(WalDirectory.timelineOf(mark.group(1))),
                                new Lsn(Long.parseLong(mark.group(2), 16)),
                                Instant.ofEpochMilli(Long.parseLong(mark.group(4))),
                                new Lsn(Long.parseLong(mark.group(3), 16))));
            }
        }
        ofStandbys.removeIf(use -> ofPrimaries.stream()
                .anyMatch(other ->
                        other.from().isBefore(use.until()) && use.from().isBefore(other.until())));
        return Stream.concat(ofPrimaries.stream(), ofStandbys.stream()).toList();
    }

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

    /** Returns whether the file belongs to a segment that the plan does not keep, and is not {@link #isPermanent}. */
    static boolean isExpired(String name, RetentionPlan plan, long segmentSize) {
        return name.matches("[0-9A-F]{24}([.-].*)?")
                && !isPermanent(name)
                && !plan.keepsWal(WalDirectory.timelineOf(name), segmentNumber(name, segmentSize));
    }

    /**
     * Returns whether the file is a primary's mark of a tablespace, which outlives its segment. It overrides the wider
     * mark of a standby, which may belong to a later segment, or may not have been written yet.
     */
    static boolean isPermanent(String name) {
        Matcher mark = TABLESPACE_MARK.matcher(name);
        return mark.matches() && mark.group(5) == null;
    }

    static Timeline timeline(String fileName, String content) throws PostgresException {
        long id = WalDirectory.timelineOf(fileName);
        return new Timeline(
                Math.toIntExact(id), TimelineHistory.parse(id, content).lineage(), TimelineHistory.restores(content));
    }
}
