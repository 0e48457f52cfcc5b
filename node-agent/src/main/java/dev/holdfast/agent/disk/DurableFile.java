package dev.holdfast.agent.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** File operations that survive a power failure once they have returned. */
public final class DurableFile {

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final String OWNER = "unix:uid";

    private static final String GROUP = "unix:gid";

    private static final Integer ROOT = 0;

    private DurableFile() {}

    /**
     * Returns the content of a UTF-8 file, or empty if the file does not exist.
     *
     * @throws IOException if the file exists but cannot be read
     */
    public static Optional<String> readIfExists(Path file) throws IOException {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /**
     * Replaces the content atomically. The file gets the owner of its directory.
     *
     * @throws IOException if the temporary file cannot be written, given its owner or renamed, or the directory cannot
     *     be flushed. The file has either its old or its new content
     */
    public static void write(Path file, String content) throws IOException {
        writeOwnedBy(parentOf(file), file, content);
    }

    /**
     * Replaces the content atomically. The file gets the owner of the reference path.
     *
     * @throws IOException if the temporary file cannot be written, given its owner or renamed, or the directory cannot
     *     be flushed. The file has either its old or its new content
     */
    public static void writeOwnedBy(Path ownerReference, Path file, String content) throws IOException {
        Path tempFile = writeTempFile(file, content.getBytes(StandardCharsets.UTF_8));
        copyOwner(ownerReference, tempFile);
        rename(tempFile, file);
    }

    /**
     * Replaces the content of an existing file atomically, and preserves its owner and permissions.
     *
     * @throws IOException if the file does not exist, or its replacement cannot be written, renamed or flushed. The
     *     file has either its old or its new content
     */
    public static void replaceContent(Path file, byte[] content) throws IOException {
        Path tempFile = writeTempFile(file, content);
        Files.setPosixFilePermissions(tempFile, Files.getPosixFilePermissions(file));
        copyOwner(file, tempFile);
        rename(tempFile, file);
    }

    private static Path writeTempFile(Path file, byte[] content) throws IOException {
        Path tempFile = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(tempFile);
        try (FileChannel channel = FileChannel.open(
                tempFile, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        return tempFile;
    }

    /**
     * Deletes the file if it exists.
     *
     * @throws IOException if it cannot be deleted, or its directory cannot be flushed afterward
     */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(parentOf(file));
        }
    }

    /**
     * Renames a file or directory within one file system. An existing target file is replaced.
     *
     * @throws IOException if the source is missing, the paths are on different file systems or the rename is refused,
     *     or if the target's directory cannot be flushed after the rename
     */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(parentOf(to));
    }

    /**
     * Flushes a temporary file to disk, and then renames it within the same file system.
     *
     * @throws IOException if the temporary file cannot be flushed, or {@link #rename} fails; the target is never
     *     partial
     */
    public static void moveIntoPlace(Path tempFile, Path file) throws IOException {
        sync(tempFile);
        rename(tempFile, file);
    }

    /**
     * Creates the directory if it does not exist. Its parent must exist.
     *
     * @throws IOException if the path is another kind of file, or the parent cannot be written or flushed
     */
    public static void createDirectory(Path path) throws IOException {
        Files.createDirectories(path);
        sync(parentOf(path));
    }

    /**
     * Gives a file that root has written the owner of the reference path, so that the server can use it. Other users
     * cannot change ownership.
     *
     * @throws IOException if the owner of either path cannot be read, or the file system refuses the change
     */
    public static void copyOwner(Path reference, Path file) throws IOException {
        if (Files.getAttribute(file, OWNER).equals(ROOT)) {
            Files.setAttribute(file, OWNER, Files.getAttribute(reference, OWNER));
            Files.setAttribute(file, GROUP, Files.getAttribute(reference, GROUP));
        }
    }

    /** Makes a file's content or a directory's entries durable. */
    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Path parentOf(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IllegalArgumentException(file + " has no parent directory");
        }
        return directory;
    }
}
