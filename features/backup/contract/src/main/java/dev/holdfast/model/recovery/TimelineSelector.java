package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which archived timelines are the cluster's. The highest ID proves nothing, because any copy of the database
 * that can write to the repository creates a higher one when it is promoted.
 */
final class TimelineSelector {

    private final BackupCatalog catalog;
    private final NavigableSet<Integer> ids;

    /** Empty also if the repository holds another database, whose timeline IDs are unrelated. */
    private final Optional<ClusterHistory> known;

    private final Optional<String> otherDatabase;

    TimelineSelector(BackupCatalog catalog, Optional<ClusterHistory> history) {
        this.catalog = catalog;
        this.ids = catalog.timelineIds();
        this.otherDatabase = history.flatMap(ClusterHistory::systemIdentifier)
                .flatMap(own -> catalog.systemIdentifier()
                        .filter(stored -> !stored.equals(own))
                        .map(stored ->
                                "The repository holds backups of another database (system identifier %s, not %s)."
                                        .formatted(stored, own)));
        this.known = otherDatabase.isEmpty() ? history : Optional.empty();
    }

    /** Returns the timeline of the known primary, or else the highest one. */
    Timeline current() {
        if (known.isEmpty()) {
            return catalog.timeline(ids.isEmpty() ? 1 : ids.last());
        }
        // The newest history files may be lost, or not archived yet.
        Timeline timeline = catalog.timeline(known.get().lineage().getFirst().timeline());
        for (Timeline.Start start : known.get().lineage()) {
            Timeline archived = catalog.timeline(start.timeline());
            boolean isArchived = archived.hasHistory() && archived.start().equals(start);
            timeline = isArchived || start.at().equals(Lsn.ZERO) || start.timeline() == timeline.id()
                    ? archived
                    : timeline.child(start);
        }
        return timeline;
    }

    /**
     * Returns the timeline to follow. A time before a restore refers to the data that this restore replaced.
     *
     * @param primaryIsRunning whether the known primary is confirmed to be still on its timeline
     */
    Timeline select(RecoveryTarget target, boolean primaryIsRunning) throws UnrecoverableTargetException {
        if (target.timeline().isPresent()) {
            int id = target.timeline().get();
            if (id == current().id() && findReusedId().isEmpty()) {
                return current();
            }
            if (!ids.contains(id)) {
                throw new UnrecoverableTargetException(
                        "The repository has no timeline " + id + "; it has " + ids + ".");
            }
            return catalog.timeline(id);
        }
        Optional<String> ambiguity = findAmbiguity(primaryIsRunning);
        if (ambiguity.isPresent()) {
            throw new UnrecoverableTargetException(
                    ambiguity.get() + " Set target.timeline to the one to restore; the repository has " + ids + ".");
        }
        return target.time()
                .flatMap(time -> ownRestores()
                        .filter(restore -> time.isBefore(restore.at()))
                        .min(Comparator.comparingInt(Timeline.Restore::timeline)))
                .flatMap(this::replacedBy)
                .map(catalog::timeline)
                .orElseGet(this::current);
    }

    /** Returns why the timeline cannot be chosen without the operator, or empty if it can. */
    Optional<String> findAmbiguity(boolean primaryIsRunning) {
        Optional<String> problem = otherDatabase.or(this::findReusedId);
        if (problem.isPresent() || (known.isPresent() && primaryIsRunning)) {
            return problem;
        }
        return rivals().findFirst()
                .map(id -> "The repository does not show whether the cluster continued on timeline %d or %d."
                        .formatted(
                                Math.min(id, current().id()),
                                Math.max(id, current().id())));
    }

    /** Returns the last timeline of each history that can be the cluster's, in the order of their IDs. */
    List<Timeline> branches() {
        NavigableMap<Integer, Timeline> branches = ownBranches();
        if (known.isEmpty()) {
            rivals().forEach(id -> branches.putIfAbsent(id, catalog.timeline(id)));
        }
        if (findReusedId().isPresent()) {
            branches.remove(current().id());
        }
        return List.copyOf(branches.values());
    }

    /** Describes what makes the repository's timelines differ from the cluster's. */
    List<String> findProblems() {
        List<String> problems = new ArrayList<>();
        if (known.isEmpty()) {
            findAmbiguity(false).ifPresent(reason -> problems.add(reason + " A restore requires target.timeline."));
            return problems;
        }
        findReusedId().ifPresent(problems::add);
        foreign()
                .forEach(id -> problems.add(("The repository has timeline %d, which the cluster never had; its primary"
                                + " is on timeline %d. Another server has archived to this repository.")
                        .formatted(id, current().id())));
        int id = current().id();
        boolean needsHistory = catalog.wal().stream().anyMatch(range -> range.timeline() == id)
                && catalog.backups().stream().anyMatch(backup -> backup.timeline() < id)
                && catalog.backups().stream().noneMatch(backup -> backup.timeline() == id);
        if (needsHistory && !catalog.timeline(id).hasHistory()) {
            problems.add("The history file of timeline " + id + " is missing from the archive; take a full backup.");
        }
        return problems;
    }

