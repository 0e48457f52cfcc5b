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

/** Changes to files that a power cut can't undo once they are reported as done. */
public final class DurableFile {

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final String OWNER = "unix:uid";

    private static final String GROUP = "unix:gid";

    private static final Integer ROOT = 0;

    private DurableFile() {}

    /** Replaces the content whole: a reader sees the old text or the new one. The file belongs to its folder's owner. */
    public static void write(Path file, String content) throws IOException {
        writeFor(folder(file), file, content);
    }

    /** The same for whoever owns another file or folder. */
    public static void writeFor(Path owned, Path file, String content) throws IOException {
        Path draft = draft(file, content.getBytes(StandardCharsets.UTF_8));
        giveToOwnerOf(owned, draft);
        rename(draft, file);
    }

    /** The same for a file of somebody else's, which keeps its owner and its rights. */
    public static void edit(Path file, String content) throws IOException {
        edit(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #edit(Path, String)}, for a file whose encoding is unknown. */
    public static void edit(Path file, byte[] content) throws IOException {
        Path draft = draft(file, content);
        Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
        giveToOwnerOf(file, draft);
        rename(draft, file);
    }

    private static Path draft(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        try (FileChannel channel =
                FileChannel.open(draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        return draft;
    }

    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncFolder(folder(file));
        }
    }

    /** Gives a file or folder another name in the same file system. A file takes the place of one that has it. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncFolder(folder(to));
    }

    /** Gives a file that was written elsewhere in the same file system its name, once all of it is on disk. */
    public static void publish(Path draft, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.READ)) {
            channel.force(true);
        }
        rename(draft, file);
    }

    /** Makes the folder, if there is none, in one that exists. */
    public static void createFolder(Path path) throws IOException {
        Files.createDirectories(path);
        syncFolder(folder(path));
    }

    /** What root writes for the server has to be the server's, as the model is. Others can give nothing away. */
    public static void giveToOwnerOf(Path model, Path file) throws IOException {
        if (Files.getAttribute(file, OWNER).equals(ROOT)) {
            Files.setAttribute(file, OWNER, Files.getAttribute(model, OWNER));
            Files.setAttribute(file, GROUP, Files.getAttribute(model, GROUP));
        }
    }

    /** Makes names that were given in the folder durable. */
    private static void syncFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Path folder(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IllegalArgumentException(file + " is not in a folder");
        }
        return folder;
    }
}
