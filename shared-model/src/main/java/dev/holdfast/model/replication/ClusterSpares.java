package dev.holdfast.model.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored spare state of an N+1 cluster.
 *
 * @param epoch increases each time a spare is activated or released
 * @param active the spares that receive traffic, oldest activation first
 * @param shortfall the number of additional nodes that are required but for which no spare is available
 * @param failing the nodes that count as unavailable because their requests fail, oldest first
 * @param paused present while automatic activation and release are paused
 * @param pendingWork the pending work, if webhooks activate the spares
 * @param version the revision of the last change
 */
@RecordBuilder
public record ClusterSpares(
        ClusterId cluster,
        long epoch,
        List<Activation> active,
        int shortfall,
        List<FailingNode> failing,
        Optional<ClusterPrimary.Pause> paused,
        PendingSpareWork pendingWork,
        Revision version)
        implements ClusterSparesBuilder.With {

    public ClusterSpares {
        active = List.copyOf(active);
        failing = List.copyOf(failing);
    }

    /**
     * The activation of a spare.
     *
     * @param spare node ID of the spare
     * @param since activation time
     * @param replacedNode node that the spare replaces, if any
     */
    public record Activation(NodeId spare, Instant since, Optional<NodeId> replacedNode) {}

    /**
     * A node that passes its health check, but whose requests fail.
     *
     * @param node node ID
     * @param since when the failures were recognized
     */
    public record FailingNode(@Identity NodeId node, Instant since) {}

    /** Returns the state of a cluster that has never needed a spare. */
    public static ClusterSpares none(ClusterId cluster) {
        return new ClusterSpares(
                cluster, 0, List.of(), 0, List.of(), Optional.empty(), PendingSpareWork.NONE, Revision.NONE);
    }

    public boolean isActive(NodeId node) {
        return active.stream().anyMatch(activation -> activation.spare().equals(node));
    }

    public boolean isFailing(NodeId node) {
        return failing.stream().anyMatch(known -> known.node().equals(node));
    }
}
