package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.backup.storage.WalFiles;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.UnusableSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds archived segments that recovery must not read. Damage is marked in the repository, where every node finds it. A
 * marked segment is read again for each listing, so a repair or a passing read error leaves no mark. Thread-safe.
 */
final class SegmentChecker {

    private static final Logger log = LoggerFactory.getLogger(SegmentChecker.class);

    private static final int CACHE_CAPACITY = 10_000;

    /** More than the size of a record that switches the timeline, in bytes. */
    private static final int MAX_SWITCH_SIZE = 256;

    interface Opener {
        ArchivedWal open(Repository repository, BackupCatalog catalog)
                throws IOException, PostgresException, InterruptedException;
    }

    private record Key(String location, Optional<String> database, Timeline.Start start) {}

    private final LocalServer local;
    private final Opener opener;

    /** The checksums of the archived timeline switches that agreed with their history. */
    private final Map<Key, Integer> switches = new ConcurrentHashMap<>();

    SegmentChecker(LocalServer local, Opener opener) {
        this.local = local;
        this.opener = opener;
    }

    /** Returns the catalog with the marked segments that are still damaged, and with those of another server. */
    BackupCatalog check(BackupLocation location, Repository repository, BackupCatalog catalog)
            throws InterruptedException {
        List<UnusableSegment> unusable = new ArrayList<>();
        for (UnusableSegment marked : catalog.unusable()) {
            if (!unmarkIfIntact(repository, catalog, marked)) {
                unusable.add(marked);
            }
        }
        for (Timeline.Start start : catalog.archivedStarts()) {
            long segment = start.at().value() / catalog.segmentSize();
            // The record can otherwise continue in a segment that is not archived yet.
            if ((start.at().value() + MAX_SWITCH_SIZE) / catalog.segmentSize() == segment) {
                findForeignSwitch(location, repository, catalog, start)
                        .ifPresent(reason -> unusable.add(new UnusableSegment(start.timeline(), segment, reason)));
            }
        }
        return catalog.withUnusable(unusable);
    }

    /**
     * Reads the segments in order, and marks the first one that is damaged or cannot be fetched.
     *
     * @return its name, or empty if all are intact
     * @throws PostgresException if the mark cannot be written
     */
    Optional<String> markFirstDamaged(Repository repository, BackupCatalog catalog, List<String> names)
            throws IOException, PostgresException, InterruptedException {
        for (String name : names) {
            if (!isIntact(repository, catalog, name)) {
                repository.markSegment(name, true);
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** Like {@link #markFirstDamaged}, for a caller that reports its own failure to read the segments. */
    Optional<UnusableSegment> tryMarkFirstDamaged(Repository repository, BackupCatalog catalog, List<String> names)
            throws InterruptedException {
        try {
            return markFirstDamaged(repository, catalog, names)
                    .map(name -> WalFiles.damaged(name, catalog.segmentSize()));
        } catch (IOException | PostgresException e) {
            log.warn("Cannot record which of the WAL segments {} is damaged", names, e);
            return Optional.empty();
        }
    }

    private boolean unmarkIfIntact(Repository repository, BackupCatalog catalog, UnusableSegment marked)
            throws InterruptedException {
        String name = Timeline.segmentName(marked.timeline(), marked.segment(), catalog.segmentSize());
        boolean isIntact = false;
        try {
            isIntact = isIntact(repository, catalog, name);
            if (isIntact) {
                repository.markSegment(name, false);
            }
        } catch (IOException | PostgresException e) {
            log.warn("Cannot update the mark of WAL segment {}", name, e);
        }
        return isIntact;
    }

    private boolean isIntact(Repository repository, BackupCatalog catalog, String name)
            throws IOException, PostgresException, InterruptedException {
        int timeline = Math.toIntExact(WalDirectory.timelineOf(name));
        try (ArchivedWal wal = opener.open(repository, catalog)) {
            try {
                wal.verify(name, end -> catalog.isJustAfterFork(timeline, end));
                return true;
            } catch (PostgresException e) {
                log.info("WAL segment {} is unusable: {}", name, e.getMessage());
                return false;
            }
        }
    }

    /**
     * Returns why the first segment of a timeline cannot be trusted. Two servers can take the same ID, and the archive
     * then has the history file of the later one and the segments of the earlier one. PostgreSQL would replay them.
     */
    private Optional<String> findForeignSwitch(
            BackupLocation location, Repository repository, BackupCatalog catalog, Timeline.Start start)
            throws InterruptedException {
        Key key = new Key(location.toString(), catalog.systemIdentifier(), start);
        try {
            Optional<Integer> archived = Optional.ofNullable(switches.remove(key));
            if (archived.isEmpty()) {
                try (ArchivedWal wal = opener.open(repository, catalog)) {
                    archived = wal.readTimelineSwitch(start);
                }
            }
            if (archived.isEmpty()
                    || !readOwnSwitch(location, catalog, start).stream().allMatch(archived.get()::equals)) {
                return Optional.of("was archived by another server that also used timeline ID " + start.timeline());
            }
            if (switches.size() >= CACHE_CAPACITY) {
                switches.clear();
            }
            switches.put(key, archived.get());
            return Optional.empty();
        } catch (IOException | PostgresException e) {
            return Optional.of("cannot be read (" + Job.describe(e) + ")");
        }
    }

    /** If both servers forked at the same LSN, only a node that archives to this repository can tell them apart. */
    private Optional<Integer> readOwnSwitch(BackupLocation location, BackupCatalog catalog, Timeline.Start start)
            throws IOException {
        if (new ArchiveScripts(local.settings()).read(location).isEmpty()) {
            return Optional.empty();
        }
        try {
            return local.walDirectory().readTimelineSwitch(start, catalog.segmentSize());
        } catch (PostgresException e) {
            log.debug("The node's own first segment of timeline {} is being replaced", start.timeline(), e);
            return Optional.empty();
        }
    }
}
