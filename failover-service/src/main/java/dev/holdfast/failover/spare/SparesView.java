package dev.holdfast.failover.spare;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import java.util.List;
import java.util.Optional;

/**
 * The spare status of an N+1 cluster.
 *
 * @param epoch increases with each activation or release of a spare
 * @param required the number of nodes that must serve traffic
 * @param serving the number of serving nodes, including active spares
 * @param shortfall the number of missing nodes for which no spare is available
 * @param active the active spares, with the activation time and the replaced node
 * @param activating the spares being activated through webhooks, with their progress
 * @param rejoining the released spares and fenced nodes that have not rejoined the service yet
 * @param ready the spares available for activation
 * @param paused who paused automatic activation for this cluster, and why; absent if not paused
 * @param globalPause the same for the global pause
 * @param next descriptions of the decisions that would be made now
 */
public record SparesView(
        ClusterId cluster,
        long epoch,
        int required,
        int serving,
        int shortfall,
        List<ClusterSpares.Activation> active,
        List<PendingSpareWork.Takeover> activating,
        List<NodeId> rejoining,
        List<NodeId> ready,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ClusterPrimary.Pause> globalPause,
        List<String> next) {

    static SparesView of(SpareSnapshot snapshot, Optional<ClusterPrimary.Pause> globalPause) {
        ClusterSpares stored = snapshot.stored();
        return new SparesView(
                stored.cluster(),
                stored.epoch(),
                snapshot.required(),
                (int) snapshot.members().stream()
                        .filter(member -> member.isServing() && (!member.spare() || stored.isActive(member.id())))
                        .count(),
                stored.shortfall(),
                stored.active(),
                stored.pendingWork().takeovers(),
                stored.pendingWork().rejoining().stream()
                        .map(PendingSpareWork.Rejoin::node)
                        .toList(),
                snapshot.members().stream()
                        .filter(member -> member.spare() && member.isServing() && !stored.isActive(member.id()))
                        .map(SpareSnapshot.Member::id)
                        .toList(),
                stored.paused(),
                globalPause,
                SpareDecider.decide(snapshot).events().stream()
                        .map(SpareDecision.Event::message)
                        .toList());
    }
}
