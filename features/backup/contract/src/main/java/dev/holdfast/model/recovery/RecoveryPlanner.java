package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Selects the backup and the WAL for a recovery target. It checks that the WAL is continuous, because PostgreSQL treats
 * a missing segment as the end of the archive, and pgBackRest's own checks do not report it.
 */
public final class RecoveryPlanner {

    private final BackupCatalog catalog;
    private final TimelineSelector timelines;

    /** Creates a planner for a cluster whose history is unknown. */
    public RecoveryPlanner(BackupCatalog catalog) {
        this(catalog, Optional.empty());
    }

    /** Without a history, the timeline is inferred from the repository if that is unambiguous. */
    public RecoveryPlanner(BackupCatalog catalog, Optional<ClusterHistory> history) {
        this.catalog = catalog;
        this.timelines = new TimelineSelector(catalog, history);
    }

    /**
     * Plans a recovery.
     *
     * @param archiveIsGrowing whether a primary will archive its current segment first, so that the target may be after
     *     the end of the archive
     * @throws UnrecoverableTargetException if the target cannot be reached, or needs {@code timeline}
     */
    public RecoveryPlan plan(RecoveryTarget target, boolean archiveIsGrowing) throws UnrecoverableTargetException {
        if (catalog.backups().isEmpty()) {
            throw new UnrecoverableTargetException("The repository has no backup of this cluster.");
        }
        if (target.snapshot().isPresent()) {
            RecoveryPlan plan = planSnapshot(target.snapshot().get());
            requireNoTablespace(plan.backup(), plan.timeline(), target);
            return plan;
        }
        Timeline timeline = timelines.select(target, archiveIsGrowing);
        RecoveryPlan plan = requireOwnWal(selectBackup(target, timeline), timeline);
        requireNoTablespace(plan.backup(), timeline, target);
        boolean beyondWal = target.time().filter(plan.archivedUntil()::isBefore).isPresent()
                || target.lsn().filter(lsn -> !lsn.isBefore(plan.endLsn())).isPresent();
        if (plan.missingSegment().isPresent() && (beyondWal || target.replaysAllWal())) {
            throw new UnrecoverableTargetException(describeGap(plan) + " " + describeWindows());
        }
        if (beyondWal
                && !(archiveIsGrowing && timeline.id() == timelines.current().id())) {
            throw outsideWindow(
                    target, target.time().map(this::describeUnarchived).orElse("after the end of the archived WAL"));
        }
        return plan;
    }

    /** The creation of a tablespace is not located exactly, so a target that names its backup is attempted. */
    private void requireNoTablespace(Backup backup, Timeline timeline, RecoveryTarget target)
            throws UnrecoverableTargetException {
        Optional<TablespaceUse> use = catalog.tablespaceAfter(backup, timeline);
        if (use.isPresent() && target.backup().isEmpty() && !use.get().allows(backup, target)) {
            throw new UnrecoverableTargetException(use.get().describe() + " " + describeWindows()
                    + " If the target precedes CREATE TABLESPACE, set target.backup to attempt it. Otherwise, see"
                    + " \"Without Holdfast\" in the backup guide.");
        }
    }

    /** Describes the tablespace that keeps the newest backup from restoring the latest data, if there is one. */
    public Optional<String> findTablespaceProblem() {
        Timeline timeline = timelines.current();
        return backupsOn(timeline).reversed().stream()
                .findFirst()
                .flatMap(backup -> catalog.tablespaceAfter(backup, timeline))
                .map(use -> use.describe() + " Take a full backup.");
    }

    /** Retention can remove the WAL of a replaced timeline and keep one of its backups. */
    private String describeUnarchived(Instant time) {
        List<RecoveryWindow> windows = windows();
        long later =
                windows.stream().filter(window -> time.isBefore(window.from())).count();
        if (later == 0) {
            return "after the last commit in the archived WAL";
        }
        return later == windows.size() ? "before the oldest recovery window" : "between two recovery windows";
    }

    /**
     * Checks that the backup can be restored up to its own end. Later WAL does not matter: with asynchronous archiving, a
     * listing can show a segment whose predecessor is still being uploaded.
     *
     * @throws UnrecoverableTargetException if its own WAL is missing, or it is not in the history of its timeline
     */
    public void requireRestorable(Backup backup) throws UnrecoverableTargetException {
        Timeline own = catalog.timeline(backup.timeline());
        requireOwnWal(selectBackup(RecoveryTarget.LATEST.withBackup(Optional.of(backup.label())), own), own);
    }

