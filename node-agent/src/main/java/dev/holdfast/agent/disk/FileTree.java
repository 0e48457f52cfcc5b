package dev.holdfast.agent.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Operations on files and directory trees that never treat an unreadable path as absent. */
public final class FileTree {

    private FileTree() {}

    /**
     * Returns whether the file exists.
     *
     * @throws IOException if that cannot be determined, in which case {@link Files#exists} would return false
     */
    public static boolean exists(Path path, LinkOption... options) throws IOException {
        return attributes(path, options).isPresent();
    }

    /**
     * Returns whether the path is a symbolic link; false if it does not exist.
     *
     * @throws IOException if that cannot be determined
     */
    public static boolean isSymbolicLink(Path path) throws IOException {
        return attributes(path, LinkOption.NOFOLLOW_LINKS)
                .filter(BasicFileAttributes::isSymbolicLink)
                .isPresent();
    }

    private static Optional<BasicFileAttributes> attributes(Path path, LinkOption... options) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, options));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /**
     * Deletes the directory recursively, if it exists. Symbolic links are deleted, not followed.
     *
     * @throws IOException if an entry cannot be deleted, which leaves a part of the tree
     * @throws java.io.UncheckedIOException if a subdirectory cannot be listed, in which case nothing is deleted
     */
    public static void delete(Path directory) throws IOException {
        if (!exists(directory, LinkOption.NOFOLLOW_LINKS)) {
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
