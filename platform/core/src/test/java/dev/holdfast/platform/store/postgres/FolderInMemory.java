package dev.holdfast.platform.store.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Makes folders for PostgreSQL servers of tests in memory where that has room for them. A server has a thousand files, and to make,
 * sync and delete them takes a disk longer than most tests take for all the rest.
 */
public final class FolderInMemory implements TempDirFactory {

    private static final Path MEMORY = Path.of("/dev/shm");

    /** In bytes. The largest tests have three servers with some files of log. */
    private static final long ROOM = 4L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext annotated, ExtensionContext context) throws IOException {
        return create("holdfast-");
    }

    /** Makes one for whoever deletes it himself. */
    public static Path create(String prefix) throws IOException {
        boolean hasRoom = Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() >= ROOM;
        return hasRoom ? Files.createTempDirectory(MEMORY, prefix) : Files.createTempDirectory(prefix);
    }
}
