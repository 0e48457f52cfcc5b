package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.DivergedWal.Extent;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the WAL of a stopped server up to the last complete record, as recovery would. Each record contains its length,
 * the start of the previous record, and a checksum. The record and page formats have not changed since PostgreSQL 9.5.
 */
final class WalReader implements AutoCloseable {

    private static final int RECORD_HEADER_SIZE = 24;

    /** The checksum covers the record header up to this offset. */
    private static final int CHECKSUM_OFFSET = 20;

    private static final int PREVIOUS_LSN_OFFSET = 8;

    private static final int INFO_OFFSET = 16;

    private static final int RMGR_ID_OFFSET = 17;

    private static final int RM_XLOG_ID = 0;

    private static final int XLOG_SWITCH = 0x40;

    private static final int XLOG_CHECKPOINT_SHUTDOWN = 0x00;

    private static final int XLOG_CHECKPOINT_ONLINE = 0x10;

    /** In a checkpoint record, the next transaction ID follows a short data header and 24 bytes (pg_control.h). */
    private static final int NEXT_XID_OFFSET = RECORD_HEADER_SIZE + 2 + 24;

    private static final int XLOG_END_OF_RECOVERY = 0x90;

    /** In both of those records, the new and the previous timeline follow a short data header and eight bytes. */
    private static final int TIMELINES_OFFSET = RECORD_HEADER_SIZE + 2 + Long.BYTES;

    private static final int RM_XACT_ID = 1;

    private static final int XACT_OPMASK = 0x70;

    private static final int COMMIT = 0x00;

    private static final int COMMIT_PREPARED = 0x30;

    private static final int PREPARE = 0x10;

    private static final int ABORT_PREPARED = 0x40;

    /** The offset of the time in the data of a prepare record. In the other records it comes first. */
    private static final int PREPARED_AT_OFFSET = 16;

    /** Enough for the headers of a record without block references, and the time in its data. */
    private static final int RECORD_PREFIX_SIZE = 64;

    /** The IDs of the headers that can precede a record's data (xlogrecord.h). */
    private static final int DATA_SHORT = 255;

    private static final int DATA_LONG = 254;

    private static final int ORIGIN = 253;

    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private static final int ALIGNMENT = 8;

    private static final int MIN_PAGE_SIZE = 1 << 10;

    private static final int MAX_PAGE_SIZE = 1 << 16;

    private static final int PAGE_HEADER_SIZE = 24;

    private static final int LONG_PAGE_HEADER_SIZE = 40;

    private static final int PAGE_FLAGS_OFFSET = 2;

    private static final int PAGE_ADDRESS_OFFSET = 8;

    private static final int REMAINING_LENGTH_OFFSET = 16;

    private static final int SEGMENT_SIZE_OFFSET = 32;

    private static final int PAGE_SIZE_OFFSET = 36;

    private static final int CONTINUES_RECORD = 0x1;

    private static final int LONG_HEADER = 0x2;

    /** Marks a page that was written after a crash, in place of the lost rest of a record. */
    private static final int OVERWRITES_CONTINUATION = 0x8;

    private final Path directory;
    private final List<String> segments;
    private final int segmentSize;
    private final byte[] bytes;

    /** A view of {@link #bytes}. */
    private final ByteBuffer page;

    private @Nullable FileChannel openChannel;
    private String openName = "";
    private long pageAddress = -1;
    private long requestedPage = -1;

