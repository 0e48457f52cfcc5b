package dev.holdfast.failover.restore;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.recovery.RecoveryTarget;

/**
 * The stored parameters of a restore.
 *
 * @param inPlace whether the cluster had a primary when the restore started
 * @param confirmed whether existing data may be replaced
 * @param reservedTimeline the highest timeline ID that the cluster may have used before the cutover
 * @param resumable whether the old primary can resume if the restore stops before it replaces data; false after an
 *     earlier restore has failed beyond that point
 */
record RestoreParameters(
        ClusterId source,
        RecoveryTarget target,
        NodeId node,
        boolean inPlace,
        boolean confirmed,
        int reservedTimeline,
        boolean resumable) {}
