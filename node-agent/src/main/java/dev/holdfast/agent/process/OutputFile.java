package dev.holdfast.agent.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file that receives a process's output. The process outlives the agent and keeps the file open, so rotation copies
 * and truncates the file. The process writes in append mode, and so continues at the start.
 */
public final class OutputFile {

    /** In bytes. Enough for days of messages. */
    public static final long MAX_SIZE = 16L << 20;

    /** In bytes. Enough for more lines than a caller requests at once. */
    private static final int TAIL_SIZE = 256 << 10;

    private final Path file;

    public OutputFile(Path file) {
        this.file = file;
    }

    /** Returns the file that holds the end of the output from before the last rotation. */
    public Path rotatedFile() {
        return file.resolveSibling(file.getFileName() + ".1");
    }

    /**
     * Truncates the file if it is too large. If the disk is full, the old content is discarded to free the space.
     *
     * @throws IOException if the file cannot be opened or truncated, or its end cannot be saved. If only copying fails,
     *     the file is truncated nevertheless
     */
    public void rotate() throws IOException {
        if (!Files.exists(file) || Files.size(file) <= MAX_SIZE) {
            return;
        }
        Files.deleteIfExists(rotatedFile());
        try (FileChannel output = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            try {
                copyToRotatedFile(output);
            } finally {
                output.truncate(0);
            }
        }
    }

    private void copyToRotatedFile(FileChannel output) throws IOException {
        try (FileChannel target = FileChannel.open(
                rotatedFile(),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file)))) {
            long end = output.size();
            long at = Math.max(0, end - MAX_SIZE);
            long copied = 1;
            while (copied > 0 && at < end) { // Zero if the process itself truncated the file.
                copied = output.transferTo(at, end - at, target);
                at += copied;
            }
        }
    }

    /**
     * Returns the last lines, oldest first, including lines from before the last rotation.
     *
     * @throws IOException if the file is missing or unreadable, or the rotated file is needed and unreadable
     */
    public List<String> lastLines(int maxLines) throws IOException {
        List<String> lines = readTail(file, TAIL_SIZE);
        if (lines.size() < maxLines && Files.exists(rotatedFile())) {
            lines = Stream.concat(readTail(rotatedFile(), TAIL_SIZE).stream(), lines.stream())
                    .toList();
        }
        return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
    }

    /**
     * Returns the lines in the last bytes of a file, oldest first. The first line can lack its beginning.
     *
     * @throws IOException if the file is missing, unreadable or a symbolic link
     */
    public static List<String> readTail(Path file, long maxBytes) throws IOException {
        try (FileChannel output = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            long size = output.size();
            ByteBuffer end = ByteBuffer.allocate((int) Math.min(maxBytes, size));
            output.position(size - end.capacity());
            while (end.hasRemaining() && output.read(end) >= 0) {}
            return new String(end.array(), 0, end.position(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
