package dev.holdfast.platform.store;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Stores rollups and incidents. A write creates no revision and does not wait for changes. The history of a cluster is
 * deleted with it. All methods throw {@link StoreUnavailableException} if the store is unavailable.
 */
public interface AvailabilityHistory {

    /**
     * Adds measurements, and creates or replaces incidents. Skips those of clusters that do not exist. A call may be
     * repeated: a measurement is ignored if it begins before the end of the last one in the same minute or day, and
     * an incident if the stored one was observed later.
     *
     * @param measurements oldest first, each within one minute
     */
    void add(List<Rollup> measurements, List<Incident> incidents);

    /** Returns the clusters' intervals that start at or after {@code from}, oldest first. */
    List<Rollup> rollups(Collection<ClusterId> clusters, Rollup.Resolution resolution, Instant from);

    /**
     * Returns the clusters' incidents, newest first.
     *
     * @param after the last incident of the previous page
     */
    List<Incident> incidents(Collection<ClusterId> clusters, Optional<Incident> after, int limit);

    Optional<Incident> incident(String id);

    /** Returns the incidents that have not ended. */
    List<Incident> ongoingIncidents();

    /** Deletes what is older than its retention, and the oldest incidents of a cluster that has more than 1,000. */
    void prune();
}
