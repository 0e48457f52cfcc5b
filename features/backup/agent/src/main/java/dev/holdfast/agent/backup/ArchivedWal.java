package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.backup.storage.WalFiles;
import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Fetches segments from a repository into a temporary directory, and scans them for commits. Not thread-safe. */
final class ArchivedWal implements AutoCloseable {

    private static final String PREFIX = "fetched-";
    private static final AtomicLong INSTANCES = new AtomicLong();
    private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(2);

    private final PostgresBinaries binaries;
    private final Repository repository;
    private final Path directory;
    private final long segmentSize;

    /** {@code data} is a data directory of the same database, of which only the control file is read. */
    ArchivedWal(LocalServer local, PostgresBinaries binaries, Repository repository, Path data, long segmentSize)
            throws IOException, PostgresException {
        String script = repository.restoreScript(data);
        this.binaries = binaries;
        this.repository = repository;
        this.directory = local.settings().backupDirectory().resolve(PREFIX + INSTANCES.incrementAndGet());
        this.segmentSize = segmentSize;
        binaries.createDirectory(directory);
        DurableFile.write(directory.resolve("restore"), script);
    }

    /** Deletes the directories that an earlier agent process left behind. */
    static void deleteLeftovers(Path backupDirectory) throws IOException {
        if (FileTree.exists(backupDirectory)) {
            for (Path leftover : FileTree.list(backupDirectory, PREFIX + "*")) {
                FileTree.delete(leftover);
            }
        }
    }

    /**
     * Scans a segment up to the first commit after the limit.
     *
     * @param names the file name of each segment number
     * @param lastSegment the last one in which a record may continue
     * @throws PostgresException if the segment cannot be fetched or is damaged
     */
    SegmentScan scan(LongFunction<String> names, long segment, long lastSegment, Instant limit)
            throws IOException, PostgresException, InterruptedException {
        return scan(names, segment, lastSegment, limit, _ -> false);
    }

    /**
     * Scans a segment that may be unfinished.
     *
     * @param mayEndAt whether the WAL can end at this LSN without being damaged
     * @throws PostgresException if the segment cannot be fetched or is damaged
     */
    SegmentScan scan(LongFunction<String> names, long segment, long lastSegment, Instant limit, Predicate<Lsn> mayEndAt)
            throws IOException, PostgresException, InterruptedException {
        SegmentScan scan = read(names, segment, lastSegment, limit, _ -> {});
        requireValid(names.apply(segment), scan, mayEndAt);
        return scan;
    }

    /**
     * Returns the commits that start in a segment, up to any invalid record.
     *
     * @throws PostgresException if the segment cannot be fetched
     */
    List<SegmentScan.Commit> readCommits(LongFunction<String> names, long segment, long lastSegment)
            throws IOException, PostgresException, InterruptedException {
        List<SegmentScan.Commit> commits = new ArrayList<>();
        read(names, segment, lastSegment, Instant.MAX, commit -> {
            // A segment is scanned again if its last record continues in the next one.
            if (commits.isEmpty() || commits.getLast().start().isBefore(commit.start())) {
                commits.add(commit);
            }
        });
        return commits;
    }

    private SegmentScan read(
            LongFunction<String> names,
            long segment,
            long lastSegment,
            Instant limit,
            Consumer<SegmentScan.Commit> commits)
            throws IOException, PostgresException, InterruptedException {
        List<String> fetched = new ArrayList<>();
        try {
            SegmentScan scan;
            do {
                fetched.add(names.apply(segment + fetched.size()));
                fetch(fetched.getLast());
                scan = SegmentScan.of(directory, fetched, new Lsn(segment * segmentSize), limit, commits);
            } while (scan.ending() == SegmentScan.Ending.CONTINUED && segment + fetched.size() <= lastSegment);
            return scan;
        } finally {
            for (String name : fetched) {
                Files.deleteIfExists(directory.resolve(name));
            }
        }
    }

    /**
     * Checks the checksum of a segment and the records that lie within it.
     *
     * @throws PostgresException if the segment cannot be fetched or is damaged
     */
    void verify(String name, Predicate<Lsn> mayEndAt) throws IOException, PostgresException, InterruptedException {
        try {
            fetch(name);
            repository.verifySegment(name, directory.resolve(name));
            Lsn start = new Lsn(WalFiles.segmentNumber(name, segmentSize) * segmentSize);
            requireValid(name, SegmentScan.of(directory, List.of(name), start, Instant.MAX), mayEndAt);
        } finally {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private static void requireValid(String name, SegmentScan scan, Predicate<Lsn> mayEndAt) throws PostgresException {
        if (scan.ending() == SegmentScan.Ending.INVALID_RECORD && !mayEndAt.test(scan.end())) {
            throw new PostgresException(
                    "WAL segment %s is damaged: it has no valid record at LSN %s.".formatted(name, scan.end()));
        }
    }

    /** Fetches the first segment of a timeline, and applies {@link WalDirectory#readTimelineSwitch} to it. */
    Optional<Integer> readTimelineSwitch(Timeline.Start start)
            throws IOException, PostgresException, InterruptedException {
        String name = WalDirectory.segmentName(start.timeline(), start.at().value(), segmentSize);
        try {
            fetch(name);
            return WalDirectory.readTimelineSwitch(directory, start, segmentSize);
        } finally {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private void fetch(String name) throws IOException, PostgresException, InterruptedException {
        Path file = directory.resolve(name);
        try {
            binaries.runIn(directory, List.of("sh", "restore", name, file.toString()), FETCH_TIMEOUT);
        } catch (PostgresException e) {
            throw new PostgresException("Cannot fetch WAL segment " + name + " from the archive: " + e.getMessage(), e);
        }
        if (Files.size(file) != segmentSize) {
            throw new PostgresException("WAL segment " + name + " is damaged: it has " + Files.size(file) + " bytes.");
        }
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(directory);
    }
}
