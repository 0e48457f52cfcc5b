package dev.holdfast.model.recovery;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The backups and archived WAL of one cluster, as listed from the repository.
 *
 * @param systemIdentifier of the database; empty if the repository has not been initialized for the cluster
 * @param segmentSize in bytes
 * @param backups oldest first
 * @param histories the timelines whose history file is archived
 * @param commits the last commits that were read from the {@link #walEnds}; a listing alone has none
 * @param walErrors why segments at those ends could not be read
 * @param unusable the segments in {@code wal} that recovery must not read; default none
 * @param tablespaces the parts of the WAL in which the database had a tablespace; default none
 */
public record BackupCatalog(
        Optional<String> systemIdentifier,
        long segmentSize,
        List<Backup> backups,
        List<WalRange> wal,
        List<Timeline> histories,
        List<ArchivedCommit> commits,
        List<String> walErrors,
        List<UnusableSegment> unusable,
        List<TablespaceUse> tablespaces) {

    public static final long DEFAULT_SEGMENT_SIZE = 16L << 20;

    public static final BackupCatalog EMPTY =
            new BackupCatalog(Optional.empty(), DEFAULT_SEGMENT_SIZE, List.of(), List.of(), List.of());

    public BackupCatalog {
        backups = List.copyOf(backups);
        wal = List.copyOf(wal);
        histories = List.copyOf(histories);
        commits = List.copyOf(commits);
        walErrors = List.copyOf(walErrors);
        unusable = List.copyOf(requireNonNullElse(unusable, List.of()));
        tablespaces = List.copyOf(requireNonNullElse(tablespaces, List.of()));
    }

    /** Creates a catalog whose WAL has not been read. */
    public BackupCatalog(
            Optional<String> systemIdentifier,
            long segmentSize,
            List<Backup> backups,
            List<WalRange> wal,
            List<Timeline> histories) {
        this(systemIdentifier, segmentSize, backups, wal, histories, List.of(), List.of(), List.of(), List.of());
    }

    public BackupCatalog withCommits(List<ArchivedCommit> read, List<String> errors) {
        return new BackupCatalog(
                systemIdentifier, segmentSize, backups, wal, histories, read, errors, unusable, tablespaces);
    }

    public BackupCatalog withTablespaces(List<TablespaceUse> uses) {
        return new BackupCatalog(
                systemIdentifier, segmentSize, backups, wal, histories, commits, walErrors, unusable, uses);
    }

    /** Returns the first use of a tablespace that a recovery from the backup along the timeline reaches. */
    Optional<TablespaceUse> tablespaceAfter(Backup backup, Timeline timeline) {
        return tablespaces.stream()
                .filter(use -> use.follows(backup, timeline))
                .min(Comparator.comparing(TablespaceUse::from));
    }

    /** Returns a copy with these unusable segments, except those that the archive does not have. */
    public BackupCatalog withUnusable(List<UnusableSegment> segments) {
        List<UnusableSegment> archived = segments.stream()
                .filter(each -> hasSegment(each.timeline(), each.segment()))
                .distinct()
                .toList();
        return new BackupCatalog(
                systemIdentifier, segmentSize, backups, wal, histories, commits, walErrors, archived, tablespaces);
    }

    /** Returns whether the archive has the segment, usable or not. */
    public boolean hasSegment(int timeline, long segment) {
        return wal.stream().anyMatch(range -> range.contains(timeline, segment));
    }

    /** Returns the unusable segments in the history of a timeline. */
    Stream<UnusableSegment> unusableIn(Timeline timeline) {
        return unusable.stream().filter(each -> timeline.ownerOf(each.segment(), segmentSize) == each.timeline());
    }

    /** Returns each timeline start whose segment is archived and is the one that a recovery would read there. */
    public List<Timeline.Start> archivedStarts() {
        return histories.stream()
                .flatMap(history -> history.lineage().stream()
                        .skip(1)
                        .filter(start -> history.ownerOf(segmentOf(start.at()), segmentSize) == start.timeline()))
                .distinct()
                .filter(start -> hasSegment(start.timeline(), segmentOf(start.at())))
                .toList();
    }

    /**
     * Returns each range at whose end a recovery can run out of WAL, newest first: the listed ranges, and their parts
     * before each fork and each unusable segment.
     */
    public List<WalRange> walEnds() {
        List<WalRange> ends = new ArrayList<>(wal);
        for (Timeline history : histories) {
            long fork = segmentOf(history.start().at());
            rangeOf(history, fork - 1)
                    .filter(range -> range.lastSegment() >= fork)
                    .ifPresent(range -> ends.add(
                            new WalRange(range.timeline(), range.firstSegment(), fork - 1, range.archivedAt())));
        }
        for (UnusableSegment each : unusable) {
            wal.stream()
                    .filter(range ->
                            range.contains(each.timeline(), each.segment()) && range.firstSegment() < each.segment())
                    .forEach(range -> ends.add(new WalRange(
                            range.timeline(), range.firstSegment(), each.segment() - 1, range.archivedAt())));
        }
        ends.sort(Comparator.comparingInt(WalRange::timeline)
                .thenComparingLong(WalRange::lastSegment)
                .reversed());
        return ends.stream().distinct().toList();
    }

    public Optional<Backup> backup(String label) {
        return backups.stream().filter(backup -> backup.label().equals(label)).findFirst();
    }

    public Optional<Backup> snapshot(String name) {
        return backups.stream()
                .filter(backup -> backup.snapshot().equals(Optional.of(name)))
                .findFirst();
    }

    /**
     * Describes the corrupt backups that need attention. Invalid pages come from the database, so they need none once a
     * later backup is free of them. Damage in the repository is reported until the backup is repaired or deleted.
     */
    public List<String> findCorruptBackups() {
        List<String> problems = new ArrayList<>();
        for (Backup backup : backups) {
            if (backup.corrupt() && !backup.hasDefect(BackupDefect.Kind.INVALID_PAGES)) {
                problems.add(backup.describeCorruption());
            }
        }
        backups.reversed().stream()
                .takeWhile(Backup::corrupt)
                .filter(backup -> backup.hasDefect(BackupDefect.Kind.INVALID_PAGES))
                .findFirst()
                .ifPresent(backup ->
                        problems.add(backup.describeCorruption() + " Repair the database, and take a backup."));
        return problems;
    }

    /**
     * Describes the failed verifications that still count. One ends when its mark is cleared, or when a later backup has
     * been verified that ended after the position of the failure.
     */
    public List<String> findFailedVerifications() {
        List<String> problems = new ArrayList<>();
        for (int index = 0; index < backups.size(); index++) {
            Backup failed = backups.get(index);
            if (failed.hasDefect(BackupDefect.Kind.FAILED_VERIFICATION)) {
                BackupDefect defect = failed.defect().orElseThrow();
                Lsn position = defect.position().orElse(Lsn.ZERO);
                if (backups.subList(index + 1, backups.size()).stream()
                        .filter(later ->
                                later.verifiedAt().isPresent() && later.defect().isEmpty())
                        .noneMatch(later -> later.timeline() > failed.timeline()
                                || !later.stopLsn().isBefore(position))) {
                    problems.add("Backup " + failed.label() + " has not passed since. " + defect.detail());
                }
            }
        }
        return problems;
    }

    /** Returns the IDs of all timelines that have a history file, WAL or a backup. */
    public NavigableSet<Integer> timelineIds() {
        NavigableSet<Integer> ids = new TreeSet<>();
        histories.forEach(history -> ids.add(history.id()));
        wal.forEach(range -> ids.add(range.timeline()));
        backups.forEach(backup -> ids.add(backup.timeline()));
        return ids;
    }

    /** A history file repeats those of its ancestors, so it can take the place of one that is missing. */
    Timeline timeline(int id) {
        return histories.stream()
                .filter(history -> history.id() == id && history.hasHistory())
                .findFirst()
                .or(() -> histories.stream()
                        .filter(history -> history.forkFrom(id).isPresent())
                        .map(history -> history.ancestor(id))
                        .findFirst())
                .orElseGet(() -> Timeline.withoutHistory(id));
    }

    /**
     * Returns whether another timeline forked from this one in the segment of the LSN, and not after it. A former primary
     * can archive that segment unfinished, and the history that continues does not need it.
     */
    public boolean isJustAfterFork(int timeline, Lsn lsn) {
        return histories.stream()
                .map(Timeline::lineage)
                .filter(lineage ->
                        lineage.size() > 1 && lineage.get(lineage.size() - 2).timeline() == timeline)
                .map(lineage -> lineage.getLast().at())
                .anyMatch(fork -> segmentOf(fork) == segmentOf(lsn) && !lsn.isBefore(fork));
    }

    long segmentOf(Lsn lsn) {
        return lsn.value() / segmentSize;
    }

    /** Returns the segment with the last byte of WAL that the backup needs. */
    long lastSegmentOf(Backup backup) {
        return (backup.stopLsn().value() - 1) / segmentSize;
    }

    Optional<WalRange> rangeOf(Timeline timeline, long segment) {
        int owner = timeline.ownerOf(segment, segmentSize);
        return wal.stream().filter(range -> range.contains(owner, segment)).findFirst();
    }

    /** Returns the file name of a segment in the history of a timeline. */
    String segmentName(Timeline timeline, long segment) {
        return Timeline.segmentName(timeline.ownerOf(segment, segmentSize), segment, segmentSize);
    }
}
