package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces the data directory with a staging copy, and retains the old directory under a timestamped name. A crash
 * between the two renames leaves no data directory, and {@link #recover} then restores the old one.
 */
public final class DataDirectorySwap {

    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String RETAINED_INFIX = ".replaced-";
    private static final String DELETED_SUFFIX = ".deleted";

    /** Marks a retained directory that holds nothing but WAL that was waiting to be archived. */
    static final String UNARCHIVED_WAL_MARKER = "holdfast.unarchived-wal";

    /** File systems on which {@code cp --reflink} may work. */
    private static final Set<String> REFLINK_FILE_SYSTEMS = Set.of("bcachefs", "btrfs", "xfs", "zfs");

    /** One mount per line, with the mount point as the second field; see fstab(5). */
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private static final long MEGABYTE = 1L << 20;

    /** The resolution of the timestamps in directory names. */
    private static final Duration TIMESTAMP_RESOLUTION = Duration.ofMillis(1);

    private final Path data;

    public DataDirectorySwap(Path data) {
        this.data = data;
    }

    /** Returns the directory in which a new copy is created. */
    public Path stagingDirectory() {
        return siblingPath(".new");
    }

    /**
     * Checks that a copy of at least this size fits on the disk and can be renamed to the data directory.
     *
     * @throws PostgresException if the data directory is a mount point, or the free space is too small or unknown
     */
    public void requireSpace(long bytes) throws PostgresException {
        if (isMountPoint()) {
            throw new PostgresException("Cannot replace " + data + " with a new copy, because it is a mount point."
                    + " Move the data into a subdirectory, and set postgres.data-directory to that");
        }

        long free;
        try {
            free = Files.getFileStore(parentDirectory()).getUsableSpace();
        } catch (IOException e) {
            throw new PostgresException(
                    "Cannot determine the free space in " + parentDirectory() + ": " + e.getMessage(), e);
        }
        if (free < bytes) {
            List<Path> retained = retainedDirectories();
            throw new PostgresException("A copy needs more than " + bytes / MEGABYTE + " MB, but only "
                    + free / MEGABYTE + " MB are free in " + parentDirectory()
                    + (retained.isEmpty() ? "" : ". You can delete the replaced data in " + retained));
        }
    }

    private boolean isMountPoint() throws PostgresException {
        if (Files.notExists(MOUNTS) || Files.notExists(data)) {
            return false;
        }
        try {
            String field = " " + data.toRealPath().toString().replace(" ", "\\040") + " ";
            return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8).contains(field);
        } catch (IOException e) {
            throw new PostgresException("Cannot look up " + data + " in " + MOUNTS + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether a copy within this file system may initially use no additional space. */
    boolean supportsReflinks() throws PostgresException {
        try {
            return REFLINK_FILE_SYSTEMS.contains(
                    Files.getFileStore(parentDirectory()).type());
        } catch (IOException e) {
            throw new PostgresException(
                    "Cannot determine the file system of " + parentDirectory() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Deletes the staging directory, if it exists.
     *
     * @throws PostgresException if one of its files cannot be deleted
     */
    public void discardStaging() throws PostgresException {
        try {
            FileTree.delete(stagingDirectory());
        } catch (IOException e) {
            throw new PostgresException(
                    "Cannot delete the incomplete copy " + stagingDirectory() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Makes the staging directory the data directory. Returns the new location of the old data, if any.
     *
     * @throws PostgresException if the data directory or its parent cannot be read, or a rename fails. If only the
     *     second rename fails, there is no data directory until {@link #recover} restores the old one
     */
    public Optional<Path> swapIn(Instant now) throws PostgresException {
        try {
            Optional<Path> retained = Optional.empty();
            if (FileTree.isAbsentOrEmpty(data)) {
                Files.deleteIfExists(data);
            } else {
                Path name = siblingPath(RETAINED_INFIX + TIMESTAMP_FORMAT.format(nextTimestamp(now)));
                DurableFile.rename(data, name);
                retained = Optional.of(name);
            }
            DurableFile.rename(stagingDirectory(), data);
            return retained;
        } catch (IOException e) {
            throw new PostgresException(
                    "Cannot replace " + data + " with the new copy (it must not be a mount point): " + e, e);
        }
    }

    /** Returns the directory to which unarchived WAL is copied while the server runs. */
    Path walStagingDirectory() {
        return siblingPath(".wal");
    }

    /** Retains a staging directory that holds only saved WAL, with the same naming and retention as old data. */
    Path retain(Path staging, Instant now) throws PostgresException {
        Path name = siblingPath(RETAINED_INFIX + TIMESTAMP_FORMAT.format(nextTimestamp(now)));
        try {
            DurableFile.rename(staging, name);
            return name;
        } catch (IOException e) {
            throw new PostgresException("Cannot rename " + staging + " to " + name + ": " + e, e);
        }
    }

    /** Keeps timestamps increasing if the clock is set back, because the newest copy is restored after a crash. */
    private Instant nextTimestamp(Instant now) throws PostgresException {
        return newestRetained()
                .flatMap(this::retainedSince)
                .filter(last -> !last.isBefore(now.truncatedTo(ChronoUnit.MILLIS)))
                .map(last -> last.plus(TIMESTAMP_RESOLUTION))
                .orElse(now);
    }

    /**
     * Restores the newest retained directory if it holds a database and the data directory is absent or empty.
     *
     * @throws PostgresException if the data directory or its parent cannot be read, or the rename fails
     */
    public void recover() throws PostgresException {
        try {
            if (FileTree.isAbsentOrEmpty(data)) {
                Optional<Path> last = newestRetained();
                if (last.isPresent() && FileTree.exists(last.get().resolve("PG_VERSION"))) {
                    Files.deleteIfExists(data);
                    DurableFile.rename(last.get(), data);
                }
            }
        } catch (IOException e) {
            throw new PostgresException(
                    "Cannot restore the data directory after an interrupted swap: " + e.getMessage(), e);
        }
    }

    /**
     * For a node on which no database was found, returns why one may exist nevertheless, as a phrase that follows the node's
     * name. Empty only if the data directory is provably absent or empty, and no replaced database is retained.
     */
    public Optional<String> doubtAboutAbsence() {
        try {
            if (!FileTree.isAbsentOrEmpty(data)) {
                return Optional.of("has a data directory that is not empty, but has no readable PG_VERSION: " + data);
            }
            return retainedDirectories().reversed().stream()
                    .filter(DataDirectorySwap::mayHoldDatabase)
                    .findFirst()
                    .map(retained -> "has no data directory, but a replaced database in " + retained
                            + ". Move it back, or elsewhere if it is not needed");
        } catch (IOException | PostgresException e) {
            return Optional.of(
                    "has a data directory that cannot be read, or whose volume is not mounted: " + e.getMessage());
        }
    }

    /** Returns whether the retained directory is needed only until its WAL is archived. */
    public static boolean holdsOnlyUnarchivedWal(Path retained) {
        return Files.exists(retained.resolve(UNARCHIVED_WAL_MARKER));
    }

    /** The other retained directories hold only WAL. */
    private static boolean mayHoldDatabase(Path retained) {
        return !Files.notExists(retained.resolve("PG_VERSION"));
    }

    /**
     * Returns the retained data directories, oldest first.
     *
     * @throws PostgresException if the parent of the data directory cannot be listed
     */
    public List<Path> retainedDirectories() throws PostgresException {
        try {
            return FileTree.list(parentDirectory()).stream()
                    .filter(path -> retainedSince(path).isPresent())
                    .sorted(Comparator.comparing(path -> retainedSince(path).orElse(Instant.EPOCH)))
                    .toList();
        } catch (IOException e) {
            throw new PostgresException("Cannot list the parent directory of " + data + ": " + e.getMessage(), e);
        }
    }

    Optional<Path> newestRetained() throws PostgresException {
        return retainedDirectories().reversed().stream().findFirst();
    }

    /**
     * Returns the directories that exceed the retention time or the number of copies, oldest first. Databases and saved WAL
     * are counted separately, so that WAL never displaces a database. A directory with only unarchived WAL is not
     * counted, and expires when that is archived.
     *
     * @throws PostgresException if the parent of the data directory or a directory with WAL cannot be listed
     */
    public List<Path> expiredDirectories(Duration retention, int copies, Instant now) throws PostgresException {
        List<Path> retained = retainedDirectories();
        List<Path> excess = new ArrayList<>();
        retained.stream()
                .filter(path -> !holdsOnlyUnarchivedWal(path))
                .collect(Collectors.partitioningBy(DataDirectorySwap::mayHoldDatabase))
                .values()
                .forEach(ofKind -> ofKind.reversed().stream().skip(copies).forEach(excess::add));
        for (Path path : retained) {
            if (holdsOnlyUnarchivedWal(path)
                    && LeftoverWalArchiver.unarchivedFiles(path).isEmpty()) {
                excess.add(path);
            }
        }
        return retained.stream()
                .filter(path -> excess.contains(path)
                        || retainedSince(path).orElse(now).plus(retention).isBefore(now))
                .toList();
    }

    /**
     * Deletes a retained directory. Renames it first, so that a partial one is never restored after a crash.
     *
     * @throws PostgresException if the directory cannot be renamed, or its files or those of an earlier deletion cannot
     *     be deleted. {@link #finishDeleting} removes what is left after the rename
     */
    public void delete(Path retained) throws PostgresException {
        finishDeleting();
        try {
            DurableFile.rename(retained, siblingPath(DELETED_SUFFIX));
        } catch (IOException e) {
            throw new PostgresException("Cannot delete the old data in " + retained + ": " + e.getMessage(), e);
        }
        finishDeleting();
    }

    /**
     * Deletes what an interrupted or failed {@link #delete} has left, if anything.
     *
     * @throws PostgresException if one of those files cannot be deleted
     */
    public void finishDeleting() throws PostgresException {
        try {
            FileTree.delete(siblingPath(DELETED_SUFFIX));
        } catch (IOException e) {
            throw new PostgresException("Cannot delete old data: " + e.getMessage(), e);
        }
    }

    private Optional<Instant> retainedSince(Path path) {
        String name = String.valueOf(path.getFileName());
        String prefix = data.getFileName() + RETAINED_INFIX;
        if (!name.startsWith(prefix)) {
            return Optional.empty();
        }
        try {
            return Optional.of(TIMESTAMP_FORMAT.parse(name.substring(prefix.length()), Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty(); // The agent did not create this directory.
        }
    }

    private Path siblingPath(String suffix) {
        return parentDirectory().resolve(data.getFileName() + suffix);
    }

    private Path parentDirectory() {
        Path parent = data.getParent();
        if (parent == null) {
            throw new IllegalStateException("The data directory must not be the root directory");
        }
        return parent;
    }
}
