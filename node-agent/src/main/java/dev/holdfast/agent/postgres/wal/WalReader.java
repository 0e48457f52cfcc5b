package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.DivergedWal.Extent;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

    private static final int RM_XACT_ID = 1;

    private static final int XACT_OPMASK = 0x70;

    private static final int COMMIT = 0x00;

    private static final int COMMIT_PREPARED = 0x30;

    private static final int ALIGNMENT = 8;

    private static final int PAGE_HEADER_SIZE = 24;

    private static final int LONG_PAGE_HEADER_SIZE = 40;

    private static final int PAGE_FLAGS_OFFSET = 2;

    private static final int PAGE_ADDRESS_OFFSET = 8;

    private static final int REMAINING_LENGTH_OFFSET = 16;

    private static final int SEGMENT_SIZE_OFFSET = 32;

    private static final int PAGE_SIZE_OFFSET = 36;

    private static final int CONTINUES_RECORD = 0x1;

    private static final int LONG_HEADER = 0x2;

    private final Path directory;
    private final List<String> segments;
    private final int segmentSize;
    private final byte[] bytes;

    /** A view of {@link #bytes}. */
    private final ByteBuffer page;

    private @Nullable FileChannel openChannel;
    private String openName = "";
    private long pageAddress = -1;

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
            try (WalReader reader = new WalReader(
                    directory, segments, header.getInt(SEGMENT_SIZE_OFFSET), header.getInt(PAGE_SIZE_OFFSET))) {
                return operation.apply(reader);
            }
        } catch (IOException | IllegalArgumentException | ArithmeticException e) {
            throw new PostgresException("Cannot read the WAL in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** The position and type of a WAL record. */
    private record WalRecord(long recordStart, int resourceManager, int info, long end) {

        boolean isCommit() {
            int kind = info & XACT_OPMASK;
            return resourceManager == RM_XACT_ID && (kind == COMMIT || kind == COMMIT_PREPARED);
        }

        /** Returns whether this is a segment switch, after which the rest of the segment is empty. */
        boolean isSwitch() {
            return resourceManager == RM_XLOG_ID && (info & 0xF0) == XLOG_SWITCH;
        }
    }

    private Extent read(long from) throws IOException {
        long end = from;
        long transactions = 0;
        Optional<Long> previous = Optional.empty();
        while (true) {
            Optional<WalRecord> record = nextRecord(end, previous);
            if (record.isEmpty()) {
                return new Extent(new Lsn(from), new Lsn(end), transactions);
            }
            transactions += record.get().isCommit() ? 1 : 0;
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
        byte[] header = new byte[RECORD_HEADER_SIZE];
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
            page.get(offset, header, Math.min(done, RECORD_HEADER_SIZE), headerBytes);
            checksum.update(bytes, offset + headerBytes, chunkLength - headerBytes);
            done += chunkLength;
            position += chunkLength;
        }
        checksum.update(header, 0, CHECKSUM_OFFSET);
        boolean valid = (int) checksum.getValue() == fields.getInt(CHECKSUM_OFFSET)
                && previous.filter(before -> before != fields.getLong(PREVIOUS_LSN_OFFSET))
                        .isEmpty();
        return valid
                ? Optional.of(new WalRecord(start, header[RMGR_ID_OFFSET] & 0xFF, header[INFO_OFFSET] & 0xFF, position))
                : Optional.empty();
    }

    /** Loads the page with the position. Returns false if it is missing, or a stale page of a recycled segment. */
    private boolean loadPage(long position) throws IOException {
        long address = position - position % page.capacity();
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
