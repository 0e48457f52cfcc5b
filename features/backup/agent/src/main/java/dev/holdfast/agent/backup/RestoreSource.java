package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.RepositoryChoice;
import dev.holdfast.model.recovery.UnrecoverableTargetException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The repository from which a restore reads.
 *
 * @param highestTimeline in any repository that could be read, because the restored cluster archives to all of them
 * @param remarks sentences for the result that name the repository and any that could not be read; empty if the cluster
 *     has only one
 */
record RestoreSource(
        BackupLocation location, BackupCatalog catalog, RecoveryPlan plan, int highestTimeline, String remarks) {

    interface Lister {
        BackupCatalog list(BackupLocation location) throws IOException, PostgresException, InterruptedException;
    }

    /**
     * Lists every declared repository, and chooses one unless the target names it.
     *
     * @throws PostgresException if no eligible repository can be read and has what the target needs
     */
    static RestoreSource choose(
            BackupLocation declared, Optional<ClusterHistory> history, RecoveryTarget target, Lister lister)
            throws PostgresException, InterruptedException {
        if (declared.select(target.repository()).isEmpty()) {
            throw new PostgresException("backup.secondRepository is not declared");
        }
        Map<RepositoryName, BackupCatalog> catalogs = new EnumMap<>(RepositoryName.class);
        List<String> errors = new ArrayList<>();
        for (BackupLocation location : declared.all().reversed()) {
            try {
                catalogs.put(location.name(), lister.list(location));
            } catch (IOException | PostgresException e) {
                errors.addFirst(Job.describe(e));
            }
        }
        int highestTimeline = catalogs.values().stream()
                .flatMap(catalog -> catalog.timelineIds().stream())
                .reduce(0, Math::max);
        target.repository().ifPresent(name -> catalogs.keySet().retainAll(List.of(name)));
        if (catalogs.isEmpty()) {
            throw new PostgresException(String.join(". ", errors));
        }
        String unread = errors.isEmpty()
                ? ""
                : " The other repository could not be read, and may hold later commits: " + errors.getFirst() + ".";
        try {
            RepositoryChoice choice = RepositoryChoice.of(catalogs, history, target, _ -> false);
            BackupLocation location =
                    declared.select(Optional.of(choice.repository())).orElseThrow();
            return new RestoreSource(
                    location,
                    Objects.requireNonNull(catalogs.get(choice.repository())),
                    choice.plan(),
                    highestTimeline,
                    declared.all().size() == 1 ? "" : " It was read from the " + location + "." + unread);
        } catch (UnrecoverableTargetException e) {
            throw new PostgresException(e.getMessage() + unread, e);
        }
    }
}
