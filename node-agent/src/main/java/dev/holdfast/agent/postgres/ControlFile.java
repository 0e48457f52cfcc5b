package dev.holdfast.agent.postgres;

import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The contents of {@code pg_control} of a stopped server. The file is parsed directly, because {@code pg_controldata}
 * is not always installed. The offsets of these fields have not changed since PostgreSQL 12.
 *
 * @param systemIdentifier an unsigned number, as text
 * @param checkpoint the start of the last checkpoint record
 */
public record ControlFile(String systemIdentifier, State state, Lsn checkpoint, long timeline) {

    private static final int STATE_OFFSET = 16;

    private static final int CHECKPOINT_OFFSET = 32;

    private static final int REDO_OFFSET = 40;

    private static final int TIMELINE_OFFSET = 48;

    private static final int NEXT_XID_OFFSET = 64;

    private static final int LENGTH = 52;

    private static final Map<String, Integer> LIMIT_OFFSETS =
            Map.of("max_connections", 180, "max_prepared_transactions", 192, "max_locks_per_transaction", 196);

    /** A constant that follows the limits, and so shows that they are where they are expected. */
    private static final double FLOAT_FORMAT = 1234567.0;

    private static final int FLOAT_FORMAT_OFFSET = 208;

    /** The database state, in the order of PostgreSQL's numeric values. */
    public enum State {
        STARTING,
        SHUT_DOWN,
        SHUT_DOWN_IN_RECOVERY,
        SHUTTING_DOWN,
        IN_CRASH_RECOVERY,
        IN_ARCHIVE_RECOVERY,
        IN_PRODUCTION;

        /** Returns whether the shutdown checkpoint is written, after which a stopping server changes nothing. */
        public boolean isShutDown() {
            return this == SHUT_DOWN || this == SHUT_DOWN_IN_RECOVERY;
        }

        /** Returns whether the server was a standby, or was becoming one, when it stopped. */
        public boolean wasStandby() {
            return this == SHUT_DOWN_IN_RECOVERY || this == IN_ARCHIVE_RECOVERY;
        }
    }

    /**
     * Reads the control file of the data directory. Its checksum is not verified.
     *
     * @throws PostgresException if the file is missing, unreadable or truncated, or has an unknown state
     */
    public static ControlFile read(Path dataDirectory) throws PostgresException {
        Path file = dataDirectory.resolve("global").resolve("pg_control");
        try {
            return parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * The checkpoint from which a server without a backup label recovers.
     *
     * @param redo the LSN from which WAL is replayed
     * @param nextTransactionId the 64-bit ID of the first transaction that began after the checkpoint
     */
    public record Checkpoint(Lsn redo, long nextTransactionId) {}

    /**
     * Reads the last checkpoint or restartpoint from the control file of the data directory.
     *
     * @throws PostgresException if the file is missing, unreadable or truncated
     */
    public static Checkpoint readCheckpoint(Path dataDirectory) throws PostgresException {
        Path file = dataDirectory.resolve("global").resolve("pg_control");
        try {
            ByteBuffer fields = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
            return new Checkpoint(new Lsn(fields.getLong(REDO_OFFSET)), fields.getLong(NEXT_XID_OFFSET));
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the limits on connections, prepared transactions and locks of the server that wrote the WAL, as far as it
     * has been replayed. The keys are parameter names.
     *
     * @throws IOException if {@code global/pg_control} is missing or unreadable, or has an unknown layout
     */
    public static Map<String, String> readLimits(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve("global").resolve("pg_control");
        ByteBuffer fields = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
        if (fields.limit() < FLOAT_FORMAT_OFFSET + Double.BYTES
                || fields.getDouble(FLOAT_FORMAT_OFFSET) != FLOAT_FORMAT) {
            throw new IOException(file + " is damaged, or has an unknown layout");
        }
        return LIMIT_OFFSETS.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, limit -> Integer.toString(fields.getInt(limit.getValue()))));
    }

    /**
     * Returns the content of a control file with another system identifier and a matching checksum.
     *
     * @throws PostgresException if the content has no valid checksum
     */
    public static byte[] withSystemIdentifier(byte[] content, String identifier) throws PostgresException {
        ByteBuffer fields = ByteBuffer.wrap(content.clone()).order(ByteOrder.nativeOrder());
        // The checksum follows the last field, whose offset depends on the version.
        for (int length = LENGTH; length + Integer.BYTES <= content.length; length += Integer.BYTES) {
            if (fields.getInt(length) == checksum(content, length)) {
                fields.putLong(0, Long.parseUnsignedLong(identifier));
                return fields.putInt(length, checksum(fields.array(), length)).array();
            }
        }
        throw new PostgresException("pg_control has no valid checksum");
    }

    private static int checksum(byte[] content, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(content, 0, length);
        return (int) checksum.getValue();
    }

    static ControlFile parse(byte[] content) throws PostgresException {
        if (content.length < LENGTH) {
            throw new PostgresException("pg_control is truncated");
        }
        ByteBuffer fields = ByteBuffer.wrap(content).order(ByteOrder.nativeOrder());
        int state = fields.getInt(STATE_OFFSET);
        if (state < 0 || state >= State.values().length) {
            throw new PostgresException("pg_control has an unknown state: " + state);
        }
        return new ControlFile(
                Long.toUnsignedString(fields.getLong(0)),
                State.values()[state],
                new Lsn(fields.getLong(CHECKPOINT_OFFSET)),
                Integer.toUnsignedLong(fields.getInt(TIMELINE_OFFSET)));
    }
}
