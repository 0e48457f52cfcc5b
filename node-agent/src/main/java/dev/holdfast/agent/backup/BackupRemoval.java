package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.BackupCatalog;
import dev.holdfast.model.backup.BackupDeletion;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.RetentionPlan;
import dev.holdfast.model.backup.Timeline;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Deletes completed backups and archived WAL. Only the primary does, because it knows the cluster's history. */
final class BackupRemoval {

    private final LocalServer local;
    private final Repository repository;

    BackupRemoval(LocalServer local, Repository repository) {
        this.local = local;
        this.repository = repository;
    }

    /** Applies retention as of {@code now}, and describes the result. */
    String applyRetention(BackupSettings settings, Instant now)
            throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        if (catalog.backups().isEmpty()) {
            return "The repository has no backup.";
        }
        RetentionPlan plan = RetentionPlan.of(catalog, primaryHistory(catalog), settings, now);
        if (plan.base().isEmpty()) {
            return "No backup has expired, because the retention policy is not yet met by restorable backups.";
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
                + "; all WAL after backup " + plan.base().get().label() + " is kept.";
    }

    /** Deletes those of the backups that still exist, and describes the result. */
    String delete(List<String> labels) throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        Optional<String> obstacle = BackupDeletion.findObstacle(catalog, primaryHistory(catalog), labels);
        if (obstacle.isPresent()) {
            throw new PostgresException("Cannot delete backup " + labels.getFirst() + ". " + obstacle.get());
        }
        repository.protectDamaged(catalog);
        for (Backup backup : catalog.backups().reversed()) {
            if (labels.contains(backup.label())) {
                repository.delete(backup);
            }
        }
        return "Deleted " + String.join(", ", labels) + ".";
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
