package dev.holdfast.model.recovery;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether an operator may delete backups. */
public final class BackupDeletion {

    private BackupDeletion() {}

    /** Returns the label, followed by those of all backups that depend on it directly or indirectly, oldest first. */
    public static List<String> withDependents(BackupCatalog catalog, String label) {
        List<String> labels = new ArrayList<>(List.of(label));
        for (Backup backup : catalog.backups()) {
            if (!Collections.disjoint(backup.dependsOn(), labels)) {
                labels.add(backup.label());
            }
        }
        return labels;
    }

    /**
     * Returns why the backups must not be deleted, or empty if they may be. Another backup must remain that restores the
     * cluster at least as far as any of them does, or to the end of the archive if one of them is unreadable.
     *
     * @param history the timeline of the primary
     * @param labels may include backups that are already deleted
     */
    public static Optional<String> findObstacle(BackupCatalog catalog, Timeline history, List<String> labels) {
        List<Backup> deleted = catalog.backups().stream()
                .filter(backup -> labels.contains(backup.label()))
                .toList();
        List<Backup> remaining = catalog.backups().stream()
                .filter(backup -> !labels.contains(backup.label()))
                .toList();
        for (Backup backup : deleted) {
            if (backup.snapshot().isPresent()) {
                return Optional.of("Backup %s is the snapshot %s. Delete the snapshot first."
                        .formatted(backup.label(), backup.snapshot().get()));
            }
        }
        List<String> dependents = remaining.stream()
                .filter(backup -> !Collections.disjoint(backup.dependsOn(), labels))
                .map(Backup::label)
                .toList();
        if (!dependents.isEmpty()) {
            return Optional.of("Other backups depend on it: %s. Delete them first, or set cascade to delete them too."
                    .formatted(String.join(", ", dependents)));
        }
        long required = lastRestorableSegment(catalog, history, deleted.stream());
        boolean unknown = includesUnreadable(catalog, labels);
        return plans(
                                catalog,
                                history,
                                remaining.stream()
                                        .filter(backup -> backup.defect().isEmpty()))
                        .noneMatch(plan -> plan.lastSegment() >= required
                                && catalog.tablespaceAfter(plan.backup(), history)
                                        .isEmpty()
                                && (!unknown || plan.missingSegment().isEmpty()))
                ? Optional.of(
                        "No other backup is known to restore the cluster's latest data. Take a full backup first.")
                : Optional.empty();
    }

    /**
     * Returns what must be intact for the backups to be deleted: the newest remaining backup among those that restore
     * the most, with its WAL up to the end of the deleted ones. It is empty if all of those are known to be damaged, or if
     * none remains, which {@link #findObstacle} reports.
     */
    public static Optional<RecoveryPlan> findReplacement(BackupCatalog catalog, Timeline history, List<String> labels) {
        List<Backup> deleted = catalog.backups().stream()
                .filter(backup -> labels.contains(backup.label()) && !backup.corrupt())
                .toList();
        Stream<Backup> remaining = catalog.backups().stream()
                .filter(backup ->
                        !labels.contains(backup.label()) && backup.defect().isEmpty());
        Lsn end = plans(catalog, history, deleted.stream())
                .map(plan -> plan.backup().stopLsn())
                .max(Lsn::compareTo)
                .orElse(Lsn.ZERO);
        Optional<RecoveryPlan> best = plans(catalog, history, remaining)
                .reduce((earlier, later) -> later.lastSegment() >= earlier.lastSegment() ? later : earlier);
        if (includesUnreadable(catalog, labels)) {
            return best;
        }
        return deleted.isEmpty() ? Optional.empty() : best.map(plan -> plan.endingAt(end));
    }

    /** An unreadable backup is not restored, but it may be intact, and how far it reaches is unknown. */
    private static boolean includesUnreadable(BackupCatalog catalog, List<String> labels) {
        return catalog.backups().stream()
                .anyMatch(backup ->
                        labels.contains(backup.label()) && backup.hasDefect(BackupDefect.Kind.UNREADABLE_METADATA));
    }

    /** Returns -1 if none of the backups is restorable. */
    private static long lastRestorableSegment(BackupCatalog catalog, Timeline history, Stream<Backup> backups) {
        return plans(catalog, history, backups)
                .mapToLong(RecoveryPlan::lastSegment)
                .max()
                .orElse(-1);
    }

    private static Stream<RecoveryPlan> plans(BackupCatalog catalog, Timeline history, Stream<Backup> backups) {
        RecoveryPlanner planner = new RecoveryPlanner(catalog);
        // As a restore would, this follows the repository's history file.
        Timeline archived = catalog.timeline(history.id());
        return backups.filter(
                        backup -> !backup.corrupt() && backup.isAncestorOf(history) && backup.isAncestorOf(archived))
                .flatMap(backup -> planner.followWal(backup, history).stream());
    }
}