    /** Returns the current timeline and those that the cluster's restores replaced. */
    private NavigableMap<Integer, Timeline> ownBranches() {
        NavigableMap<Integer, Timeline> branches = new TreeMap<>();
        Deque<Timeline> open = new ArrayDeque<>(List.of(current()));
        while (!open.isEmpty()) {
            Timeline timeline = open.pop();
            if (branches.putIfAbsent(timeline.id(), timeline) == null) {
                timeline.restores().stream()
                        .flatMap(restore -> replacedBy(restore).stream())
                        .forEach(id -> open.add(catalog.timeline(id)));
                // Without a history file, nothing else refers to the earlier timelines.
                Optional.ofNullable(ids.lower(timeline.lineage().getFirst().timeline()))
                        .ifPresent(id -> open.add(catalog.timeline(id)));
            }
        }
        return branches;
    }

    private Stream<Timeline.Restore> ownRestores() {
        return ownBranches().values().stream().flatMap(branch -> branch.restores().stream());
    }

    private Optional<Integer> replacedBy(Timeline.Restore restore) {
        return restore.replaced().or(() -> Optional.ofNullable(ids.lower(restore.timeline())));
    }

    /** A lower ID outside the cluster's history may be that of a failed promotion, and no promotion takes it again. */
    private Stream<Integer> foreign() {
        return known.stream()
                .flatMap(history ->
                        ids.tailSet(Math.max(history.highestTimeline(), history.timeline()), false).stream());
    }

    private Optional<String> findReusedId() {
        return findForeignHistoryFile().or(this::findForeignSegments);
    }

    /**
     * A promotion overwrites another server's history file, but not its segments. They begin before the fork, and their
     * commits are older than the parent timeline's.
     */
    private Optional<String> findForeignSegments() {
        Timeline current = current();
        long fork = catalog.segmentOf(current.start().at());
        return catalog.rangeOf(current, fork)
                .filter(range -> range.firstSegment() < fork)
                .flatMap(this::lastCommitOf)
                .filter(last -> catalog.commits().stream()
                        .anyMatch(commit -> commit.time().isAfter(last.time())
                                && current.forkFrom(commit.timeline())
                                        .filter(commit.lsn()::isBefore)
                                        .isPresent()))
                .map(_ -> "Two servers have used timeline ID %d: the archived WAL is older than that timeline."
                        .formatted(current.id()));
    }

    private Optional<String> findForeignHistoryFile() {
        return known.map(history -> history.lineage().getLast())
                .filter(start -> !start.at().equals(Lsn.ZERO))
                .flatMap(start -> Optional.of(catalog.timeline(start.timeline()))
                        .filter(archived ->
                                archived.hasHistory() && !archived.start().equals(start))
                        .map(archived -> ("Two servers have used timeline ID %d: the primary's began at LSN %s, and"
                                        + " the archived one at LSN %s.")
                                .formatted(
                                        start.timeline(),
                                        start.at(),
                                        archived.start().at())));
    }

    /** Returns the timelines on which the cluster may have continued instead of the current one. */
    private Stream<Integer> rivals() {
        Timeline current = current();
        if (known.isPresent()) {
            // A store that was restored from a snapshot does not know the failovers since then.
            return foreign()
                    .filter(id -> catalog.timeline(id).forkFrom(current.id()).isPresent()
                            && !hasWalOutside(current.id(), catalog.timeline(id)));
        }
        return ids.headSet(current.id(), false).stream()
                .filter(id -> hasWalOutside(id, current) && !endedBeforeReplacement(id, current));
    }

    /** Returns whether a timeline may have archived commits that the other history lacks. */
    private boolean hasWalOutside(int id, Timeline other) {
        Lsn fork = other.forkFrom(id).orElse(Lsn.ZERO);
        long forkSegment = catalog.segmentOf(fork);
        return lastRangeOf(id)
                .filter(range -> range.lastSegment() > forkSegment
                        || (range.lastSegment() == forkSegment
                                && lastCommitOf(range)
                                        .filter(commit -> commit.lsn().isBefore(fork))
                                        .isEmpty()))
                .isPresent();
    }

    /** A restore by Holdfast, or a backup, shows that the cluster was on a later timeline at that time. */
    private boolean endedBeforeReplacement(int id, Timeline current) {
        WalRange range = lastRangeOf(id).orElseThrow();
        // No commit can be later than the upload of its segment.
        Instant end = lastCommitOf(range).map(ArchivedCommit::time).orElse(range.archivedAt());
        return Stream.concat(
                        ownRestores().map(restore -> Map.entry(restore.timeline(), restore.at())),
                        catalog.backups().stream()
                                .filter(candidate -> candidate.isAncestorOf(current))
                                .map(backup -> Map.entry(backup.timeline(), backup.startedAt())))
                .anyMatch(event -> event.getKey() > id && event.getValue().isAfter(end));
    }

    private Optional<WalRange> lastRangeOf(int id) {
        return catalog.wal().stream()
                .filter(range -> range.timeline() == id)
                .max(Comparator.comparingLong(WalRange::lastSegment));
    }

    private Optional<ArchivedCommit> lastCommitOf(WalRange range) {
        return catalog.commits().stream()
                .filter(commit -> range.contains(commit.timeline(), catalog.segmentOf(commit.lsn())))
                .max(Comparator.comparing(ArchivedCommit::lsn));
    }
}