    /**
     * Returns the windows of the cluster's timeline and of those that its restores replaced, oldest first. A backup has
     * none until a later commit is known to be archived.
     */
    public List<RecoveryWindow> windows() {
        List<RecoveryWindow> windows = new ArrayList<>();
        for (Timeline timeline : timelines.branches()) {
            long covered = -1;
            for (Backup backup : plausiblyDated(timeline)) {
                Optional<TablespaceUse> use = catalog.tablespaceAfter(backup, timeline);
                boolean hasTablespace = use.filter(found -> found.from().isBefore(backup.stopLsn()))
                        .isPresent();
                Optional<RecoveryPlan> plan = catalog.lastSegmentOf(backup) > covered && !hasTablespace
                        ? followWal(backup, timeline)
                        : Optional.empty();
                if (plan.isPresent()) {
                    Optional<TablespaceUse> limit =
                            use.filter(found -> found.from().isBefore(plan.get().endLsn()));
                    covered = limit.map(found -> (found.from().value() - 1) / catalog.segmentSize())
                            .orElse(plan.get().lastSegment());
                    window(plan.get(), timeline, limit).ifPresent(windows::add);
                }
            }
        }
        return windows;
    }

    /**
     * Returns the plan that recovers the most of the cluster's timeline, or empty if no backup can be restored to the end
     * of its WAL.
     */
    public Optional<RecoveryPlan> furthestPlan() {
        Timeline timeline = timelines.current();
        return backupsOn(timeline).reversed().stream()
                .filter(backup -> catalog.tablespaceAfter(backup, timeline).isEmpty())
                .flatMap(backup -> followWal(backup, timeline).stream())
                .findFirst();
    }

