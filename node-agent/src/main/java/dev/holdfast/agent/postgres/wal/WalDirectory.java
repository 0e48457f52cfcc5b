package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.postgres.WalPosition;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the files in {@code pg_wal}. Works whether or not the server is running. */
public final class WalDirectory {

    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");

    private static final int TIMELINE_DIGITS = 8;

    /** The header sizes of a page and of a segment's first page, which are the same in all versions. */
    private static final int PAGE_HEADER_SIZE = 24;

    private static final int LONG_PAGE_HEADER_SIZE = 40;

    /** The offset of the page size in a segment's header. */
    private static final int PAGE_SIZE_OFFSET = 36;

    private static final long MIN_SEGMENT_SIZE = 1 << 20;
    private static final int PAGE_ADDRESS_OFFSET = 8;
    private static final int ALIGNMENT = 8;

    /** Enough to contain whole records, even if they have full-page images. */
    private static final int EXCERPT_PAGES = 8;

    private final Path directory;

    public WalDirectory(Path data) {
        this.directory = data.resolve("pg_wal");
    }

    /**
     * Returns the timeline of the WAL that ends at the position: the newest one that has a segment with its last byte.
     * A standby has segments only of timelines that it has received. Empty if there is no such segment.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed
     */
    public Optional<Long> timelineAt(Lsn end, long segmentSize) throws PostgresException {
        if (end.value() == 0) {
            return Optional.empty();
        }
        String name = segmentName(0, end.value() - 1, segmentSize).substring(TIMELINE_DIGITS);
        return segments().stream()
                .filter(each -> each.endsWith(name))
                .map(WalDirectory::timelineOf)
                .max(Long::compare);
    }

    /**
     * Returns the newest timeline that has a segment, or empty if there is no WAL.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed
     */
    public Optional<Long> newestTimeline() throws PostgresException {
        return segments().stream().map(WalDirectory::timelineOf).max(Long::compare);
    }

    /**
     * Returns the history of the timeline that recovery aims at, if this node has no WAL of it yet. Like PostgreSQL, this
     * considers only consecutive timeline IDs.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed, or a history file is unreadable or malformed
     */
    public Optional<TimelineHistory> unreachedTarget() throws PostgresException {
        Optional<TimelineHistory> target = Optional.empty();
        Optional<TimelineHistory> next = readHistory(newestTimeline().orElse(TimelineHistory.FIRST) + 1);
        while (next.isPresent()) {
            target = next;
            next = readHistory(next.get().timeline() + 1);
        }
        return target;
    }

    /**
     * Deletes the history files of the {@linkplain #unreachedTarget unreached} timelines. The server must be stopped.
     *
     * @throws PostgresException if a file cannot be read or deleted. The call can be repeated
     */
    public void deleteUnreachedHistories() throws PostgresException {
        for (var target = unreachedTarget(); target.isPresent(); target = unreachedTarget()) {
            Path file = directory.resolve(TimelineHistory.fileName(target.get().timeline()));
            try {
                Files.delete(file);
            } catch (IOException e) {
                throw new PostgresException("Cannot delete " + file + ": " + e.getMessage(), e);
            }
        }
    }

