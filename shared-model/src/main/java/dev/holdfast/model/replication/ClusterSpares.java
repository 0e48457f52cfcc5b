package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored spare state of an N+1 cluster.
 *
 * @param epoch increases each time a spare is activated or released
 * @param active the spares that receive traffic, oldest activation first
 * @param shortfall the number of additional nodes that are required but for which no spare is available
 * @param paused present while automatic activation and release are paused
 * @param pendingWork the pending work, if webhooks activate the spares
 * @param version the revision of the last change
 */
public record ClusterSpares(
        ClusterId cluster,
        long epoch,
        List<Activation> active,
        int shortfall,
        Optional<ClusterPrimary.Pause> paused,
        PendingSpareWork pendingWork,
        Revision version) {

    @SuppressWarnings("OptionalAssignedToNull") // Absent in JSON written by an older version.
    public ClusterSpares {
        active = List.copyOf(active);
        paused = requireNonNullElse(paused, Optional.empty());
        pendingWork = requireNonNullElse(pendingWork, PendingSpareWork.NONE);
    }

    /**
     * The activation of a spare.
     *
     * @param replacedNode the regular node that the spare replaces; empty if it replaces no specific node
     */
    public record Activation(NodeId spare, Instant since, Optional<NodeId> replacedNode) {

        @SuppressWarnings("OptionalAssignedToNull") // Absent in JSON written by an older version.
        public Activation {
            replacedNode = requireNonNullElse(replacedNode, Optional.empty());
        }
    }

    /** Returns the state of a cluster that has never needed a spare. */
    public static ClusterSpares none(ClusterId cluster) {
        return new ClusterSpares(cluster, 0, List.of(), 0, Optional.empty(), PendingSpareWork.NONE, Revision.NONE);
    }

    public boolean isActive(NodeId node) {
        return active.stream().anyMatch(activation -> activation.spare().equals(node));
    }

    public ClusterSpares withEpoch(long newEpoch) {
        return new ClusterSpares(cluster, newEpoch, active, shortfall, paused, pendingWork, version);
    }

    public ClusterSpares withVersion(Revision newVersion) {
        return new ClusterSpares(cluster, epoch, active, shortfall, paused, pendingWork, newVersion);
    }

    public ClusterSpares withPaused(Optional<ClusterPrimary.Pause> pause) {
        return new ClusterSpares(cluster, epoch, active, shortfall, pause, pendingWork, version);
    }

    public ClusterSpares withPendingWork(PendingSpareWork newPendingWork) {
        return new ClusterSpares(cluster, epoch, active, shortfall, paused, newPendingWork, version);
    }
}
