package dev.holdfast.agent.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives what PostgreSQL itself doesn't: log that a primary had finished and not archived when it ended. A standby archives
 * nothing, drops what it had left as a primary, and takes whatever it receives for archived. So a former primary archives here
 * what it has left, also in data that were replaced; and one that was promoted, what it had received and the archive lacks, for
 * the disk of the former primary may never come back. For one thread but for {@link #trouble}.
 */
final class LateArchiving {

    private static final Logger log = LoggerFactory.getLogger(LateArchiving.class);

    private static final String LEFT = ".ready";

    private static final String SETTLED = ".done";

    private static final int TIMELINE_DIGITS = 8;

    private static final Pattern OF_THE_LOG = Pattern.compile("[0-9A-F]{8}.*");

    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");

    private static final Pattern PLACEHOLDER = Pattern.compile("%([pfr%])");

    /** For what a command may clean up. */
    private static final String BEFORE_ALL = "0".repeat(24);

    /** What is fetched from the archive to be compared, among the log of the server. */
    private static final String FETCHED = "holdfast.archived";

    /** Of one file. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);

    /** After so many in one look the archive is left in peace until the next. */
    private static final int MOST_FAILURES = 3;

    /** What the archive lacks of older log was taken out of it. */
    private static final Duration NEWLY_PROMOTED = Duration.ofDays(1);

    private final LocalServer local;
    private final Programs programs;
    private final Replacement replacement;
    private final InstantSource clock;
    private volatile Optional<String> trouble = Optional.empty();
    private Optional<String> stuckAt = Optional.empty();
    private long lookedThrough;

    LateArchiving(LocalServer local, Programs programs, Replacement replacement, InstantSource clock) {
        this.local = local;
        this.programs = programs;
        this.replacement = replacement;
        this.clock = clock;
    }

    /** What can't be archived, and why; empty when nothing is left. */
    Optional<String> trouble() {
        return trouble;
    }

    /** One look, and all that follows from it. What fails is tried again at the next. */
    void look() throws PostgresException, InterruptedException {
        if (!local.isRunning()) {
            return;
        }
        Optional<Long> timeline = local.log().newestTimeline();
        if (timeline.isEmpty()) {
            return;
        }
        Work work = new Work(timeline.get());
        for (Path kept : replacement.kept()) {
            work.archiveLeft(kept);
        }
        if (local.data().hasStandbySignal()) {
            work.archiveLeft(local.data().folder());
        } else if (timeline.get() != lookedThrough) {
            work.archiveReceived();
        }
        work.tell();
    }

    /** One look's. */
    private final class Work {

        private final long timeline;
        private final Optional<String> command;
        private int archived;
        private int failures;
        private Optional<String> firstFailed = Optional.empty();
        private String reason = "";

        Work(long timeline) throws PostgresException {
            this.timeline = timeline;
            this.command = local.sql()
                    .ask(
                            local.limits().call(),
                            "SELECT current_setting('archive_command') WHERE current_setting('archive_mode') = 'on'")
                    .filter(text -> !text.isBlank());
        }

        /** What a former primary has left; nothing of the present timeline, of which there may be another one. */
        void archiveLeft(Path data) throws PostgresException, InterruptedException {
            for (String file : marked(data, LEFT)) {
                if (!local.isRunning()) {
                    return; // The data may be about to be copied.
                }
                if (Long.parseLong(file.substring(0, TIMELINE_DIGITS), 16) < timeline && archive(data, file)) {
                    settle(data, file);
                }
            }
        }

        /**
         * What was received before the promotion and the archive lacks. The former primary has archived in order, so what is
         * older than a file that is there is there too.
         */
        void archiveReceived() throws PostgresException, InterruptedException {
            if (command.isPresent() && isNewlyPromoted()) {
                if (local.settings().restoreCommand().isEmpty()) {
                    log.warn(
                            "without restore-command it can't be told whether the archive lacks log of the former primary");
                } else {
                    for (String file : lacking()) {
                        if (!local.isRunning()) {
                            return; // It is looked through when it runs again.
                        }
                        archive(local.data().folder(), file);
                    }
                }
            }
            if (failures == 0) {
                lookedThrough = timeline;
            }
        }

        private boolean isNewlyPromoted() throws PostgresException {
            Path history = logOf(local.data().folder()).resolve(TimelineHistory.fileName(timeline));
            try {
                Instant since = Files.getLastModifiedTime(history).toInstant();
                return since.plus(NEWLY_PROMOTED).isAfter(clock.instant());
            } catch (NoSuchFileException e) {
                return false; // The first one.
            } catch (IOException e) {
                throw new PostgresException(history + " can't be looked at: " + e.getMessage(), e);
            }
        }

        private Deque<String> lacking() throws PostgresException, InterruptedException {
            Path data = local.data().folder();
            List<String> newestFirst = marked(data, SETTLED).stream()
                    .filter(file -> SEGMENT.matcher(file).matches())
                    .filter(file -> Long.parseLong(file.substring(0, TIMELINE_DIGITS), 16) < timeline)
                    .filter(file -> Files.exists(logOf(data).resolve(file)))
                    .sorted(Comparator.comparing((String file) -> file.substring(TIMELINE_DIGITS))
                            .thenComparing(Comparator.naturalOrder())
                            .reversed())
                    .toList();
            Deque<String> lacking = new ArrayDeque<>();
            for (String file : newestFirst) {
                if (isArchived(data, file)) {
                    break;
                }
                lacking.addFirst(file);
            }
            return lacking;
        }

        /** Returns whether the archive has the file now. One that it had already is no failure, if it is the same. */
        private boolean archive(Path data, String file) throws PostgresException, InterruptedException {
            if (command.isEmpty()
                    || failures >= MOST_FAILURES
                    || Files.notExists(logOf(data).resolve(file))) {
                return false;
            }
            boolean inPlace = data.equals(local.data().folder());
            String path = inPlace ? "pg_wal/" + file : logOf(data).resolve(file).toString();
            try {
                run(filled(command.get(), path, file));
                archived++;
                return true;
            } catch (PostgresException e) {
                if (isArchived(data, file)) {
                    return true;
                }
                failures++;
                if (firstFailed.isEmpty()) {
                    firstFailed = Optional.of(file);
                    reason = "log that a former primary had left, from " + file + " in " + data
                            + " on, can't be archived: " + e.getMessage();
                }
                return false;
            }
        }

        /** Another node may be archiving the same file, so what fails once is no trouble yet. */
        void tell() {
            if (archived > 0) {
                log.info("{} files of the log were archived that a former primary had left", archived);
            }
            boolean isStuck = firstFailed.isPresent() && firstFailed.equals(stuckAt);
            if (isStuck && trouble.isEmpty()) {
                log.warn("{}", reason);
            }
            trouble = isStuck ? Optional.of(reason) : Optional.empty();
            stuckAt = firstFailed;
        }
    }

    private boolean isArchived(Path data, String file) throws PostgresException, InterruptedException {
        Optional<String> restore = local.settings().restoreCommand();
        Path fetched = logOf(local.data().folder()).resolve(FETCHED);
        try {
            if (restore.isEmpty()) {
                return false;
            }
            Files.deleteIfExists(fetched);
            try {
                run(filled(restore.get(), "pg_wal/" + FETCHED, file));
                return Files.exists(fetched)
                        && Files.mismatch(fetched, logOf(data).resolve(file)) < 0;
            } finally {
                Files.deleteIfExists(fetched);
            }
        } catch (PostgresException e) {
            log.debug("{} isn't in the archive: {}", file, e.getMessage());
            return false;
        } catch (IOException e) {
            throw new PostgresException(file + " can't be compared with the archive's: " + e.getMessage(), e);
        }
    }

    /** As PostgreSQL runs it: in the data directory, and as the same user. */
    private void run(String command) throws PostgresException, InterruptedException {
        programs.runIn(local.data().folder(), List.of("sh", "-c", command), COMMAND_LIMIT);
    }

    /** @param path of the file, as {@code %p} says it */
    static String filled(String command, String path, String file) {
        return PLACEHOLDER
                .matcher(command)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "p" -> path;
                            case "f" -> file;
                            case "r" -> BEFORE_ALL;
                            default -> "%";
                        }));
    }

    /** The files of the log that are marked so, the oldest first. */
    private static List<String> marked(Path data, String mark) throws PostgresException {
        Path marks = marks(data);
        try (Stream<Path> files = Files.list(marks)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name ->
                            name.endsWith(mark) && OF_THE_LOG.matcher(name).matches())
                    .map(name -> name.substring(0, name.length() - mark.length()))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new PostgresException(marks + " can't be read: " + e.getMessage(), e);
        }
    }

    private static void settle(Path data, String file) throws PostgresException {
        Path marks = marks(data);
        try {
            Files.move(marks.resolve(file + LEFT), marks.resolve(file + SETTLED), StandardCopyOption.REPLACE_EXISTING);
        } catch (NoSuchFileException e) {
            log.debug("{} has been removed meanwhile", file);
        } catch (IOException e) {
            throw new PostgresException(file + " can't be marked as archived: " + e.getMessage(), e);
        }
    }

    /** Returns the names of the WAL files that are waiting to be archived. */
    static List<String> unarchived(Path data) throws PostgresException {
        return marked(data, LEFT);
    }

    /** Marks nothing as left: of a copy, whose original is looked after itself. */
    static void settleAll(Path data) throws PostgresException {
        for (String file : marked(data, LEFT)) {
            settle(data, file);
        }
    }

    private static Path logOf(Path data) {
        return data.resolve("pg_wal");
    }

    private static Path marks(Path data) {
        return logOf(data).resolve("archive_status");
    }
}
