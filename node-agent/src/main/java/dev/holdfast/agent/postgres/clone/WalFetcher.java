package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.BackupLabel;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches WAL that an upstream has removed from the archive. Tries every repository, in order. Not thread-safe. */
public final class WalFetcher {

    private static final Logger log = LoggerFactory.getLogger(WalFetcher.class);

    /** Relative to a data directory. */
    private static final String TEMPORARY_FILE = "pg_wal/holdfast.fetched";

    /** Applies to each segment. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final EngineSettings settings;
    private final PostgresBinaries binaries;

    public WalFetcher(EngineSettings settings, PostgresBinaries binaries) {
        this.settings = settings;
        this.binaries = binaries;
    }

    /**
     * Returns a {@code restore_command} that restores only the WAL of this history, from the position on.
     *
     * <p>PostgreSQL would follow the newest timeline in the archive, which may have been abandoned. If a segment is
     * missing, it would also take that of an ancestor timeline, which a former primary may have written after the fork.
     *
     * @throws PostgresException if the node has no archive, or its list of repositories cannot be read
     */
    @SuppressWarnings("OrphanedFormatString") // PostgreSQL replaces %f.
    public String restoreCommand(TimelineHistory history, Lsn from, long segmentSize) throws PostgresException {
        StringBuilder command = new StringBuilder("case %f in *.*) exit 1;; ");
        for (String first : history.firstForeignSegments(from, segmentSize)) {
            command.append(timelinePattern(first) + ") test %f '<' " + first + " || exit 1;; ");
        }
        String own = WalDirectory.segmentName(history.timeline(), 0, segmentSize);
        return command + timelinePattern(own) + ") ;; *) exit 1;; esac; " + anyRepository();
    }

    private static String timelinePattern(String segment) {
        return segment.substring(0, 8) + "*";
    }

    /**
     * Checks that the archive returns the segment.
     *
     * @throws PostgresException with the reason, as a clause, if the node has no archive or the segment cannot be fetched
     * @throws InterruptedException if interrupted while the segment is fetched
     */
    public void requireArchived(String segment) throws PostgresException, InterruptedException {
        try {
            Files.delete(fetch(settings.data(), segment));
        } catch (IOException e) {
            throw new PostgresException("it cannot be stored in pg_wal: " + e, e);
        }
    }

    /**
     * Adds the segments that a rewound directory lacks between the start of its recovery and the position. Without them,
     * the server would never become consistent, or would replay its own diverged WAL in their place.
     */
    void completeWal(Path data, TimelineHistory history, Lsn end, long segmentSize)
            throws PostgresException, InterruptedException {
        Optional<BackupLabel> label = BackupLabel.read(data);
        if (label.isEmpty()) {
            return;
        }
        Path wal = data.resolve("pg_wal");
        List<String> missing = new ArrayList<>();
        for (long at = label.get().start().value() / segmentSize * segmentSize; at < end.value(); at += segmentSize) {
            String segment = WalDirectory.segmentName(history.timelineOfSegment(at, segmentSize), at, segmentSize);
            if (!Files.exists(wal.resolve(segment))) {
                missing.add(segment);
            }
        }
        if (missing.size() * segmentSize > wal.toFile().getUsableSpace() / 2) {
            throw new PostgresException("the upstream has removed " + missing.size()
                    + " WAL segments that this node needs, and pg_wal has too little room for them");
        }
        for (String segment : missing) {
            try {
                Path fetched = fetch(data, segment);
                DurableFile.writeOwnedBy(data, wal.resolve("archive_status/" + segment + ".done"), "");
                DurableFile.moveIntoPlace(fetched, wal.resolve(segment));
            } catch (IOException | PostgresException e) {
                throw new PostgresException(
                        "the upstream has removed WAL segment " + segment + ", and " + e.getMessage(), e);
            }
        }
        if (!missing.isEmpty()) {
            log.info("Fetched {} WAL segments from the archive, starting at {}", missing.size(), missing.getFirst());
        }
    }

    /** Runs the command as PostgreSQL does, in the node's data directory, and returns the temporary file. */
    private Path fetch(Path data, String segment) throws IOException, PostgresException, InterruptedException {
        Path fetched = data.resolve(TEMPORARY_FILE);
        String path = data.equals(settings.data()) ? TEMPORARY_FILE : fetched.toString();
        String command = LeftoverWalArchiver.expandPlaceholders(anyRepository(), path, segment);
        Files.deleteIfExists(fetched);
        try {
            binaries.runIn(settings.data(), List.of("sh", "-c", command), TIMEOUT);
        } catch (PostgresException e) {
            Files.deleteIfExists(fetched);
            // The message has the command, which may contain a secret.
            log.warn("Cannot restore {}: {}", segment, e.getMessage());
            throw new PostgresException("the archive lacks it or cannot be read (see the agent's log)", e);
        }
        return fetched;
    }

    private String anyRepository() throws PostgresException {
        List<String> commands;
        try {
            commands = settings.restoreCommands();
        } catch (IOException e) {
            throw new PostgresException("the list of backup repositories cannot be read: " + e, e);
        }
        if (commands.isEmpty()) {
            throw new PostgresException("this node has no archive to restore it from");
        }
        return commands.stream().map(command -> "( " + command + " )").collect(Collectors.joining(" || "));
    }
}
