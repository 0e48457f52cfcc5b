package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.DamagedBackupException;
import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDeletion;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.recovery.RetentionPlan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Deletes completed backups and archived WAL. Only the primary does, because it knows the cluster's history. */
record BackupRemoval(LocalServer local, Repository repository, SegmentChecker segments) {

    /** Applies retention as of {@code now}, and describes the result. */
    String applyRetention(BackupSettings settings, Instant now, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        if (catalog.backups().isEmpty()) {
            return "The repository has no backup.";
        }
        RetentionPlan plan = RetentionPlan.of(catalog, primaryHistory(catalog), settings, now);
        if (plan.base().isEmpty()) {
            return "No backup has expired, because the retention policy is not yet met by restorable backups.";
        }
        Backup base = plan.base().get();
        if (replacesEarlierBackup(catalog, plan)) {
            progress.report("Checking the files of backup " + base.label());
            Optional<String> damage = findDamage(catalog, base);
            if (damage.isPresent()) {
                return "Retention deleted nothing. " + damage.get();
            }
            // The check can take hours, during which the node may have been demoted.
            catalog = repository.list();
            plan = RetentionPlan.of(catalog, primaryHistory(catalog), settings, now);
            if (!plan.base().map(Backup::label).equals(Optional.of(base.label()))) {
                return "Retention deleted nothing, because the repository changed while it was checked.";
            }
        }
        repository.protectDamaged(catalog);
        // Backups go first, so that an interruption leaves none without its WAL.
        for (Backup backup : plan.expired()) {
            repository.delete(backup);
        }
        repository.deleteWal(plan, catalog.segmentSize());
        List<String> labels =
                plan.expired().reversed().stream().map(Backup::label).toList();
        return (labels.isEmpty() ? "No backup has expired" : "Deleted " + String.join(", ", labels))
                + "; all WAL after backup " + base.label() + " is kept.";
    }

    /** An earlier backup that is kept, such as a snapshot, restores the latest data only as long as it has its WAL. */
    private static boolean replacesEarlierBackup(BackupCatalog catalog, RetentionPlan plan) {
        return !plan.base().equals(Optional.of(catalog.backups().getFirst()))
                && (!plan.expired().isEmpty()
                        || catalog.wal().stream()
                                .anyMatch(range -> LongStream.rangeClosed(range.firstSegment(), range.lastSegment())
                                        .anyMatch(segment -> !plan.keepsWal(range.timeline(), segment))));
    }

    /** Reads a backup and its own WAL, and marks any damage. An earlier backup would need the later WAL as well. */
    private Optional<String> findDamage(BackupCatalog catalog, Backup backup)
            throws IOException, PostgresException, InterruptedException {
        long size = catalog.segmentSize();
        List<String> ownWal = LongStream.rangeClosed(
                        backup.startLsn().value() / size, (backup.stopLsn().value() - 1) / size)
                .mapToObj(segment -> Timeline.segmentName(backup.timeline(), segment, size))
                .toList();
        return findDamage(catalog, backup, ownWal);
    }

    private Optional<String> findDamage(BackupCatalog catalog, Backup backup, List<String> wal)
            throws IOException, PostgresException, InterruptedException {
        // The WAL comes first, because pgbackrest verify aborts if it cannot decompress the first segment.
        Optional<String> segment = segments.markFirstDamaged(repository, catalog, wal);
        if (segment.isPresent()) {
            return Optional.of(
                    "WAL segment %s of backup %s is damaged or unreadable.".formatted(segment.get(), backup.label()));
        }
        try {
            repository.verifyFiles(backup);
            return Optional.empty();
        } catch (DamagedBackupException e) {
            return Optional.of(Job.describe(e) + ". " + VerificationMarks.recordDamage(repository, e));
        }
    }

    /**
     * Deletes those of the backups that still exist, and describes the result.
     *
     * @throws PostgresException if they are still needed, or if the backup that replaces them is damaged or unreadable
     */
    String delete(List<String> labels, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        Optional<RecoveryPlan> replacement = requireDeletable(catalog, labels);
        if (replacement.isPresent()) {
            Backup kept = replacement.get().backup();
            progress.report("Checking the files of backup " + kept.label());
            Optional<String> damage =
                    findDamage(catalog, kept, replacement.get().segmentNames().toList());
            if (damage.isPresent()) {
                throw refusal(labels, "The backup that would replace it cannot be restored. " + damage.get());
            }
            // The check can take hours, during which the node may have been demoted.
            catalog = repository.list();
            if (!requireDeletable(catalog, labels).stream()
                    .allMatch(plan -> plan.backup().label().equals(kept.label()))) {
                throw refusal(labels, "The repository changed while it was checked. Try again.");
            }
        }
        repository.protectDamaged(catalog);
        for (Backup backup : catalog.backups().reversed()) {
            if (labels.contains(backup.label())) {
                repository.delete(backup);
            }
        }
        return "Deleted " + String.join(", ", labels) + ".";
    }

    /** Returns what replaces the backups, or empty if they need no replacement. */
    private Optional<RecoveryPlan> requireDeletable(BackupCatalog catalog, List<String> labels)
            throws PostgresException {
        Timeline history = primaryHistory(catalog);
        Optional<String> obstacle = BackupDeletion.findObstacle(catalog, history, labels);
        if (obstacle.isPresent()) {
            throw refusal(labels, obstacle.get());
        }
        return BackupDeletion.findReplacement(catalog, history, labels);
    }

    private static PostgresException refusal(List<String> labels, String reason) {
        return new PostgresException("Cannot delete backup " + labels.getFirst() + ". " + reason);
    }

    private Timeline primaryHistory(BackupCatalog catalog) throws PostgresException {
        ServerObservation server = local.observe();
        if (server.inRecovery()) {
            throw new PostgresException("Node " + local.settings().node() + " is not the primary");
        }
        if (!catalog.systemIdentifier().equals(Optional.of(server.systemIdentifier()))) {
            throw new PostgresException("The repository has no backups of this database, so nothing is deleted");
        }
        int id = Math.toIntExact(server.timeline());
        // A clone may lack the file. Without ancestors, only backups of the current timeline count.
        return local.walDirectory()
                .readHistory(id)
                .map(history -> new Timeline(id, history.lineage(), List.of()))
                .orElseGet(() -> Timeline.withoutHistory(id));
    }
}
