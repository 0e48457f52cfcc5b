package dev.holdfast.agent.postgres;

import dev.holdfast.model.replication.DivergedTail.Extent;
import dev.holdfast.model.replication.Lsn;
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
 * Reads the log of a stopped server record by record, as its own recovery would, up to the last one that is whole: each tells its
 * length, where the one before began, and a checksum. The format of records and pages has been the same from version 9.5 on.
 */
final class LogTail implements AutoCloseable {

    private static final int RECORD_HEADER = 24;

    /** Up to here the header of a record is under its checksum, which follows. */
    private static final int CHECKSUM_AT = 20;

    private static final int PREVIOUS_AT = 8;

    private static final int INFO_AT = 16;

    private static final int MANAGER_AT = 17;

    private static final int LOG_MANAGER = 0;

    private static final int SWITCH = 0x40;

    private static final int TRANSACTION_MANAGER = 1;

    private static final int TRANSACTION_KINDS = 0x70;

    private static final int COMMIT = 0x00;

    private static final int COMMIT_PREPARED = 0x30;

    private static final int ALIGNMENT = 8;

    private static final int PAGE_HEADER = 24;

    private static final int FIRST_PAGE_HEADER = 40;

    private static final int PAGE_FLAGS_AT = 2;

    private static final int PAGE_ADDRESS_AT = 8;

    private static final int PAGE_LEFT_AT = 16;

    private static final int SEGMENT_SIZE_AT = 32;

    private static final int PAGE_SIZE_AT = 36;

    private static final int CONTINUES_RECORD = 0x1;

    private static final int LONG_HEADER = 0x2;

    private final Path folder;
    private final List<String> segments;
    private final int segmentSize;
    private final byte[] bytes;

    /** The same. */
    private final ByteBuffer page;

    private @Nullable FileChannel open;
    private String openName = "";
    private long pageAt = -1;

    private LogTail(Path folder, List<String> segments, int segmentSize, int pageSize) {
        this.folder = folder;
        this.segments = List.copyOf(segments);
        this.segmentSize = segmentSize;
        this.bytes = new byte[pageSize];
        this.page = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    /**
     * Reads on from where a record begins, or would. The extent ends where it begins when there is none. Fails when the log is
     * no longer there, and only what follows is.
     *
     * @param segments the names of the files in {@code folder}, the oldest first; of several timelines' the newest counts
     */
    static Extent read(Path folder, List<String> segments, Lsn from) throws PostgresException {
        return reading(folder, segments, tail -> tail.read(from.value()));
    }

    /** Whether a whole record begins there, as {@link #read} would find. */
    static boolean goesOn(Path folder, List<String> segments, Lsn from) throws PostgresException {
        return reading(
                folder,
                segments,
                tail -> tail.next(from.value(), Optional.empty()).isPresent());
    }

    /** Returns whether the page that ends at or contains {@code end} is filled that far, possibly by part of a record. */
    static boolean isWrittenUpTo(Path folder, List<String> segments, Lsn end) throws PostgresException {
        return reading(folder, segments, tail -> tail.isWritten(end.value() - 1));
    }

    private boolean isWritten(long at) throws IOException {
        if (!load(at)) {
            return false;
        }
        boolean continues = (page.getShort(PAGE_FLAGS_AT) & CONTINUES_RECORD) != 0;
        long next = headerSize() + (continues ? aligned(Integer.toUnsignedLong(page.getInt(PAGE_LEFT_AT))) : 0);
        while (next <= offset(at)) {
            int length = page.getInt(Math.toIntExact(next));
            if (length < RECORD_HEADER) {
                return false;
            }
            next += aligned(length);
        }
        return true;
    }

    private interface Reading<T> {
        T of(LogTail tail) throws IOException;
    }

    private static <T> T reading(Path folder, List<String> segments, Reading<T> result) throws PostgresException {
        if (segments.isEmpty()) {
            throw new PostgresException("there is no log in " + folder);
        }
        ByteBuffer header = buffer(FIRST_PAGE_HEADER);
        try (FileChannel any = FileChannel.open(folder.resolve(segments.getFirst()), StandardOpenOption.READ)) {
            fill(any, header, 0);
            try (LogTail tail =
                    new LogTail(folder, segments, header.getInt(SEGMENT_SIZE_AT), header.getInt(PAGE_SIZE_AT))) {
                return result.of(tail);
            }
        } catch (IOException | IllegalArgumentException | ArithmeticException e) {
            throw new PostgresException("the log in " + folder + " can't be read: " + e.getMessage(), e);
        }
    }

    /** A record. */
    private record Entry(long start, int manager, int info, long end) {

        boolean isCommit() {
            int kind = info & TRANSACTION_KINDS;
            return manager == TRANSACTION_MANAGER && (kind == COMMIT || kind == COMMIT_PREPARED);
        }

        /** The rest of the segment is empty. */
        boolean isSwitch() {
            return manager == LOG_MANAGER && (info & 0xF0) == SWITCH;
        }
    }

    private Extent read(long from) throws IOException {
        long end = from;
        long transactions = 0;
        Optional<Long> previous = Optional.empty();
        while (true) {
            Optional<Entry> record = next(end, previous);
            if (record.isEmpty()) {
                return new Extent(new Lsn(from), new Lsn(end), transactions);
            }
            transactions += record.get().isCommit() ? 1 : 0;
            previous = Optional.of(record.get().start());
            end = aligned(record.get().end());
            if (record.get().isSwitch()) {
                end = (end + segmentSize - 1) / segmentSize * segmentSize;
            }
        }
    }

    /** The first record from there on; empty when it isn't whole. */
    private Optional<Entry> next(long from, Optional<Long> previous) throws IOException {
        Optional<Long> start = start(aligned(from));
        return start.isPresent() ? record(start.get(), previous) : Optional.empty();
    }

    /** Where the next record begins: behind the header, at the beginning of a page. Empty when the page isn't there. */
    private Optional<Long> start(long at) throws IOException {
        if (!load(at)) {
            return Optional.empty();
        }
        if (at % page.capacity() != 0) {
            return Optional.of(at);
        }
        return (page.getShort(PAGE_FLAGS_AT) & CONTINUES_RECORD) == 0
                ? Optional.of(at + headerSize())
                : Optional.empty();
    }

    /** Empty when no whole record begins there. */
    private Optional<Entry> record(long start, Optional<Long> previous) throws IOException {
        byte[] header = new byte[RECORD_HEADER];
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.nativeOrder());
        CRC32C checksum = new CRC32C();
        load(start);
        int length = page.getInt(offset(start));
        if (length < RECORD_HEADER) {
            return Optional.empty();
        }
        long at = start;
        int done = 0;
        while (done < length) {
            if (at % page.capacity() == 0) {
                boolean continues = load(at)
                        && (page.getShort(PAGE_FLAGS_AT) & CONTINUES_RECORD) != 0
                        && page.getInt(PAGE_LEFT_AT) == length - done;
                if (!continues) {
                    return Optional.empty();
                }
                at += headerSize();
            }
            int offset = offset(at);
            int here = Math.min(length - done, page.capacity() - offset);
            int ofHeader = Math.max(0, Math.min(here, RECORD_HEADER - done));
            page.get(offset, header, Math.min(done, RECORD_HEADER), ofHeader);
            checksum.update(bytes, offset + ofHeader, here - ofHeader);
            done += here;
            at += here;
        }
        checksum.update(header, 0, CHECKSUM_AT);
        boolean whole = (int) checksum.getValue() == fields.getInt(CHECKSUM_AT)
                && previous.filter(before -> before != fields.getLong(PREVIOUS_AT))
                        .isEmpty();
        return whole
                ? Optional.of(new Entry(start, header[MANAGER_AT] & 0xFF, header[INFO_AT] & 0xFF, at))
                : Optional.empty();
    }

