package dev.holdfast.gateway.tcp.route;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.Optional;

/**
 * The primary record with the highest fencing token that this gateway has seen. An older record, for example from a
 * restored store, is ignored.
 *
 * @param record empty if no primary is known
 */
public record TrackedPrimary(Optional<PrimaryRecord> record) {

    public static final TrackedPrimary NONE = new TrackedPrimary(Optional.empty());

    /**
     * Returns the state after reading {@code stored}. A missing primary resets the state, because a cluster that is
     * deleted and declared again restarts at epoch 1.
     */
    public TrackedPrimary advanceTo(Optional<ClusterPrimary> stored) {
        return isAheadOf(stored) ? this : new TrackedPrimary(stored.map(ClusterPrimary::record));
    }

    /** Returns whether {@code stored} is older than the tracked record. */
    public boolean isAheadOf(Optional<ClusterPrimary> stored) {
        return record.isPresent()
                && stored.isPresent()
                && stored.get().record().fencingToken().compareTo(record.get().fencingToken()) < 0;
    }
}
