package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives WAL that PostgreSQL does not: segments that a primary had completed but not archived when it stopped. A
 * standby archives nothing, discards what it had left as a primary, and treats all received WAL as archived. A former
 * primary therefore archives its leftover WAL here, including WAL in replaced data directories. A promoted node
 * archives received WAL that the archive lacks, because the former primary's disk may be lost. Not thread-safe, except
 * for {@link #lastError} and {@link #isComplete}.
 */
public final class LeftoverWalArchiver {

    private static final Logger log = LoggerFactory.getLogger(LeftoverWalArchiver.class);

    /** Set in the environment of the archive command, so that it can tell these calls from the server's. */
    public static final String ENVIRONMENT_VARIABLE = "HOLDFAST_LEFTOVER_WAL";

    /** More files may take longer to archive than a standby takes to reach its next restartpoint. */
    private static final int MAX_FILES_IN_PLACE = 8;

    /** Keeps a command line well below the limit of the operating system. */
    private static final int FILES_PER_COMMAND = 1000;

    private static final String READY_SUFFIX = ".ready";

    private static final String DONE_SUFFIX = ".done";

    private static final int TIMELINE_DIGITS = 8;

    private static final Pattern WAL_FILE = Pattern.compile("[0-9A-F]{8}.*");

    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");

    private static final Pattern PLACEHOLDER = Pattern.compile("%([pfr%])");

    /** The value for {@code %r}, which lets a command clean up nothing. */
    private static final String ZERO_RESTART_POINT = "0".repeat(24);

    /** A temporary file in {@code pg_wal} that receives an archived file for comparison. */
    private static final String COMPARISON_FILE = "holdfast.archived";

    /** Applies to each file. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);

    /** After this many failures, the archive is not used until the next pass. */
    private static final int MAX_FAILURES_PER_PASS = 3;

    /** Older WAL that the archive lacks is assumed to have been removed on purpose. */
    private static final Duration RECENT_PROMOTION = Duration.ofDays(1);

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final DataDirectorySwap swap;
    private final InstantSource clock;
    private final Set<Path> complete = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> error = Optional.empty();
    private Optional<String> lastFailedFile = Optional.empty();
    private long checkedTimeline;

    public LeftoverWalArchiver(
            LocalServer local, PostgresBinaries binaries, DataDirectorySwap swap, InstantSource clock) {
        this.local = local;
        this.binaries = binaries;
        this.swap = swap;
        this.clock = clock;
    }

    /** Returns what cannot be archived and why, or empty if there is no error. */
    public Optional<String> lastError() {
        return error;
    }

    /** Returns whether the last pass has read this replaced data directory, and left no WAL that the archive needs. */
    public boolean isComplete(Path retained) {
        return complete.contains(retained);
    }

    /**
     * Runs one pass. A file that the archive rejects is retried in the next pass; see {@link #lastError}.
     *
     * @throws PostgresException if the server cannot be queried, its WAL directory, the retained directories or the
     *     archiving scripts cannot be read, or a file cannot be compared or marked as archived
     * @throws InterruptedException if interrupted while a file is copied, archived or fetched; the next pass repeats
     *     that file
     */
    public void archiveLeftovers() throws PostgresException, InterruptedException {
        if (!local.isRunning()) {
            return;
        }
        Optional<Long> timeline = local.walDirectory().newestTimeline();
        if (timeline.isEmpty()) {
            return;
        }
        Pass pass = new Pass(timeline.get());
        boolean isStandby = local.dataDirectory().hasStandbySignal();
        if (isStandby) {
            pass.saveEndangeredFiles();
        }
        List<Path> retainedDirectories = swap.retainedDirectories();
        complete.retainAll(retainedDirectories);
        for (Path retained : retainedDirectories) {
            if (pass.archiveReplaced(retained)) {
                complete.add(retained);
            } else {
                complete.remove(retained);
            }
        }
        if (isStandby) {
            pass.archiveReadyFiles(local.dataDirectory().path());
        } else if (timeline.get() != checkedTimeline) {
            pass.archiveReceived();
        }
        pass.reportResult();
    }

    /** Copies WAL files to a retained directory, from which they are archived instead. */
    private void saveFiles(List<String> files) throws PostgresException, InterruptedException {
        Path data = local.dataDirectory().path();
        Path staging = swap.walStagingDirectory();
        List<String> names = files.stream()
                .flatMap(file -> Stream.of("pg_wal/" + file, "pg_wal/archive_status/" + file + READY_SUFFIX))
                .toList();
        try {
            FileTree.delete(staging);
            swap.requireSpace(files.size() * local.observe().segmentSize());
            binaries.createDirectory(staging);
            for (int start = 0; start < names.size(); start += FILES_PER_COMMAND) {
                List<String> command =
                        new ArrayList<>(List.of("cp", "--reflink=auto", "--parents", "-t", staging.toString()));
                command.addAll(names.subList(start, Math.min(names.size(), start + FILES_PER_COMMAND)));
                binaries.runIn(data, command, local.timeouts().copy());
            }
            binaries.runSystemCommand(
                    List.of("sync", "--file-system", staging.toString()),
                    local.timeouts().copy());
        } catch (IOException e) {
            throw new PostgresException("Cannot delete " + staging + ": " + e, e);
        }
        // A segment that the server has recycled in the meantime may have been overwritten while it was copied.
        if (!files.stream().allMatch(file -> Files.exists(walDirectory(data).resolve(file)))) {
            throw new PostgresException("The server removed unarchived WAL while it was being saved");
        }
        log.info("Saved {} unarchived WAL files in {}", files.size(), swap.retain(staging, clock.instant()));
        for (String file : files) {
            markArchived(data, file);
        }
    }

    /** A restore can replace one database with another. A directory with only saved WAL has no control file. */
    private boolean isOtherDatabase(Path retained) throws PostgresException {
        return !Files.notExists(retained.resolve("global/pg_control"))
                && !ControlFile.read(retained)
                        .systemIdentifier()
                        .equals(local.dataDirectory().readControlFile().systemIdentifier());
    }

    /** The state of one pass. */
    private final class Pass {

        private final long timeline;

        /** Empty if archiving is off, or if {@code archive_mode = always} makes every server archive by itself. */
        private final Optional<String> command;

        private int archived;
        private int failures;
        private Optional<String> firstFailed = Optional.empty();
        private String reason = "";

        Pass(long timeline) throws PostgresException {
            this.timeline = timeline;
            this.command = local.queryValue(
                    "SELECT current_setting('archive_command') WHERE current_setting('archive_mode') = 'on'");
        }

        /** A standby removes old segments at a restartpoint even if they are not archived, so they may need a copy. */
        void saveEndangeredFiles() throws InterruptedException {
            Path data = local.dataDirectory().path();
            try {
                List<String> files = pendingFiles(data);
                if (files.size() > MAX_FILES_IN_PLACE || (!files.isEmpty() && lastFailedFile.isPresent())) {
                    saveFiles(files);
                }
            } catch (PostgresException e) {
                recordFailure(
                        data.toString(),
                        "Cannot save the unarchived WAL in " + data + ", which the standby will remove: "
                                + e.getMessage());
            }
        }

        /** Returns whether the archive needs no more WAL from this replaced data directory. */
        boolean archiveReplaced(Path retained) throws InterruptedException {
            try {
                if (command.isEmpty() || isOtherDatabase(retained)) {
                    return true;
                }
                // Unlike a missing pg_wal, an empty one is a volume that is not mounted.
                if (Files.isSymbolicLink(walDirectory(retained))
                        && !Files.isDirectory(archiveStatusDirectory(retained))) {
                    throw new PostgresException("the target of the link pg_wal has no archive_status");
                }
                return archiveReadyFiles(retained);
            } catch (PostgresException e) {
                recordFailure(retained.toString(), "Cannot read the WAL in " + retained + ": " + e.getMessage());
                return false;
            }
        }

        /** Archives a former primary's files, and returns whether none remains. */
        boolean archiveReadyFiles(Path data) throws PostgresException, InterruptedException {
            boolean all = true;
            for (String file : pendingFiles(data)) {
                if (!local.isRunning()) {
                    return false; // The data directory may be about to be copied.
                }
                if (archive(data, file)) {
                    markArchived(data, file);
                } else {
                    all = false;
                }
            }
            return all;
        }

        /** Omits the current timeline, whose files may have other versions. */
        private List<String> pendingFiles(Path data) throws PostgresException {
            return command.isEmpty()
                    ? List.of()
                    : filesWithStatus(data, READY_SUFFIX).stream()
                            .filter(file -> WalDirectory.timelineOf(file) < timeline)
                            .filter(file -> !Files.notExists(walDirectory(data).resolve(file)))
                            .toList();
        }

        private void recordFailure(String subject, String description) {
            if (firstFailed.isEmpty()) {
                firstFailed = Optional.of(subject);
                reason = description;
            }
        }

        /**
         * Archives WAL that was received before the promotion and is missing from the archive. Unless the former
         * primary archived asynchronously, all files older than an archived one are also archived.
         */
        void archiveReceived() throws PostgresException, InterruptedException {
            if (command.isPresent() && wasRecentlyPromoted()) {
                List<String> archives = restoreCommands();
                if (archives.isEmpty()) {
                    log.warn(
                            "Cannot check the archive for missing WAL of the former primary: restore-command is not set");
                }
                List<String> received = receivedSegments();
                for (String restoreCommand : archives) {
                    for (String file : findMissingSegments(restoreCommand, received)) {
                        if (!local.isRunning()) {
                            return; // Checked again when the server is running.
                        }
                        archive(local.dataDirectory().path(), file);
                    }
                }
                // This reads every segment from the archive, so it comes after the newest ones are safe.
                if (archivesAsynchronously() && !fillGaps(archives, received)) {
                    return;
                }
            }
            if (firstFailed.isEmpty()) {
                checkedTimeline = timeline;
            }
        }

        private boolean wasRecentlyPromoted() throws PostgresException {
            return local.walDirectory()
                    .timelineStartedAt(timeline)
                    .filter(clock.instant().minus(RECENT_PROMOTION)::isBefore)
                    .isPresent();
        }

        /** Returns the segments of earlier timelines that PostgreSQL regards as archived, newest first. */
        private List<String> receivedSegments() throws PostgresException {
            Path data = local.dataDirectory().path();
            return filesWithStatus(data, DONE_SUFFIX).stream()
                    .filter(file -> SEGMENT.matcher(file).matches())
                    .filter(file -> WalDirectory.timelineOf(file) < timeline)
                    .filter(file -> !Files.notExists(walDirectory(data).resolve(file)))
                    .sorted(Comparator.comparing((String file) -> file.substring(TIMELINE_DIGITS))
                            .thenComparing(Comparator.naturalOrder())
                            .reversed())
                    .toList();
        }

        /**
         * Archives the segments whose upload was overtaken by a later one, and returns whether all were checked. Only the
         * last timeline is checked, because the final segment of an earlier one is incomplete.
         */
        private boolean fillGaps(List<String> archives, List<String> newestFirst)
                throws PostgresException, InterruptedException {
            Path data = local.dataDirectory().path();
            for (String restoreCommand : archives) {
                for (String file : newestFirst) {
                    if (!local.isRunning() || failures >= MAX_FAILURES_PER_PASS) {
                        return false;
                    }
                    if (WalDirectory.timelineOf(file) == WalDirectory.timelineOf(newestFirst.getFirst())
                            && !isArchived(restoreCommand, data, file)) {
                        archive(data, file);
                    }
                }
            }
            return true;
        }

        private Deque<String> findMissingSegments(String restoreCommand, List<String> newestFirst)
                throws PostgresException, InterruptedException {
            Path data = local.dataDirectory().path();
            Deque<String> missing = new ArrayDeque<>();
            for (String file : newestFirst) {
                if (isArchived(restoreCommand, data, file)) {
                    break;
                }
                missing.addFirst(file);
            }
            return missing;
        }

        /** Returns whether the file is now archived. An identical file in the archive counts as success. */
        private boolean archive(Path data, String file) throws PostgresException, InterruptedException {
            if (command.isEmpty()
                    || failures >= MAX_FAILURES_PER_PASS
                    || Files.notExists(walDirectory(data).resolve(file))) {
                return false;
            }
            boolean inPlace = data.equals(local.dataDirectory().path());
            String path = inPlace
                    ? "pg_wal/" + file
                    : walDirectory(data).resolve(file).toString();
            try {
                if (command.get().isBlank()) {
                    throw new PostgresException(
                            "archive_command is empty. With archive_library, set archive_mode to always");
                }
                run(expandPlaceholders(command.get(), path, file));
                archived++;
                return true;
            } catch (PostgresException e) {
                List<String> archives = restoreCommands();
                int copies = 0;
                for (String restoreCommand : archives) {
                    copies += isArchived(restoreCommand, data, file) ? 1 : 0;
                }
                if (copies > 0 && copies == archives.size()) {
                    return true;
                }
                // While one of two repositories works, it gets the remaining files too.
                failures += copies == 0 ? 1 : 0;
                recordFailure(
                        file,
                        "Cannot archive the WAL of a former primary, starting at " + file + " in " + data + ": "
                                + e.getMessage());
                return false;
            }
        }

        /** Reports an error only if a file fails twice in a row, because another node may be archiving it. */
        void reportResult() {
            if (archived > 0) {
                log.info("Archived {} WAL files of a former primary", archived);
            }
            boolean isStuck = firstFailed.isPresent() && firstFailed.equals(lastFailedFile);
            if (isStuck && error.isEmpty()) {
                log.warn("{}", reason);
            }
            error = isStuck ? Optional.of(reason) : Optional.empty();
            lastFailedFile = firstFailed;
        }
    }

    private List<String> restoreCommands() throws PostgresException {
        try {
            return local.settings().restoreCommands();
        } catch (IOException e) {
            throw new PostgresException("Cannot read the list of backup repositories: " + e, e);
        }
    }

    private boolean archivesAsynchronously() throws PostgresException {
        try {
            return local.settings().archivesAsynchronously();
        } catch (IOException e) {
            throw new PostgresException("Cannot read the archiving scripts: " + e, e);
        }
    }

    private boolean isArchived(String restoreCommand, Path data, String file)
            throws PostgresException, InterruptedException {
        Path fetched = walDirectory(local.dataDirectory().path()).resolve(COMPARISON_FILE);
        try {
            Files.deleteIfExists(fetched);
            try {
                run(expandPlaceholders(restoreCommand, "pg_wal/" + COMPARISON_FILE, file));
                return Files.exists(fetched)
                        && Files.mismatch(fetched, walDirectory(data).resolve(file)) < 0;
            } finally {
                Files.deleteIfExists(fetched);
            }
        } catch (PostgresException e) {
            log.debug("{} is not in the archive: {}", file, e.getMessage());
            return false;
        } catch (IOException e) {
            throw new PostgresException("Cannot compare " + file + " with the archived file: " + e.getMessage(), e);
        }
    }

    /** Runs the command as PostgreSQL does: in the data directory, and as the same user. */
    private void run(String command) throws PostgresException, InterruptedException {
        binaries.runIn(
                local.dataDirectory().path(),
                List.of("env", ENVIRONMENT_VARIABLE + "=1", "sh", "-c", command),
                COMMAND_TIMEOUT);
    }

    /** Expands the placeholders of an archive or restore command; {@code path} replaces {@code %p}. */
    static String expandPlaceholders(String command, String path, String file) {
        return PLACEHOLDER
                .matcher(command)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "p" -> path;
                            case "f" -> file;
                            case "r" -> ZERO_RESTART_POINT;
                            default -> "%";
                        }));
    }

    /** Returns the WAL files that have this archive status, oldest first. */
    private static List<String> filesWithStatus(Path data, String suffix) throws PostgresException {
        Path statusDirectory = archiveStatusDirectory(data);
        try {
            return FileTree.list(statusDirectory).stream()
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name ->
                            name.endsWith(suffix) && WAL_FILE.matcher(name).matches())
                    .map(name -> name.substring(0, name.length() - suffix.length()))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + statusDirectory + ": " + e.getMessage(), e);
        }
    }

    private static void markArchived(Path data, String file) throws PostgresException {
        Path statusDirectory = archiveStatusDirectory(data);
        try {
            Files.move(
                    statusDirectory.resolve(file + READY_SUFFIX),
                    statusDirectory.resolve(file + DONE_SUFFIX),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (NoSuchFileException e) {
            log.debug("{} was removed concurrently", file);
        } catch (IOException e) {
            throw new PostgresException("Cannot mark " + file + " as archived: " + e.getMessage(), e);
        }
    }

    /** Returns the names of the WAL files that are waiting to be archived. */
    static List<String> unarchivedFiles(Path data) throws PostgresException {
        return filesWithStatus(data, READY_SUFFIX);
    }

    /** Marks all files as archived. Used for a copy, whose original is archived separately. */
    static void markAllArchived(Path data) throws PostgresException {
        for (String file : filesWithStatus(data, READY_SUFFIX)) {
            markArchived(data, file);
        }
    }

    private static Path walDirectory(Path data) {
        return data.resolve("pg_wal");
    }

    private static Path archiveStatusDirectory(Path data) {
        return walDirectory(data).resolve("archive_status");
    }
}
