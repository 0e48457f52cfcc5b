package dev.holdfast.quickstart.data;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes files atomically, with owner-only permissions from the moment of creation. */
public final class OwnerOnlyFile {

    private OwnerOnlyFile() {}

    /**
     * Replaces the file's content atomically: a reader sees the old text or the new one.
     *
     * @throws IOException if the temporary file cannot be written, flushed or renamed; the file is unchanged
     */
    public static void write(Path file, String content) throws IOException {
        Path tempFile = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(tempFile);
        try (FileChannel channel = FileChannel.open(
                tempFile,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            Channels.newOutputStream(channel).write(content.getBytes(StandardCharsets.UTF_8));
            channel.force(true); // Otherwise a power failure could leave an empty file after the rename.
        }
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
