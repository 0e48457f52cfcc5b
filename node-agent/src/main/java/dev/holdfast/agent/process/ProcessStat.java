package dev.holdfast.agent.process;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Fields of {@code /proc/PID/stat}.
 *
 * @param state the state letter
 * @param group the process group ID, which is the PID of the group's leader
 * @param started the start time in ticks since boot, which distinguishes processes with the same PID
 */
public record ProcessStat(char state, long group, long started) {

    private static final char ZOMBIE = 'Z';

    /** Zero-based indexes of the fields after the program name. */
    private static final int STATE_FIELD = 0;

    private static final int GROUP_FIELD = 2;

    private static final int START_TIME_FIELD = 19;

    /**
     * Returns empty if the process does not exist, or is hidden because it belongs to another user. Other errors, such
     * as too many open files, are never mistaken for an exit.
     *
     * @throws UncheckedIOException if the file exists but cannot be read
     */
    public static Optional<ProcessStat> of(long pid) {
        Path file = Path.of("/proc", Long.toString(pid), "stat");
        // A channel would fail in an interrupted thread.
        try (InputStream content = new FileInputStream(file.toFile())) {
            String text = new String(content.readAllBytes(), StandardCharsets.ISO_8859_1);
            String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
            return Optional.of(new ProcessStat(
                    fields[STATE_FIELD].charAt(0),
                    Long.parseLong(fields[GROUP_FIELD]),
                    Long.parseLong(fields[START_TIME_FIELD])));
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw new UncheckedIOException("Cannot read the status of process " + pid, e);
            }
            return Optional.empty();
        }
    }

    /** Returns false for a zombie, which has exited but has not been reaped. */
    public boolean isAlive() {
        return state != ZOMBIE;
    }
}
