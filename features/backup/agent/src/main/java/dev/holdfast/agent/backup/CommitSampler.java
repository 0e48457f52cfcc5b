package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.ArchivedCommit;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.UnusableSegment;
import dev.holdfast.model.recovery.WalRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Reads the last commit at each end of the archived WAL, because the time of a file says nothing about its content.
 * Results are cached until a range changes. Thread-safe.
 */
@Component
final class CommitSampler {

    private static final Logger log = LoggerFactory.getLogger(CommitSampler.class);

    private static final int CACHE_CAPACITY = 10_000;

    /** A long transaction can fill thousands of segments, so the steps double after this many without a commit. */
    private static final int CONSECUTIVE_SEGMENTS = 8;

    private static final int MAX_ERRORS_PER_RANGE = 3;

    private record Key(String location, String database, int timeline, long lastSegment, Instant archivedAt) {}

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final SegmentChecker segments;
    private final Map<Key, Optional<ArchivedCommit>> cache = new ConcurrentHashMap<>();

    CommitSampler(LocalServer local, PostgresBinaries binaries) throws IOException {
        ArchivedWal.deleteLeftovers(local.settings().backupDirectory());
        this.local = local;
        this.binaries = binaries;
        this.segments = new SegmentChecker(local, this::open);
    }

    SegmentChecker segments() {
        return segments;
    }

    private ArchivedWal open(Repository repository, BackupCatalog catalog)
            throws IOException, PostgresException, InterruptedException {
        Path data = dataDirectoryOf(catalog.systemIdentifier().orElseThrow());
        return new ArchivedWal(local, binaries, repository, data, catalog.segmentSize());
    }

    /** Returns the catalog with its commits, its unusable segments, and an error for each segment that was unreadable. */
    BackupCatalog addCommits(BackupLocation location, Repository repository, BackupCatalog listed)
            throws InterruptedException {
        if (listed.backups().isEmpty()) {
            return listed;
        }
        BackupCatalog catalog = segments.check(location, repository, listed);
        List<UnusableSegment> unusable = new ArrayList<>(catalog.unusable());
        List<ArchivedCommit> commits = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (WalRange range : catalog.walEnds()) {
            String database = catalog.systemIdentifier().orElseThrow();
            Key key = new Key(location.toString(), database, range.timeline(), range.lastSegment(), range.archivedAt());
            Optional<ArchivedCommit> cached = cache.get(key);
            if (cached != null) {
                cached.ifPresent(commits::add);
            } else {
                List<String> failures = new ArrayList<>();
                List<String> unread = new ArrayList<>();
                Optional<ArchivedCommit> commit = findLastCommit(repository, catalog, range, failures, unread);
                commit.ifPresent(commits::add);
                // If an earlier segment is readable, the fault is not this node's. Later WAL would hide it.
                if (commit.isPresent()) {
                    segments.tryMarkFirstDamaged(repository, catalog, unread.reversed())
                            .ifPresent(unusable::add);
                }
                errors.addAll(failures);
                if (cache.size() >= CACHE_CAPACITY) {
                    cache.clear();
                }
                if (failures.isEmpty()) {
                    cache.put(key, commit);
                }
            }
        }
        return catalog.withCommits(commits, errors.stream().distinct().toList()).withUnusable(unusable);
    }

    private Optional<ArchivedCommit> findLastCommit(
            Repository repository, BackupCatalog catalog, WalRange range, List<String> errors, List<String> unread)
            throws InterruptedException {
        LongFunction<String> names = number -> Timeline.segmentName(range.timeline(), number, catalog.segmentSize());
        Optional<ArchivedCommit> found = Optional.empty();
        try (ArchivedWal wal = open(repository, catalog)) {
            long count = range.lastSegment() - range.firstSegment() + 1;
            for (long back = 0;
                    back < count && found.isEmpty() && errors.size() < MAX_ERRORS_PER_RANGE;
                    back = back < CONSECUTIVE_SEGMENTS ? back + 1 : Math.max(back + 1, Math.min(2 * back, count - 1))) {
                try {
                    // A record is not followed into a segment that could not be read.
                    long segment = range.lastSegment() - back;
                    long lastSegment = errors.isEmpty() ? range.lastSegment() : segment;
                    found = wal.scan(
                                    names,
                                    segment,
                                    lastSegment,
                                    Instant.MAX,
                                    end -> catalog.isJustAfterFork(range.timeline(), end))
                            .last()
                            .map(commit -> new ArchivedCommit(range.timeline(), commit.start(), commit.time()));
                } catch (PostgresException e) {
                    errors.add(Job.describe(e));
                    unread.add(names.apply(range.lastSegment() - back));
                }
            }
        } catch (IOException | PostgresException e) {
            errors.add(
                    "Cannot read the archived WAL on node " + local.settings().node() + ": " + Job.describe(e));
        }
        return found;
    }

    /**
     * pgBackRest fetches WAL only for a data directory whose control file names the database. A node without one, as
     * after the loss of all nodes, gets a directory that has nothing else.
     */
    private synchronized Path dataDirectoryOf(String database)
            throws IOException, PostgresException, InterruptedException {
        if (localDatabase().equals(Optional.of(database))) {
            return local.settings().data();
        }
        Path standIn = local.settings()
                .backupDirectory()
                .resolve("control-" + binaries.majorVersion() + "-" + Long.parseUnsignedLong(database));
        Path control = standIn.resolve("global/pg_control");
        if (Files.notExists(control)) {
            Path template = standIn.resolveSibling("control-template");
            FileTree.delete(standIn);
            FileTree.delete(template);
            try {
                binaries.createDirectory(template);
                binaries.run(
                        "initdb",
                        List.of(
                                "-D",
                                template.toString(),
                                "-U",
                                "postgres",
                                "--no-sync",
                                "--locale=C",
                                "--wal-segsize=1"),
                        Map.of(),
                        local.timeouts().start());
                Path file = template.resolve("global/pg_control");
                DurableFile.replaceContent(file, ControlFile.withSystemIdentifier(Files.readAllBytes(file), database));
                binaries.createDirectory(standIn);
                binaries.createDirectory(standIn.resolve("global"));
                DurableFile.rename(file, control);
            } finally {
                FileTree.delete(template);
            }
        }
        return standIn;
    }

    /** Returns the system identifier of the node's own database, or empty if it has none or it is unreadable. */
    Optional<String> localDatabase() {
        try {
            return Optional.of(local.dataDirectory().readControlFile().systemIdentifier());
        } catch (PostgresException e) {
            log.debug("The node has no readable database", e);
            return Optional.empty();
        }
    }
}
