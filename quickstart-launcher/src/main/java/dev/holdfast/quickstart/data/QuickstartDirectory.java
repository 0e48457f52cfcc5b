package dev.holdfast.quickstart.data;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/** The data directory of one quickstart. Created with owner-only permissions, and locked while this is open. */
public final class QuickstartDirectory implements AutoCloseable {

    private final Path root;
    private final FileChannel channel;

    private QuickstartDirectory(Path root, FileChannel channel) {
        this.root = root;
        this.channel = channel;
    }

    /**
     * Creates the directory if necessary, and locks it.
     *
     * @throws InUseException if another quickstart is using it
     * @throws IOException if the directory cannot be created, or its lock file cannot be written
     */
    public static QuickstartDirectory open(Path path) throws IOException {
        Path root = path.toAbsolutePath().normalize();
        createOwnerOnly(root);
        createOwnerOnly(root.resolve("logs"));
        Path lockFile = root.resolve("lock");
        FileChannel channel = FileChannel.open(
                lockFile, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (!tryLock(channel)) {
            channel.close();
            throw new InUseException(root, Files.readString(lockFile).strip());
        }
        channel.truncate(0);
        channel.write(
                ByteBuffer.wrap(Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)));
        return new QuickstartDirectory(root, channel);
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            @Nullable FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false; // This process already holds the lock.
        }
    }

    /**
     * Records the topology on first use and rejects any other later, because the stored nodes would not match.
     *
     * @param command the command that starts the topology
     * @throws IOException if the directory belongs to another topology
     */
    public void requireTopology(String command) throws IOException {
        Path file = file("topology");
        if (Files.notExists(file)) {
            OwnerOnlyFile.write(file, command);
        }
        String existing = Files.readString(file);
        if (!existing.equals(command)) {
            throw new IOException(root + " holds the data of \"" + existing + "\", not of \"" + command
                    + "\"; delete it or choose another --data-dir");
        }
    }

    public Path root() {
        return root;
    }

    public Path file(String name) {
        return root.resolve(name);
    }

    public Path logFile(String process) {
        return root.resolve("logs").resolve(process + ".log");
    }

    /**
     * Returns a subdirectory, and creates it with owner-only permissions if necessary.
     *
     * @throws IOException if it cannot be created, or another kind of file has its name
     */
    public Path subdirectory(String name) throws IOException {
        Path directory = root.resolve(name);
        createOwnerOnly(directory);
        return directory;
    }

    /** An existing directory keeps its permissions. */
    private static void createOwnerOnly(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /**
     * Releases the lock.
     *
     * @throws IOException if the lock file cannot be closed
     */
    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Thrown when another quickstart is using the same directory. */
    public static final class InUseException extends IOException {

        private static final long serialVersionUID = 1L;

        InUseException(Path root, String holder) {
            super("another quickstart" + (holder.isEmpty() ? "" : " (process " + holder + ")") + " is using " + root
                    + ". Stop it, or start a second one: ./quickstart --data-dir OTHER --port-offset 1000");
        }
    }
}
