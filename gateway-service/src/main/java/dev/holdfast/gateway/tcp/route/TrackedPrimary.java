package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.feed.PostgresPrimary;
import java.util.Optional;

/**
 * The primary record with the highest fencing token that this gateway has seen. An older record, for example from a
 * restored store, is ignored.
 *
 * @param record empty if no primary is known
 */
public record TrackedPrimary(Optional<PostgresPrimary> record) {

    public static final TrackedPrimary NONE = new TrackedPrimary(Optional.empty());

    /**
     * Returns the state after reading {@code received}. A missing primary resets the state, because a cluster that is
     * deleted and declared again restarts at epoch 1.
     */
    public TrackedPrimary advanceTo(Optional<PostgresPrimary> received) {
        return isAheadOf(received) ? this : new TrackedPrimary(received);
    }

    /** Returns whether {@code received} is older than the tracked record. */
    public boolean isAheadOf(Optional<PostgresPrimary> received) {
        return record.isPresent()
                && received.isPresent()
                && received.get().fencingToken().compareTo(record.get().fencingToken()) < 0;
    }
}
