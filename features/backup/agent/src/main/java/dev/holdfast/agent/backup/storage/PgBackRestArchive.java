package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.TablespaceUse;
import dev.holdfast.model.recovery.UnusableSegment;
import dev.holdfast.model.recovery.WalRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One listing of the WAL archive of a pgBackRest stanza. Not thread-safe. */
final class PgBackRestArchive {

    private static final Pattern FILE =
            Pattern.compile("\"([^\"]+)\":\\{\"type\":\"file\",\"size\":(\\d+).*\"time\":(\\d+)");
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{16}/([0-9A-F]{24})-[0-9a-f]{40}(\\.\\w+)?");
    private static final Pattern HISTORY = Pattern.compile("[0-9A-F]{8}\\.history");

    /** A segment that follows a missing one of the same timeline. */
    private record AfterGap(int timeline, long segment, Instant archivedAt) {}

    private final long segmentSize;
    private final Map<Integer, Long> limits;
    private final List<WalRange> ranges = new ArrayList<>();
    private final List<AfterGap> gaps = new ArrayList<>();
    private final List<UnusableSegment> damaged = new ArrayList<>();
    private final Map<String, String> historyFiles = new TreeMap<>();
    private final List<String> emptyHistoryFiles = new ArrayList<>();
    private final List<String> otherFiles = new ArrayList<>();

    /** The size is in bytes. */
    PgBackRestArchive(long segmentSize) {
        this(segmentSize, Map.of());
    }

    private PgBackRestArchive(long segmentSize, Map<Integer, Long> limits) {
        this.segmentSize = segmentSize;
        this.limits = limits;
    }

    /** Returns an empty listing that ignores the segments after this one's, among which a busy server has new gaps. */
    PgBackRestArchive repeat() {
        Map<Integer, Long> ends = new HashMap<>();
        ranges.forEach(range -> ends.put(range.timeline(), range.lastSegment()));
        return new PgBackRestArchive(segmentSize, ends);
    }

    /** Adds an entry of the recursive JSON listing. Entries must be added in the order of their names. */
    void add(String entry) {
        Matcher file = FILE.matcher(entry);
        if (!file.find()) {
            return;
        }
        Matcher segment = SEGMENT.matcher(file.group(1));
        long size = Long.parseLong(file.group(2));
        if (segment.matches()) {
            addSegment(segment.group(1), Instant.ofEpochSecond(Long.parseLong(file.group(3))));
            if (WalFiles.isTruncated(file.group(1), size, segmentSize)) {
                damaged.add(WalFiles.damaged(segment.group(1), segmentSize));
            }
        } else if (HISTORY.matcher(file.group(1)).matches()) {
            if (size == 0) {
                emptyHistoryFiles.add(file.group(1));
            } else {
                historyFiles.put(file.group(1), file.group());
            }
        } else {
            WalFiles.markedBy(file.group(1), segmentSize).ifPresent(damaged::add);
            otherFiles.add(file.group(1));
        }
    }

    private void addSegment(String name, Instant archivedAt) {
        int timeline = Math.toIntExact(WalDirectory.timelineOf(name));
        long number = WalFiles.segmentNumber(name, segmentSize);
        if (number > limits.getOrDefault(timeline, Long.MAX_VALUE)) {
            return;
        }
        if (!ranges.isEmpty()
                && ranges.getLast().timeline() == timeline
                && ranges.getLast().lastSegment() < number - 1) {
            gaps.add(new AfterGap(timeline, number, archivedAt));
        }
        WalFiles.addSegment(ranges, name, archivedAt, segmentSize);
    }

    /** Returns when a segment last overtook one that is still missing. A gap before a backup is no upload in progress. */
    Optional<Instant> lastOvertakenAt(List<Backup> backups) {
        return gaps.stream()
                .filter(gap -> backups.stream()
                        .noneMatch(backup -> backup.timeline() >= gap.timeline()
                                && backup.startLsn().value() / segmentSize >= gap.segment()))
                .map(AfterGap::archivedAt)
                .max(Instant::compareTo);
    }

    List<WalRange> ranges() {
        return ranges;
    }

    List<TablespaceUse> tablespaceUses() {
        return WalFiles.tablespaceUses(otherFiles);
    }

    List<UnusableSegment> damaged() {
        return damaged;
    }

    List<String> emptyHistoryFiles() {
        return emptyHistoryFiles;
    }

    /** Returns the entry of each other history file by its name. The entry changes when the file does. */
    Map<String, String> historyFiles() {
        return historyFiles;
    }
}
