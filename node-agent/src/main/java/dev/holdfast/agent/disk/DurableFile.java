package dev.holdfast.agent.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** File operations that survive a power failure once they have returned. */
public final class DurableFile {

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final String OWNER = "unix:uid";

    private static final String GROUP = "unix:gid";

    private static final Integer ROOT = 0;

    private DurableFile() {}

    /** Replaces the content atomically. The file gets the owner of its directory. */
    public static void write(Path file, String content) throws IOException {
        writeOwnedBy(parentOf(file), file, content);
    }

    /** Replaces the content atomically. The file gets the owner of the reference path. */
    public static void writeOwnedBy(Path ownerReference, Path file, String content) throws IOException {
        Path tempFile = writeTempFile(file, content.getBytes(StandardCharsets.UTF_8));
        copyOwner(ownerReference, tempFile);
        rename(tempFile, file);
    }

    /** Replaces the content of an existing file atomically, and preserves its owner and permissions. */
    public static void replaceContent(Path file, String content) throws IOException {
        replaceContent(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #replaceContent(Path, String)}, for a file whose encoding is unknown. */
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

    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(parentOf(file));
        }
    }

    /** Renames a file or directory within one file system. An existing target file is replaced. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(parentOf(to));
    }

    /** Flushes a temporary file to disk, and then renames it within the same file system. */
    public static void moveIntoPlace(Path tempFile, Path file) throws IOException {
        sync(tempFile);
        rename(tempFile, file);
    }

    /** Creates the directory if it does not exist. Its parent must exist. */
    public static void createDirectory(Path path) throws IOException {
        Files.createDirectories(path);
        sync(parentOf(path));
    }

    /**
     * Gives a file that root has written the owner of the reference path, so that the server can use it. Other users
     * cannot change ownership.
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