    private WalReader(Path directory, List<String> segments, int segmentSize, int pageSize) {
        this.directory = directory;
        this.segments = List.copyOf(segments);
        this.segmentSize = segmentSize;
        this.bytes = new byte[pageSize];
        this.page = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    /**
     * Scans from the position at which a record starts or would start. The extent is empty if there is no record. Fails
     * if that WAL was removed and only later segments exist.
     *
     * @param segments the file names in the directory, oldest first; if several timelines have a segment, the newest is
     *     used
     */
    static Extent read(Path directory, List<String> segments, Lsn from) throws PostgresException {
        return withReader(directory, segments, reader -> reader.read(from.value()));
    }

    /** Returns whether {@link #read} would find a complete record at the position. */
    static boolean hasRecordAt(Path directory, List<String> segments, Lsn from) throws PostgresException {
        return withReader(
                directory,
                segments,
                reader -> reader.nextRecord(from.value(), Optional.empty()).isPresent());
    }

    /** Returns whether the page that ends at or contains {@code end} is filled that far, possibly by part of a record. */
    static boolean isWrittenUpTo(Path directory, List<String> segments, Lsn end) throws PostgresException {
        return withReader(directory, segments, reader -> reader.isWritten(end.value() - 1));
    }

    /** Returns the checksum of the record at the position, if that record switches to the timeline. */
    static Optional<Integer> readSwitch(Path directory, String segment, Lsn at, int timeline) throws PostgresException {
        return withReader(
                directory,
                List.of(segment),
                reader -> reader.nextRecord(at.value(), Optional.empty())
                        .filter(record -> record.startsTimeline(timeline))
                        .map(record -> record.prefix().getInt(CHECKSUM_OFFSET)));
    }

    /** Returns the next transaction ID in the checkpoint record at the position, or empty if there is no such record. */
    static Optional<Long> readNextTransactionId(Path directory, List<String> segments, Lsn at)
            throws PostgresException {
        return withReader(
                directory,
                segments,
                reader -> reader.nextRecord(at.value(), Optional.empty())
                        .filter(WalRecord::isCheckpoint)
                        .map(record -> record.prefix().getLong(NEXT_XID_OFFSET)));
    }

    /**
     * Returns the positions of the checksums of all intact records between two positions of one segment. Unlike
     * recovery, this continues after a damaged record.
     */
    static List<Long> findChecksums(Path directory, String segment, long from, long to) throws PostgresException {
        return withReader(directory, List.of(segment), reader -> reader.findChecksums(from, to));
    }

    private List<Long> findChecksums(long from, long to) throws IOException {
        List<Long> checksums = new ArrayList<>();
        long position = from;
        while (position < to) {
            Optional<WalRecord> found = nextRecord(position, Optional.empty()).filter(record -> record.end() <= to);
            if (found.isPresent()) {
                long start = found.get().recordStart();
                boolean isOnNextPage = offsetInPage(start) + CHECKSUM_OFFSET >= page.capacity();
                checksums.add(start + CHECKSUM_OFFSET + (isOnNextPage ? PAGE_HEADER_SIZE : 0));
            }
            position = alignUp(found.map(WalRecord::end).orElse(position + 1));
        }
        return checksums;
    }

    /** Implements {@link SegmentScan#of}. */
    static SegmentScan scanSegment(
            Path directory, List<String> segments, Lsn from, Instant limit, Consumer<SegmentScan.Commit> commits)
            throws PostgresException {
        return withReader(directory, segments, reader -> reader.scanSegment(from, limit, commits));
    }

    private SegmentScan scanSegment(Lsn from, Instant limit, Consumer<SegmentScan.Commit> commits) throws IOException {
        long segmentEnd = (from.value() / segmentSize + 1) * segmentSize;
        long end = skipContinuation(segmentEnd - segmentSize, segmentEnd);
        Optional<SegmentScan.Commit> last = Optional.empty();
        Optional<Long> previous = Optional.empty();
        while (end < segmentEnd) {
            Optional<WalRecord> found = nextRecord(end, previous);
            if (found.isEmpty()) {
                boolean isOverwritten = requestedPage > end
                        && requestedPage == pageAddress
                        && (page.getShort(PAGE_FLAGS_OFFSET) & OVERWRITES_CONTINUATION) != 0;
                if (isOverwritten) {
                    end = requestedPage;
                    continue;
                }
                boolean isContinued = segments.stream()
                        .noneMatch(each -> WalDirectory.compareSegment(each, requestedPage, segmentSize) == 0);
                return new SegmentScan(
                        last,
                        Optional.empty(),
                        new Lsn(end),
                        isContinued ? SegmentScan.Ending.CONTINUED : SegmentScan.Ending.INVALID_RECORD);
            }
            WalRecord record = found.get();
            previous = Optional.of(record.recordStart());
            end = record.isSwitch() ? Math.max(segmentEnd, record.end()) : alignUp(record.end());
            Optional<Instant> time = record.recordStart() >= from.value() ? record.transactionTime() : Optional.empty();
            if (time.isPresent()) {
                SegmentScan.Commit commit = new SegmentScan.Commit(
                        new Lsn(record.recordStart()),
                        new Lsn(record.end()),
                        last.map(SegmentScan.Commit::time)
                                .filter(time.get()::isBefore)
                                .filter(time.get().plus(ClockSkew.TOLERANCE)::isAfter)
                                .orElse(time.get()));
                if (commit.time().isAfter(limit)) {
                    return new SegmentScan(last, Optional.of(commit), new Lsn(end), SegmentScan.Ending.COMPLETE);
                }
                commits.accept(commit);
                last = Optional.of(commit);
            }
        }
        return new SegmentScan(last, Optional.empty(), new Lsn(end), SegmentScan.Ending.COMPLETE);
    }

    /** Returns the position after the rest of a record that began in an earlier segment. */
    private long skipContinuation(long segmentStart, long segmentEnd) throws IOException {
        long address = segmentStart;
        while (address < segmentEnd
                && loadPage(address)
                && (page.getShort(PAGE_FLAGS_OFFSET) & CONTINUES_RECORD) != 0) {
            long rest = headerSize() + alignUp(Integer.toUnsignedLong(page.getInt(REMAINING_LENGTH_OFFSET)));
            if (rest < page.capacity()) {
                return address + rest;
            }
            address += page.capacity();
        }
        return address;
    }

    private boolean isWritten(long position) throws IOException {
        if (!loadPage(position)) {
            return false;
        }
        boolean continues = (page.getShort(PAGE_FLAGS_OFFSET) & CONTINUES_RECORD) != 0;
        long next =
                headerSize() + (continues ? alignUp(Integer.toUnsignedLong(page.getInt(REMAINING_LENGTH_OFFSET))) : 0);
        while (next <= offsetInPage(position)) {
            int length = page.getInt(Math.toIntExact(next));
            if (length < RECORD_HEADER_SIZE) {
                return false;
            }
            next += alignUp(length);
        }
        return true;
    }

    private interface ReadOperation<T> {
        T apply(WalReader reader) throws IOException;
    }

    private static <T> T withReader(Path directory, List<String> segments, ReadOperation<T> operation)
            throws PostgresException {
        if (segments.isEmpty()) {
            throw new PostgresException("No WAL segments found in " + directory);
        }
        ByteBuffer header = ByteBuffer.allocate(LONG_PAGE_HEADER_SIZE).order(ByteOrder.nativeOrder());
        try (FileChannel any = FileChannel.open(directory.resolve(segments.getFirst()), StandardOpenOption.READ)) {
            fill(any, header, 0);
            int pageSize = header.getInt(PAGE_SIZE_OFFSET);
            if (pageSize < MIN_PAGE_SIZE || pageSize > MAX_PAGE_SIZE) {
                throw new IOException("the header of segment " + segments.getFirst() + " is damaged");
            }
            try (WalReader reader = new WalReader(directory, segments, header.getInt(SEGMENT_SIZE_OFFSET), pageSize)) {
                return operation.apply(reader);
            }
        } catch (IOException | IllegalArgumentException | ArithmeticException e) {
            throw new PostgresException("Cannot read the WAL in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** The position, type and first bytes of a WAL record. */
    private record WalRecord(long recordStart, int resourceManager, int info, long end, ByteBuffer prefix) {

        /** Returns the time of a commit, a prepare, or the rollback of a prepared transaction (xact.h). */
        Optional<Instant> transactionTime() {
            int kind = info & XACT_OPMASK;
            if (!isCommit() && !(resourceManager == RM_XACT_ID && (kind == PREPARE || kind == ABORT_PREPARED))) {
                return Optional.empty();
            }
            int offset = RECORD_HEADER_SIZE;
            int id;
            do {
                id = prefix.get(offset) & 0xFF;
                offset += 1 + (id == DATA_SHORT ? Byte.BYTES : id == ORIGIN ? Short.BYTES : Integer.BYTES);
            } while (id != DATA_SHORT && id != DATA_LONG);
            long micros = prefix.getLong(offset + (kind == PREPARE ? PREPARED_AT_OFFSET : 0));
            return Optional.of(POSTGRES_EPOCH.plus(micros, ChronoUnit.MICROS));
        }

        boolean startsTimeline(int timeline) {
            int kind = info & 0xF0;
            return resourceManager == RM_XLOG_ID
                    && (kind == XLOG_CHECKPOINT_SHUTDOWN || kind == XLOG_END_OF_RECOVERY)
                    && prefix.getInt(TIMELINES_OFFSET) == timeline
                    && prefix.getInt(TIMELINES_OFFSET + Integer.BYTES) != timeline;
        }

        boolean isCheckpoint() {
            int kind = info & 0xF0;
            return resourceManager == RM_XLOG_ID
                    && (kind == XLOG_CHECKPOINT_SHUTDOWN || kind == XLOG_CHECKPOINT_ONLINE);
        }

        boolean isCommit() {
            return isTransaction(COMMIT) || isTransaction(COMMIT_PREPARED);
        }

        boolean isTransaction(int kind) {
            return resourceManager == RM_XACT_ID && (info & XACT_OPMASK) == kind;
        }

        /** Returns whether this is a segment switch, after which the rest of the segment is empty. */
        boolean isSwitch() {
            return resourceManager == RM_XLOG_ID && (info & 0xF0) == XLOG_SWITCH;
        }
    }

    private Extent read(long from) throws IOException {
        long end = from;
        long transactions = 0;
        long prepared = 0;
        Optional<Long> previous = Optional.empty();
        while (true) {
            Optional<WalRecord> record = nextRecord(end, previous);
            if (record.isEmpty()) {
                return new Extent(new Lsn(from), new Lsn(end), transactions);
            }
            // A client relies on a prepare as on a commit. A transaction with both records counts once.
            if (record.get().isTransaction(PREPARE)) {
                prepared++;
                transactions++;
            } else if (record.get().isTransaction(COMMIT_PREPARED) && prepared > 0) {
                prepared--;
            } else if (record.get().isCommit()) {
                transactions++;
            }
            previous = Optional.of(record.get().recordStart());
            end = alignUp(record.get().end());
            if (record.get().isSwitch()) {
                end = (end + segmentSize - 1) / segmentSize * segmentSize;
            }
        }
    }

    /** Returns the first record at or after the position, or empty if it is incomplete. */
    private Optional<WalRecord> nextRecord(long from, Optional<Long> previous) throws IOException {
        Optional<Long> start = recordStart(alignUp(from));
        return start.isPresent() ? readRecord(start.get(), previous) : Optional.empty();
    }

    /** Returns the start of the next record, skipping any page header. Empty if the page does not exist. */
    private Optional<Long> recordStart(long position) throws IOException {
        if (!loadPage(position)) {
            return Optional.empty();
        }
        if (position % page.capacity() != 0) {
            return Optional.of(position);
        }
        return (page.getShort(PAGE_FLAGS_OFFSET) & CONTINUES_RECORD) == 0
                ? Optional.of(position + headerSize())
                : Optional.empty();
    }

    /** Returns the record, or empty if no complete record starts at the position. */
    private Optional<WalRecord> readRecord(long start, Optional<Long> previous) throws IOException {
        byte[] header = new byte[RECORD_PREFIX_SIZE];
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.nativeOrder());
        CRC32C checksum = new CRC32C();
        loadPage(start);
        int length = page.getInt(offsetInPage(start));
        if (length < RECORD_HEADER_SIZE) {
            return Optional.empty();
        }
        long position = start;
        int done = 0;
        while (done < length) {
            if (position % page.capacity() == 0) {
                boolean continues = loadPage(position)
                        && (page.getShort(PAGE_FLAGS_OFFSET) & CONTINUES_RECORD) != 0
                        && page.getInt(REMAINING_LENGTH_OFFSET) == length - done;
                if (!continues) {
                    return Optional.empty();
                }
                position += headerSize();
            }
            int offset = offsetInPage(position);
            int chunkLength = Math.min(length - done, page.capacity() - offset);
            int headerBytes = Math.max(0, Math.min(chunkLength, RECORD_HEADER_SIZE - done));
            int copied = Math.min(done, RECORD_PREFIX_SIZE);
            page.get(offset, header, copied, Math.min(chunkLength, RECORD_PREFIX_SIZE - copied));
            checksum.update(bytes, offset + headerBytes, chunkLength - headerBytes);
            done += chunkLength;
            position += chunkLength;
        }
        checksum.update(header, 0, CHECKSUM_OFFSET);
        boolean valid = (int) checksum.getValue() == fields.getInt(CHECKSUM_OFFSET)
                && previous.filter(before -> before != fields.getLong(PREVIOUS_LSN_OFFSET))
                        .isEmpty();
        return valid
                ? Optional.of(new WalRecord(
                        start, header[RMGR_ID_OFFSET] & 0xFF, header[INFO_OFFSET] & 0xFF, position, fields))
                : Optional.empty();
    }

    /** Loads the page with the position. Returns false if it is missing, or a stale page of a recycled segment. */
    private boolean loadPage(long position) throws IOException {
        long address = position - position % page.capacity();
        requestedPage = address;
        if (address == pageAddress) {
            return true;
        }
        Optional<String> name = segments.stream()
                .filter(each -> WalDirectory.compareSegment(each, address, segmentSize) == 0)
                .max(Comparator.naturalOrder());
        if (name.isEmpty()) {
            if (segments.stream().anyMatch(each -> WalDirectory.compareSegment(each, address, segmentSize) > 0)) {
                throw new IOException("the segment with LSN " + new Lsn(position) + " has been removed");
            }
            return false;
        }
        FileChannel channel = openChannel;
        if (channel == null || !openName.equals(name.get())) {
            close();
            channel = FileChannel.open(directory.resolve(name.get()), StandardOpenOption.READ);
            openChannel = channel;
            openName = name.get();
        }
        pageAddress = -1;
        fill(channel, page, address % segmentSize);
        if (page.getLong(PAGE_ADDRESS_OFFSET) != address) {
            return false;
        }
        pageAddress = address;
        return true;
    }

    private int headerSize() {
        return (page.getShort(PAGE_FLAGS_OFFSET) & LONG_HEADER) != 0 ? LONG_PAGE_HEADER_SIZE : PAGE_HEADER_SIZE;
    }

    private int offsetInPage(long position) {
        return Math.toIntExact(position % page.capacity());
    }

    private static long alignUp(long position) {
        return (position + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    static void fill(FileChannel channel, ByteBuffer into, long position) throws IOException {
        into.clear();
        while (into.hasRemaining()) {
            if (channel.read(into, position + into.position()) < 0) {
                throw new IOException("a WAL segment is truncated");
            }
        }
    }

    @Override
    public void close() throws IOException {
        FileChannel channel = openChannel;
        openChannel = null;
        openName = "";
        if (channel != null) {
            channel.close();
        }
    }
}
