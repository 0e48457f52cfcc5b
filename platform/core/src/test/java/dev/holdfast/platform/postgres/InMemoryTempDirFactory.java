package dev.holdfast.platform.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates the directories of PostgreSQL test servers in memory if there is enough space. A server has about a thousand
 * files, and creating, syncing and deleting them on disk takes longer than most tests.
 */
public final class InMemoryTempDirFactory implements TempDirFactory {

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /** The largest tests run three servers with several WAL segments each. */
    private static final long MIN_FREE_BYTES = 4L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext annotated, ExtensionContext context) throws IOException {
        return create("holdfast-");
    }

    /** Creates a directory that the caller must delete. */
    public static Path create(String prefix) throws IOException {
        boolean hasSpace = Files.isWritable(SHARED_MEMORY)
                && Files.getFileStore(SHARED_MEMORY).getUsableSpace() >= MIN_FREE_BYTES;
        return hasSpace ? Files.createTempDirectory(SHARED_MEMORY, prefix) : Files.createTempDirectory(prefix);
    }
}