    /**
     * Returns when this node created or received the timeline's history file; empty for the first timeline.
     *
     * @throws PostgresException if the modification time cannot be read for another reason than a missing file
     */
    public Optional<Instant> timelineStartedAt(long timeline) throws PostgresException {
        Path history = directory.resolve(TimelineHistory.fileName(timeline));
        try {
            return Optional.of(Files.getLastModifiedTime(history).toInstant());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new PostgresException("Cannot read the modification time of " + history + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the timeline's history, or empty if its history file is missing.
     *
     * @throws PostgresException if the file is unreadable or malformed
     */
    public Optional<TimelineHistory> readHistory(long timeline) throws PostgresException {
        if (timeline == TimelineHistory.FIRST) {
            return Optional.of(new TimelineHistory(timeline, List.of()));
        }
        Path file = directory.resolve(TimelineHistory.fileName(timeline));
        try {
            // The file can name a restore point, in the encoding of any database.
            return FileTree.exists(file)
                    ? Optional.of(TimelineHistory.parse(
                            timeline, new String(Files.readAllBytes(file), StandardCharsets.UTF_8)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the extent of WAL from the position to the last complete record.
     *
     * @throws PostgresException if there are no segments, the one with the position has been removed, or a segment is
     *     unreadable, truncated or has a damaged header
     */
    public DivergedWal.Extent scanFrom(Lsn from) throws PostgresException {
        return WalReader.read(directory, segments(), from);
    }

    /**
     * Returns whether the WAL of a stopped server, whose last checkpoint is given, extends to the position.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed, or a segment that decides the result has been
     *     removed or cannot be read
     */
    public boolean reaches(Lsn checkpoint, WalPosition position) throws PostgresException {
        if (newestTimeline().orElse(0L) < position.timeline()) {
            return false;
        }
        Lsn end = position.flushed();
        // One page usually decides. The pages after a segment switch are blank, so only then is a full scan needed.
        return !checkpoint.isBefore(end)
                || WalReader.isWrittenUpTo(directory, segments(), end)
                || !scanFrom(checkpoint).end().isBefore(end);
    }

    /**
     * Returns the names of the segments, of any timeline, that hold WAL between the two positions.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed
     */
    public List<String> filesCovering(Lsn from, Lsn end, long segmentSize) throws PostgresException {
        return segments().stream()
                .filter(name -> compareSegment(name, from.value(), segmentSize) >= 0
                        && compareSegment(name, end.value(), segmentSize) <= 0)
                .toList();
    }

    /**
     * Scans the segment that contains the position for the first commit from there on. The server may be running.
     *
     * @throws PostgresException if that segment was removed or cannot be read
     */
    public SegmentScan findCommit(Lsn from, long segmentSize) throws PostgresException {
        return SegmentScan.of(directory, segmentsFrom(from, segmentSize), from, Instant.MIN);
    }

    /** Returns the 64-bit next transaction ID of the checkpoint record at the position; empty if that is not here. */
    Optional<Long> readNextTransactionId(Lsn checkpoint) throws PostgresException {
        List<String> all = segments();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long segmentSize = directory.resolve(all.getFirst()).toFile().length();
        List<String> remaining = segmentsFrom(checkpoint, segmentSize);
        return remaining.isEmpty() || compareSegment(remaining.getFirst(), checkpoint.value(), segmentSize) != 0
                ? Optional.empty()
                : WalReader.readNextTransactionId(directory, remaining, checkpoint);
    }

    /** The first file provides the header. Older ones may be removed, and those of former timelines may be blank. */
    private List<String> segmentsFrom(Lsn from, long segmentSize) throws PostgresException {
        return segments().stream()
                .filter(name -> compareSegment(name, from.value(), segmentSize) >= 0)
                .sorted(Comparator.comparing((String name) -> name.substring(TIMELINE_DIGITS))
                        .thenComparing(Comparator.reverseOrder()))
                .toList();
    }

    /** Bytes of a segment file, which start at this offset in the file and at the position {@code start} in the WAL. */
    public record Excerpt(String segment, long offset, Lsn start, ByteBuffer bytes) {}

    /**
     * Returns the last pages of the WAL that precedes the position, without the padding after a segment switch. Empty
     * if the segment is missing or does not hold that WAL.
     *
     * @throws PostgresException if the segment is unreadable or truncated, or its header has no page size
     */
    public Optional<Excerpt> readBefore(Lsn position, long timeline, long segmentSize) throws PostgresException {
        String segment = segmentName(timeline, position.value() - 1, segmentSize);
        Path file = directory.resolve(segment);
        long end = Long.remainderUnsigned(position.value() - 1, segmentSize) + 1;
        long segmentStart = position.value() - end;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            if (!hasPage(channel, segmentStart, 0)) {
                return Optional.empty();
            }
            long pageSize = Integer.toUnsignedLong(readInt(channel, PAGE_SIZE_OFFSET));
            long page = (end - 1) / pageSize * pageSize;
            while (!hasPage(channel, segmentStart, page)) {
                end = page;
                page -= pageSize;
            }
            long offset = Math.max(0, page - (EXCERPT_PAGES - 1) * pageSize);
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(end - offset));
            WalReader.fill(channel, bytes, offset);
            return Optional.of(new Excerpt(segment, offset, new Lsn(segmentStart + offset), bytes.rewind()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | ArithmeticException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether an intact record of the excerpt has another checksum in a second server's copy of these bytes.
     * Any other difference is damage to one of the files.
     *
     * @throws PostgresException if the excerpt has no intact record
     */
    public boolean hasDifferentRecords(Excerpt own, ByteBuffer other) throws PostgresException {
        long start = own.start().value();
        List<Long> checksums = WalReader.findChecksums(
                directory, own.segment(), start, start + own.bytes().limit());
        if (checksums.isEmpty()) {
            throw new PostgresException("The end of WAL segment " + own.segment()
                    + " differs from the upstream's, and has no intact record to compare. Reinitialize this node");
        }
        return checksums.stream()
                .mapToInt(position -> Math.toIntExact(position - start))
                .anyMatch(index ->
                        index + Integer.BYTES > other.limit() || own.bytes().getInt(index) != other.getInt(index));
    }

    /** A blank page, or one that is left over from a recycled segment, does not have its own address in its header. */
    private static boolean hasPage(FileChannel channel, long segmentStart, long offset) throws IOException {
        ByteBuffer address = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        WalReader.fill(channel, address, offset + PAGE_ADDRESS_OFFSET);
        return address.getLong(0) == segmentStart + offset;
    }

    /**
     * Returns the checksum of the record with which a timeline began, which tells apart two servers that took the same
     * ID. Empty if its segment is missing or has no such record at that LSN.
     *
     * @throws PostgresException if the segment cannot be read
     */
    public Optional<Integer> readTimelineSwitch(Timeline.Start start, long segmentSize) throws PostgresException {
        return readTimelineSwitch(directory, start, segmentSize);
    }

    /**
     * Like {@link #readTimelineSwitch(Timeline.Start, long)}, for any directory with segments.
     *
     * @throws PostgresException if the segment cannot be read
     */
    public static Optional<Integer> readTimelineSwitch(Path segments, Timeline.Start start, long segmentSize)
            throws PostgresException {
        String name = segmentName(start.timeline(), start.at().value(), segmentSize);
        return Files.notExists(segments.resolve(name))
                ? Optional.empty()
                : WalReader.readSwitch(segments, name, start.at(), start.timeline());
    }

    /**
     * Returns whether a complete record starts at the position.
     *
     * @throws PostgresException if there are no segments, the one with the position has been removed, or a segment is
     *     unreadable, truncated or has a damaged header
     */
    public boolean hasRecordAt(Lsn from) throws PostgresException {
        return WalReader.hasRecordAt(directory, segments(), from);
    }

    /**
     * Returns where the timeline forked from its parent: zero for the first, empty without a history file.
     *
     * @throws PostgresException if the history file is unreadable or malformed
     */
    public Optional<Lsn> forkLsn(long timeline) throws PostgresException {
        return timeline == TimelineHistory.FIRST
                ? Optional.of(Lsn.ZERO)
                : readHistory(timeline).flatMap(TimelineHistory::forkLsn);
    }

    /**
     * Returns the end of the record that starts at the position, or empty if its segment is missing. For a shutdown
     * checkpoint this is the end of WAL, which is the position that fully caught-up standbys report.
     *
     * @throws PostgresException if {@code pg_wal} cannot be listed, or the segment is unreadable or truncated
     */
    public Optional<Lsn> endOfRecord(long timeline, Lsn start) throws PostgresException {
        Optional<String> any = segments().stream().findFirst();
        if (any.isEmpty()) {
            return Optional.empty();
        }
        try {
            long segmentSize = Files.size(directory.resolve(any.get()));
            // pg_rewind truncates each segment before it copies it.
            if (segmentSize < MIN_SEGMENT_SIZE || Long.bitCount(segmentSize) != 1) {
                throw new EOFException(any.get() + " is incomplete");
            }
            Path file = directory.resolve(segmentName(timeline, start.value(), segmentSize));
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                long length =
                        Integer.toUnsignedLong(readInt(channel, Long.remainderUnsigned(start.value(), segmentSize)));
                long pageSize = Integer.toUnsignedLong(readInt(channel, PAGE_SIZE_OFFSET));
                return Optional.of(recordEnd(start.value(), length, pageSize, segmentSize));
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot read the WAL in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Computes the end of a record. Records are aligned, and continue after the header of the next page. */
    public static Lsn recordEnd(long start, long length, long pageSize, long segmentSize) {
        long remaining = (length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        long position = start;
        long pageRemaining = pageSize - Long.remainderUnsigned(position, pageSize);
        while (remaining > pageRemaining) {
            remaining -= pageRemaining;
            position += pageRemaining;
            int header = Long.remainderUnsigned(position, segmentSize) == 0 ? LONG_PAGE_HEADER_SIZE : PAGE_HEADER_SIZE;
            position += header;
            pageRemaining = pageSize - header;
        }
        return new Lsn(position + remaining);
    }

    /** Returns the timeline in the name of a WAL file. */
    public static long timelineOf(String fileName) {
        return Long.parseLong(fileName.substring(0, TIMELINE_DIGITS), 16);
    }

    /** Returns the name of the segment that contains the position. */
    public static String segmentName(long timeline, long position, long segmentSize) {
        return Timeline.segmentName(timeline, Long.divideUnsigned(position, segmentSize), segmentSize);
    }

    /** Returns whether the file is a segment that ends before the position. */
    public static boolean isSegmentBefore(String fileName, Lsn position, long segmentSize) {
        return SEGMENT.matcher(fileName).matches() && compareSegment(fileName, position.value(), segmentSize) < 0;
    }

    /**
     * Compares a segment of any timeline with a position: zero if it contains the position, positive if it starts after
     * it, and negative if it ends before it.
     */
    static int compareSegment(String name, long position, long segmentSize) {
        return name.substring(TIMELINE_DIGITS)
                .compareTo(segmentName(0, position, segmentSize).substring(TIMELINE_DIGITS));
    }

    private static int readInt(FileChannel channel, long position) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
        WalReader.fill(channel, bytes, position);
        return bytes.getInt(0);
    }

    /** Returns the segment names, oldest first. Newer segments may be preallocated and empty. */
    private List<String> segments() throws PostgresException {
        try {
            return FileTree.list(directory).stream()
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> SEGMENT.matcher(name).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + directory + ": " + e.getMessage(), e);
        }
    }
}
