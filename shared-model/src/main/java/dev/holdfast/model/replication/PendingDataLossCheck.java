package dev.holdfast.model.replication;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;

/**
 * A former primary that has not returned yet, so the amount of WAL that the new primary lacks is unknown.
 *
 * @param formerPrimary former primary
 * @param epoch epoch in which the new primary was designated
 * @param provenLossless whether the new primary is proven to hold every acknowledged write
 */
public record PendingDataLossCheck(
        @Identity NodeId formerPrimary, @Identity long epoch, boolean provenLossless) {}
