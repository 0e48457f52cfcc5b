package dev.holdfast.agent.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Operations on directory trees. */
public final class FileTree {

    private FileTree() {}

    /**
     * Deletes the directory recursively, if it exists. Symbolic links are deleted, not followed.
     *
     * @throws IOException if an entry cannot be deleted, which leaves a part of the tree
     * @throws java.io.UncheckedIOException if a subdirectory cannot be listed, in which case nothing is deleted
     */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /**
     * Returns whether the directory provably has no content.
     *
     * @throws IOException if it cannot be read, or is a link whose target is missing
     */
    public static boolean isAbsentOrEmpty(Path directory) throws IOException {
        if (Files.notExists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        try (Stream<Path> content = Files.list(directory)) {
            return content.findAny().isEmpty();
        }
    }
}