    /** Returns the timeline that the cluster is on, or empty if that is ambiguous. */
    public Optional<Integer> currentTimeline() {
        if (timelines.findAmbiguity(true).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(timelines.current().id());
    }

    /** Describes the archived timelines that are not the cluster's, and those of its own that cannot be followed. */
    public List<String> findTimelineProblems() {
        return timelines.findProblems();
    }

    /**
     * Describes each backup that lacks its own WAL, and each gap in the WAL of the cluster's timeline.
     *
     * @param continuousFrom the oldest backup after which retention keeps all WAL
     */
    public List<String> findMissingWal(Backup continuousFrom) {
        Set<String> problems = new LinkedHashSet<>();
        for (Backup backup : catalog.backups()) {
            Timeline own = catalog.timeline(backup.timeline());
            if (!backup.corrupt() && followWal(backup, own).isEmpty()) {
                problems.add(describeMissingOwnWal(backup, own));
            }
        }
        Timeline current = timelines.current();
        List<Backup> usable = backupsOn(current);
        if (usable.isEmpty() && catalog.findCorruptBackups().isEmpty()) {
            problems.add("No usable backup precedes timeline " + current.id() + "; take a full backup.");
        }
        for (Backup backup : usable) {
            if (catalog.backups().indexOf(backup) >= catalog.backups().indexOf(continuousFrom)) {
                followWal(backup, current)
                        .filter(plan -> plan.missingSegment().isPresent())
                        .ifPresent(plan -> problems.add(describeGap(plan)));
            }
        }
        return List.copyOf(problems);
    }

    private RecoveryPlan planSnapshot(String name) throws UnrecoverableTargetException {
        Backup backup = catalog.snapshot(name)
                .orElseThrow(() -> new UnrecoverableTargetException("The repository has no snapshot " + name + "."));
        if (backup.corrupt()) {
            throw new UnrecoverableTargetException(
                    "The snapshot %s is corrupt. To restore it anyway, set backup to %s, timeline to %d and lsn to %s."
                            .formatted(name, backup.label(), backup.timeline(), backup.stopLsn()));
        }
        RecoveryPlan plan = requireOwnWal(backup, catalog.timeline(backup.timeline()));
        return new RecoveryPlan(
                backup,
                catalog.timeline(backup.timeline()),
                plan.segmentSize(),
                plan.firstSegment(),
                catalog.lastSegmentOf(backup),
                Optional.empty(),
                Optional.empty());
    }

    private List<Backup> backupsOn(Timeline timeline) {
        return catalog.backups().stream()
                .filter(backup -> !backup.corrupt() && backup.isAncestorOf(timeline))
                .toList();
    }

    /**
     * Returns the usable backups, except those that are dated after a later commit or before an earlier backup. A wrong
     * clock has dated these, so they may be on either side of any time.
     */
    private List<Backup> plausiblyDated(Timeline timeline) {
        List<Backup> plausible = new ArrayList<>();
        for (Backup backup : backupsOn(timeline)) {
            boolean isAhead = followWal(backup, timeline)
                    .map(RecoveryPlan::archivedUntil)
                    .filter(backup.startedAt().minus(ClockSkew.TOLERANCE)::isAfter)
                    .isPresent();
            boolean isBehind = !plausible.isEmpty()
                    && backup.recoverableFrom().isBefore(plausible.getLast().startedAt());
            if (!isAhead && !isBehind) {
                plausible.add(backup);
            }
        }
        return plausible;
    }

    private Backup selectBackup(RecoveryTarget target, Timeline timeline) throws UnrecoverableTargetException {
        boolean selectsByDate = target.time().isPresent() && target.backup().isEmpty();
        List<Backup> candidates = (selectsByDate ? plausiblyDated(timeline) : catalog.backups())
                .stream()
                        .filter(candidate -> candidate.isAncestorOf(timeline))
                        .filter(backup -> !backup.corrupt() || target.backup().isPresent())
                        .filter(backup -> target.time()
                                .filter(backup.recoverableFrom()::isAfter)
                                .isEmpty())
                        .filter(backup -> target.lsn()
                                .filter(lsn -> lsn.isBefore(backup.stopLsn()))
                                .isEmpty())
                        .toList();
        if (target.backup().isPresent()) {
            String label = target.backup().get();
            return catalog.backup(label)
                    .filter(candidates::contains)
                    .orElseThrow(() -> new UnrecoverableTargetException(
                            "Backup %s does not exist, ended after the target, or is not in the history of timeline %d."
                                    .formatted(label, timeline.id())));
        }
        if (candidates.isEmpty()) {
            throw outsideWindow(
                    target,
                    "before the end of the first usable backup on timeline " + timeline.id()
                            + (catalog.backups().stream().anyMatch(Backup::corrupt)
                                    ? " (to use a corrupt one, set target.backup)"
                                    : ""));
        }
        if (target.restorePoint().isEmpty()) {
            return candidates.getLast();
        }
        // Only replay shows where a restore point is, so it starts as early as the WAL allows.
        long needed = catalog.lastSegmentOf(candidates.getLast());
        return candidates.stream()
                .filter(backup -> catalog.tablespaceAfter(backup, timeline).isEmpty())
                .filter(backup -> followWal(backup, timeline)
                        .filter(plan -> plan.lastSegment() >= needed)
                        .isPresent())
                .findFirst()
                .orElse(candidates.getLast());
    }

    private RecoveryPlan requireOwnWal(Backup backup, Timeline timeline) throws UnrecoverableTargetException {
        return followWal(backup, timeline)
                .orElseThrow(() -> new UnrecoverableTargetException(describeMissingOwnWal(backup, timeline)));
    }

    /** Returns all consecutive WAL from the start of the backup, or empty if it ends before the backup is consistent. */
    Optional<RecoveryPlan> followWal(Backup backup, Timeline timeline) {
        long missing = firstMissingSegment(backup, timeline);
        if (missing <= catalog.lastSegmentOf(backup)) {
            return Optional.empty();
        }
        long first = catalog.segmentOf(backup.startLsn());
        Optional<ArchivedCommit> lastCommit = catalog.commits().stream()
                .filter(commit -> {
                    long segment = catalog.segmentOf(commit.lsn());
                    return first <= segment
                            && segment < missing
                            && timeline.ownerOf(segment, catalog.segmentSize()) == commit.timeline();
                })
                .max(Comparator.comparing(ArchivedCommit::lsn));
        boolean gap = hasWalAfter(timeline, missing);
        return Optional.of(new RecoveryPlan(
                backup,
                timeline.ancestor(timeline.ownerOf(missing - 1, catalog.segmentSize())),
                catalog.segmentSize(),
                first,
                missing - 1,
                lastCommit,
                gap ? Optional.of(catalog.segmentName(timeline, missing)) : Optional.empty()));
    }

    private long firstMissingSegment(Backup backup, Timeline timeline) {
        long first = catalog.segmentOf(backup.startLsn());
        long segment = first;
        for (Optional<WalRange> range = catalog.rangeOf(timeline, segment);
                range.isPresent();
                range = catalog.rangeOf(timeline, segment)) {
            segment = lastSegmentInHistory(timeline, range.get()) + 1;
        }
        return catalog.unusableIn(timeline)
                .mapToLong(UnusableSegment::segment)
                .filter(unusable -> unusable >= first)
                .reduce(segment, Math::min);
    }

    /** A former primary may have archived WAL beyond the point at which the next timeline began. */
    private long lastSegmentInHistory(Timeline timeline, WalRange range) {
        return timeline.lineage().stream()
                .filter(start -> start.timeline() > range.timeline())
                .mapToLong(start -> catalog.segmentOf(start.at()) - 1)
                .reduce(range.lastSegment(), Math::min);
    }

    /** A history file also proves that WAL existed up to the start of its timeline. */
    private boolean hasWalAfter(Timeline timeline, long segment) {
        return catalog.segmentOf(timeline.lineage().getLast().at()) > segment
                || catalog.unusableIn(timeline).anyMatch(unusable -> unusable.segment() == segment)
                || catalog.backups().stream()
                        .anyMatch(backup -> backup.isAncestorOf(timeline) && catalog.lastSegmentOf(backup) >= segment)
                || catalog.wal().stream().anyMatch(range -> {
                    long last = lastSegmentInHistory(timeline, range);
                    return last > segment && range.contains(timeline.ownerOf(last, catalog.segmentSize()), last);
                });
    }

    /** The times before a restore belong to the window of the timeline that it replaced. */
    private static Optional<RecoveryWindow> window(
            RecoveryPlan plan, Timeline timeline, Optional<TablespaceUse> limit) {
        Instant from = timeline.restores().stream()
                .map(Timeline.Restore::at)
                .reduce(plan.backup().recoverableFrom(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        return plan.lastCommit()
                .map(ArchivedCommit::time)
                .map(last ->
                        limit.map(TablespaceUse::fromTime).filter(last::isAfter).orElse(last))
                .filter(until -> !until.isBefore(from))
                .map(until -> new RecoveryWindow(
                        timeline.id(),
                        from,
                        until,
                        plan.backup().stopLsn(),
                        limit.map(TablespaceUse::from).orElse(plan.endLsn()),
                        limit.isPresent() ? Optional.empty() : plan.missingSegment()));
    }

    private String describeMissingOwnWal(Backup backup, Timeline timeline) {
        return "Backup %s cannot be restored, because its own WAL segment %s."
                .formatted(
                        backup.label(),
                        describeSegment(catalog.segmentName(timeline, firstMissingSegment(backup, timeline))));
    }

    private String describeGap(RecoveryPlan plan) {
        return "WAL segment %s, so recovery cannot pass LSN %s."
                .formatted(describeSegment(plan.missingSegment().orElseThrow()), plan.endLsn());
    }

    private String describeSegment(String name) {
        return name + " "
                + catalog.unusable().stream()
                        .filter(each -> Timeline.segmentName(each.timeline(), each.segment(), catalog.segmentSize())
                                .equals(name))
                        .map(UnusableSegment::reason)
                        .findFirst()
                        .orElse("is missing from the archive");
    }

    private UnrecoverableTargetException outsideWindow(RecoveryTarget target, String position) {
        return new UnrecoverableTargetException(
                "The target (" + target.describe() + ") is " + position + ". " + describeWindows());
    }

    private String describeWindows() {
        List<String> windows = windows().stream()
                .map(window -> "%s to %s (LSN %s to %s, timeline %d)"
                        .formatted(
                                window.from(), window.until(), window.fromLsn(), window.untilLsn(), window.timeline()))
                .toList();
        return windows.isEmpty()
                ? "No point in time is recoverable."
                        + furthestPlan()
                                .map(plan -> " The archive covers target.lsn from %s to %s."
                                        .formatted(plan.backup().stopLsn(), plan.endLsn()))
                                .orElse("")
                : "Choose a target from " + String.join(" or from ", windows) + ".";
    }

    /** Returns why an operator must not delete these backups, or empty if they may be deleted. */
    public Optional<String> findDeletionObstacle(List<String> labels) {
        return BackupDeletion.findObstacle(catalog, timelines.current(), labels);
    }

    /** Describes the gaps in the WAL that retention keeps continuous. A repository without backups has none. */
    public List<String> findMissingRetainedWal(BackupSettings settings) {
        return catalog.backups().isEmpty()
                ? List.of()
                : findMissingWal(RetentionPlan.continuousFrom(catalog, timelines.current(), settings));
    }
}