    /** Reads the page that holds the position; false when there is none, or it is an older one in a file that is used again. */
    private boolean load(long at) throws IOException {
        long address = at - at % page.capacity();
        if (address == pageAt) {
            return true;
        }
        Optional<String> name = segments.stream()
                .filter(each -> LogDirectory.compare(each, address, segmentSize) == 0)
                .max(Comparator.naturalOrder());
        if (name.isEmpty()) {
            if (segments.stream().anyMatch(each -> LogDirectory.compare(each, address, segmentSize) > 0)) {
                throw new IOException("what was at " + new Lsn(at) + " has been removed");
            }
            return false;
        }
        FileChannel channel = open;
        if (channel == null || !openName.equals(name.get())) {
            close();
            channel = FileChannel.open(folder.resolve(name.get()), StandardOpenOption.READ);
            open = channel;
            openName = name.get();
        }
        pageAt = -1;
        fill(channel, page, address % segmentSize);
        if (page.getLong(PAGE_ADDRESS_AT) != address) {
            return false;
        }
        pageAt = address;
        return true;
    }

    private int headerSize() {
        return (page.getShort(PAGE_FLAGS_AT) & LONG_HEADER) != 0 ? FIRST_PAGE_HEADER : PAGE_HEADER;
    }

    private int offset(long at) {
        return Math.toIntExact(at % page.capacity());
    }

    private static long aligned(long at) {
        return (at + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.wrap(new byte[size]).order(ByteOrder.nativeOrder());
    }

    private static void fill(FileChannel channel, ByteBuffer into, long at) throws IOException {
        into.clear();
        while (into.hasRemaining()) {
            if (channel.read(into, at + into.position()) < 0) {
                throw new IOException("a segment is cut short");
            }
        }
    }

    @Override
    public void close() throws IOException {
        FileChannel channel = open;
        open = null;
        openName = "";
        if (channel != null) {
            channel.close();
        }
    }
}
