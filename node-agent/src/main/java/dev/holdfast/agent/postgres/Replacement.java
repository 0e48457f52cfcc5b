package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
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
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Puts a new copy of the data in the place of the old, which is kept beside it under a name with the time. A crash between
 * the two steps leaves the old one under its new name: {@link #recover} puts it back.
 */
final class Replacement {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String DELETED = ".deleted";

    /** File systems on which {@code cp --reflink} may work. */
    private static final Set<String> SHARING = Set.of("bcachefs", "btrfs", "xfs", "zfs");

    /** One mount per line, with the mount point as the second field; see fstab(5). */
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private static final long MEGABYTE = 1L << 20;

    /** Of names with the time. */
    private static final Duration TICK = Duration.ofMillis(1);

    private final Path data;

    Replacement(Path data) {
        this.data = data;
    }

    /** Where a new copy is made. */
    Path draft() {
        return beside(".new");
    }

    /**
     * Checks, before anything is copied, that a copy fits on the disk and can be renamed to the data directory.
     *
     * @param bytes the minimum size of the copy
     */
    void requireRoom(long bytes) throws PostgresException {
        if (isMountPoint()) {
            throw new PostgresException("Cannot replace " + data + " with a new copy, because it is a mount point."
                    + " Move the data into a subdirectory, and set postgres.data-directory to that");
        }

        long free;
        try {
            free = Files.getFileStore(folder()).getUsableSpace();
        } catch (IOException e) {
            throw new PostgresException("the free space in " + folder() + " isn't known: " + e.getMessage(), e);
        }
        if (free < bytes) {
            List<Path> kept = kept();
            throw new PostgresException("a copy takes more than " + bytes / MEGABYTE + " MB, and only "
                    + free / MEGABYTE + " MB are free in " + folder()
                    + (kept.isEmpty() ? "" : "; replaced data that you may delete are in " + kept));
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

    /** Whether a copy of files in the same file system may take no room at first. */
    boolean sharesBlocks() throws PostgresException {
        try {
            return SHARING.contains(Files.getFileStore(folder()).type());
        } catch (IOException e) {
            throw new PostgresException("the file system of " + folder() + " isn't known: " + e.getMessage(), e);
        }
    }

    void discardDraft() throws PostgresException {
        try {
            FileTree.delete(draft());
        } catch (IOException e) {
            throw new PostgresException("the unfinished copy " + draft() + " can't be deleted: " + e.getMessage(), e);
        }
    }

    /** Puts the draft in place and returns where the old data are now; empty when there were none. */
    Optional<Path> putDraftInPlace(Instant now) throws PostgresException {
        try {
            Optional<Path> kept = Optional.empty();
            if (FileTree.isAbsentOrEmpty(data)) {
                Files.deleteIfExists(data);
            } else {
                Path name = beside(keptInfix() + TIME.format(afterAllKept(now)));
                DurableFile.rename(data, name);
                kept = Optional.of(name);
            }
            DurableFile.rename(draft(), data);
            return kept;
        } catch (IOException e) {
            throw new PostgresException(
                    "the new copy can't take the place of " + data + ", which may not be a mount point: " + e, e);
        }
    }

    /** Keeps the draft, which holds saved WAL and no database, under the same name and retention as old data. */
    Path keepDraft(Instant now) throws PostgresException {
        Path name = beside(keptInfix() + TIME.format(afterAllKept(now)));
        try {
            DurableFile.rename(draft(), name);
            return name;
        } catch (IOException e) {
            throw new PostgresException("Cannot rename " + draft() + " to " + name + ": " + e, e);
        }
    }

    /** A clock that was set back must not let an older copy pass for the newest, which is put back after a crash. */
    private Instant afterAllKept(Instant now) throws PostgresException {
        Optional<Instant> newest = kept().reversed().stream().findFirst().flatMap(this::keptSince);
        return newest.filter(last -> !last.isBefore(now.truncatedTo(ChronoUnit.MILLIS)))
                .map(last -> last.plus(TICK))
                .orElse(now);
    }

    void recover() throws PostgresException {
        try {
            if (FileTree.isAbsentOrEmpty(data)) {
                Optional<Path> last =
                        kept().reversed().stream().findFirst().filter(kept -> Files.exists(kept.resolve("PG_VERSION")));
                if (last.isPresent()) {
                    Files.deleteIfExists(data);
                    DurableFile.rename(last.get(), data);
                }
            }
        } catch (IOException e) {
            throw new PostgresException("the data can't be put back in place: " + e.getMessage(), e);
        }
    }

    /** The old data that are kept, oldest first. */
    List<Path> kept() throws PostgresException {
        try (Stream<Path> siblings = Files.list(folder())) {
            return siblings.filter(path -> keptSince(path).isPresent())
                    .sorted(Comparator.comparing(path -> keptSince(path).orElse(Instant.EPOCH)))
                    .toList();
        } catch (IOException e) {
            throw new PostgresException("the folder of " + data + " can't be read: " + e.getMessage(), e);
        }
    }

    /** The old data that need not be kept any longer, oldest first: those before the limit, and all but the newest few. */
    List<Path> due(Duration limit, int copies, Instant now) throws PostgresException {
        List<Path> kept = kept();
        List<Path> tooMany = kept.subList(0, Math.max(0, kept.size() - copies));
        return kept.stream()
                .filter(path -> tooMany.contains(path)
                        || keptSince(path).orElse(now).plus(limit).isBefore(now))
                .toList();
    }

    /** Deletes old data. They lose their name first, so that what is left after a crash is never put back in place. */
    void delete(Path kept) throws PostgresException {
        finishDeleting();
        try {
            DurableFile.rename(kept, beside(DELETED));
        } catch (IOException e) {
            throw new PostgresException("the old data " + kept + " can't be deleted: " + e.getMessage(), e);
        }
        finishDeleting();
    }

    void finishDeleting() throws PostgresException {
        try {
            FileTree.delete(beside(DELETED));
        } catch (IOException e) {
            throw new PostgresException("old data can't be deleted: " + e.getMessage(), e);
        }
    }

    private Optional<Instant> keptSince(Path path) {
        String name = String.valueOf(path.getFileName());
        String prefix = data.getFileName() + keptInfix();
        if (!name.startsWith(prefix)) {
            return Optional.empty();
        }
        try {
            return Optional.of(TIME.parse(name.substring(prefix.length()), Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty(); // Somebody else's.
        }
    }

    private static String keptInfix() {
        return ".replaced-";
    }

    private Path beside(String suffix) {
        return folder().resolve(data.getFileName() + suffix);
    }

    private Path folder() {
        Path folder = data.getParent();
        if (folder == null) {
            throw new IllegalStateException("the data directory is the root of the file system");
        }
        return folder;
    }
}
