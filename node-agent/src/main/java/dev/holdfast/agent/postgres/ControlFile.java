package dev.holdfast.agent.postgres;

import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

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

    private static final int TIMELINE_OFFSET = 48;

    private static final int LENGTH = 52;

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

    public static ControlFile read(Path dataDirectory) throws PostgresException {
        Path file = dataDirectory.resolve("global").resolve("pg_control");
        try {
            return parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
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
