package dev.holdfast.agent.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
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
     * @throws IOException if a part of the tree cannot be read, in which case nothing is deleted, or if an entry cannot
     *     be deleted, which leaves a part of the tree
     */
    public static void delete(Path directory) throws IOException {
        if (!exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Returns the entries of the directory, in no particular order.
     *
     * @throws IOException if it cannot be opened or read. {@link Files#list} throws an unchecked exception for the latter
     */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Returns the entries of the directory whose names match the glob, in no particular order.
     *
     * @throws IOException if it cannot be opened or read
     */
    public static List<Path> list(Path directory, String glob) throws IOException {
        PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
        return list(directory).stream()
                .filter(entry -> matcher.matches(entry.getFileName()))
                .toList();
    }

    /**
     * Returns whether the directory provably has no content.
     *
     * @throws IOException if it cannot be read, or is a link whose target is missing
     */
    public static boolean isAbsentOrEmpty(Path directory) throws IOException {
        return !exists(directory, LinkOption.NOFOLLOW_LINKS) || list(directory).isEmpty();
    }
}
