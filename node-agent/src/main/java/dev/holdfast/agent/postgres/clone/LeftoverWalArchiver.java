package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives WAL that PostgreSQL does not: segments that a primary had completed but not archived when it stopped. A
 * standby archives nothing, discards what it had left as a primary, and treats all received WAL as archived. A former
 * primary therefore archives its leftover WAL here, including WAL in replaced data directories. A promoted node
 * archives received WAL that the archive lacks, because the former primary's disk may be lost. Call
 * {@link #archiveLeftovers} from one thread; the other methods are thread-safe.
 */
public final class LeftoverWalArchiver {

    private static final Logger log = LoggerFactory.getLogger(LeftoverWalArchiver.class);

    /** Set in the environment of the archive command, so that it can tell these calls from the server's. */
    public static final String ENVIRONMENT_VARIABLE = "HOLDFAST_LEFTOVER_WAL";

    private static final String READY_SUFFIX = ".ready";

    private static final String DONE_SUFFIX = ".done";

    private static final int TIMELINE_DIGITS = 8;

    private static final Pattern WAL_FILE = Pattern.compile("[0-9A-F]{8}.*");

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
    private final UnarchivedWalSaver saver;
    private final Set<Path> complete = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> error = Optional.empty();
    private volatile long upstreamTimeline;
    private Optional<String> lastFailedFile = Optional.empty();
    private long checkedTimeline;

    public LeftoverWalArchiver(
            LocalServer local, PostgresBinaries binaries, DataDirectorySwap swap, InstantSource clock) {
        this.local = local;
        this.binaries = binaries;
        this.swap = swap;
        this.clock = clock;
        this.saver = new UnarchivedWalSaver(local, binaries, swap, clock);
    }

    /** Sets the timeline of this standby's primary. A standby whose disk is full has no segment of it. */
    public void setUpstreamTimeline(long timeline) {
        upstreamTimeline = timeline;
    }

    /**
     * Saves the WAL that a stopped server has not archived, or archives it if that fails, because the server would remove it
     * as a standby. Saving comes first, because it does not depend on the archive, and commits may wait for this node.
     *
     * @throws PostgresException if a file can neither be saved nor archived, or the files or the settings cannot be read
     * @throws InterruptedException if interrupted while a file is copied or archived; the next call continues
     */
    public void secureUnarchivedWal() throws PostgresException, InterruptedException {
        Path data = local.dataDirectory().path();
        List<String> files = waitingFiles(data);
        if (files.isEmpty() || !readSetting("archive_mode").equals("on")) {
            return;
        }
        try {
            saver.moveOrCopy(files);
        } catch (PostgresException e) {
            Pass pass = new Pass(Long.MAX_VALUE, Optional.of(readSetting("archive_command")));
            for (String file : waitingFiles(data)) {
                if (!pass.archive(data, file)) {
                    throw new PostgresException(
                            "The server is not started as a standby, because it would remove WAL that can neither be saved"
                                    + " nor archived. Free space or repair the archive. " + e.getMessage() + ". "
                                    + pass.reason,
                            e);
                }
                markArchived(data, file);
            }
        }
    }

    /** Reads a setting of the stopped server. Log messages would be mixed into the output. */
    private String readSetting(String name) throws PostgresException, InterruptedException {
        List<String> arguments = new ArrayList<>(
                List.of("-C", name, "-D", local.settings().data().toString(), "-c", "log_min_messages=error"));
        arguments.addAll(local.settings().configFileArguments());
        return binaries.run("postgres", arguments, Map.of(), local.timeouts().start())
                .strip();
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
        boolean isStandby = local.dataDirectory().hasStandbySignal();
        Pass pass = new Pass(
                isStandby ? Math.max(timeline.get(), upstreamTimeline) : timeline.get(),
                local.queryValue(
                        "SELECT current_setting('archive_command') WHERE current_setting('archive_mode') = 'on'"));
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

        Pass(long timeline, Optional<String> command) {
            this.timeline = timeline;
            this.command = command;
        }

        /** Covers a standby that this agent did not start. It removes old segments even if they are not archived. */
        void saveEndangeredFiles() throws InterruptedException {
            Path data = local.dataDirectory().path();
            try {
                List<String> files = pendingFiles(data);
                if (!files.isEmpty()) {
                    saver.copy(files);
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
                    : waitingFiles(data).stream()
                            .filter(file -> WalDirectory.timelineOf(file) < timeline)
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

        /**
         * Returns the complete segments of ancestor timelines that PostgreSQL regards as archived, newest first. The
         * segment in which a timeline ended is omitted: its former primary may archive a longer version, and the first
         * segment of the next timeline has the same WAL.
         */
        private List<String> receivedSegments() throws PostgresException {
            Path data = local.dataDirectory().path();
            Optional<TimelineHistory> history = local.walDirectory().readHistory(timeline);
            long segmentSize = local.observe().segmentSize();
            return filesWithStatus(data, DONE_SUFFIX).stream()
                    .filter(file -> history.flatMap(known -> known.switchPoint(WalDirectory.timelineOf(file)))
                            .filter(end -> WalDirectory.isSegmentBefore(file, end, segmentSize))
                            .isPresent())
                    .filter(file -> !Files.notExists(walDirectory(data).resolve(file)))
                    .sorted(Comparator.comparing((String file) -> file.substring(TIMELINE_DIGITS))
                            .thenComparing(Comparator.naturalOrder())
                            .reversed())
                    .toList();
        }

        /** Archives the segments whose upload was overtaken by a later one, and returns whether all were checked. */
        private boolean fillGaps(List<String> archives, List<String> newestFirst)
                throws PostgresException, InterruptedException {
            Path data = local.dataDirectory().path();
            for (String restoreCommand : archives) {
                for (String file : newestFirst) {
                    if (!local.isRunning() || failures >= MAX_FAILURES_PER_PASS) {
                        return false;
                    }
                    if (!isArchived(restoreCommand, data, file)) {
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

    /** Returns the WAL files that exist and are waiting to be archived, oldest first. */
    private static List<String> waitingFiles(Path data) throws PostgresException {
        return unarchivedFiles(data).stream()
                .filter(file -> !Files.notExists(walDirectory(data).resolve(file)))
                .toList();
    }

    static void markArchived(Path data, String file) throws PostgresException {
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
