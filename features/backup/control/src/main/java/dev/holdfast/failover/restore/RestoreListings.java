package dev.holdfast.failover.restore;

import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.backup.BackupQueries;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.RepositoryChoice;
import dev.holdfast.model.recovery.UnrecoverableTargetException;
import dev.holdfast.model.topology.Node;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the restoring node knows about the repositories when a restore is requested. The restore lists them again and
 * makes its own plan, so a request is rejected only on current evidence.
 *
 * @param errors of the repositories that could not be read
 */
record RestoreListings(
        BackupLocation location, Map<RepositoryName, RepositoryListing> listings, List<ProblemException> errors) {

    /**
     * Asks the node about the selected repository, or about all.
     *
     * @throws ProblemException with {@code repository-unavailable} if it can read none
     */
    static RestoreListings of(JobClient jobs, Node node, BackupLocation location) {
        Map<RepositoryName, RepositoryListing> listings = new EnumMap<>(RepositoryName.class);
        List<ProblemException> errors = new ArrayList<>();
        for (BackupLocation candidate : location.candidates().reversed()) {
            try {
                listings.put(candidate.name(), jobs.listing(List.of(node), candidate));
            } catch (ProblemException e) {
                errors.addFirst(e);
            }
        }
        if (listings.isEmpty()) {
            throw errors.getFirst();
        }
        return new RestoreListings(location, listings, errors);
    }

    /**
     * Returns the plan, or empty if the listings neither show one nor rule it out.
     *
     * @throws ProblemException with {@code target-not-recoverable}, or in a dry run with {@code listing-in-progress}
     */
    Optional<RestoreView.RestorePlan> plan(
            Optional<ClusterHistory> history,
            RecoveryTarget target,
            Predicate<RepositoryName> isGrowing,
            boolean dryRun) {
        Map<RepositoryName, BackupCatalog> catalogs = new EnumMap<>(RepositoryName.class);
        listings.forEach((name, listing) -> listing.catalog().ifPresent(catalog -> catalogs.put(name, catalog)));
        String reason = "";
        if (!catalogs.isEmpty()) {
            try {
                RepositoryChoice choice = RepositoryChoice.of(catalogs, history, target, isGrowing);
                return Optional.of(RestoreView.RestorePlan.of(
                        location.select(Optional.of(choice.repository())).orElseThrow(), choice.plan()));
            } catch (UnrecoverableTargetException e) {
                reason = e.getMessage()
                        + errors.stream().map(error -> " " + error.detail()).collect(Collectors.joining());
            }
        }
        Optional<RepositoryListing> inconclusive = listings.values().stream()
                .filter(listing -> listing.state() != RepositoryListing.State.CURRENT)
                .findFirst();
        if (inconclusive.isEmpty()) {
            throw ProblemException.ofField(RestoresController.NOT_RECOVERABLE, "target", reason);
        }
        if (dryRun) {
            throw BackupQueries.listingInProgress(
                    inconclusive.get(), (reason + " The restore itself can be started now.").strip());
        }
        return Optional.empty();
    }
}
