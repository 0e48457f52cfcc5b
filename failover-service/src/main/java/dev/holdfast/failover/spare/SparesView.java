package dev.holdfast.failover.spare;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PendingSpareWork;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The spare status of an N+1 cluster.
 *
 * @param cluster cluster ID
 * @param epoch counter that increases with each activation or release
 * @param required number of nodes that must receive traffic
 * @param serving number of nodes that receive traffic and are not {@code failing}, including active spares
 * @param shortfall number of missing nodes for which no spare is left
 * @param failing nodes that count as unavailable because their requests fail, although they may pass their check
 * @param active spares that receive traffic
 * @param activating spares whose activation through webhooks is in progress
 * @param rejoining released spares and fenced nodes that have yet to rejoin
 * @param ready spares available for activation
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 * @param globalPause pause of automatic failover for all clusters. Absent unless paused.
 * @param next human-readable decisions that would be made now
 */
public record SparesView(
        ClusterId cluster,
        long epoch,
        int required,
        int serving,
        int shortfall,
        List<ClusterSpares.FailingNode> failing,
        List<ClusterSpares.Activation> active,
        List<ActivationProgress> activating,
        List<NodeId> rejoining,
        List<NodeId> ready,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ClusterPrimary.Pause> globalPause,
        List<String> next) {

    /**
     * A spare that webhooks are activating.
     *
     * @param spare the spare
     * @param replacedNode the node that it replaces; absent if it replaces no specific node
     * @param cause why the activation was started
     * @param step the webhook call in progress
     * @param since when the step started
     * @param blocked why the step has exceeded its timeout; otherwise absent
     */
    public record ActivationProgress(
            NodeId spare,
            Optional<NodeId> replacedNode,
            String cause,
            PendingSpareWork.Step step,
            Instant since,
            Optional<String> blocked) {}

    static SparesView of(SpareSnapshot snapshot, Optional<ClusterPrimary.Pause> globalPause) {
        ClusterSpares stored = snapshot.stored();
        List<SpareSnapshot.Member> members =
                snapshot.withFailingNodesUnavailable().members();
        return new SparesView(
                stored.cluster(),
                stored.epoch(),
                snapshot.required(),
                (int) members.stream()
                        .filter(member -> member.isServing() && (!member.spare() || stored.isActive(member.id())))
                        .count(),
                stored.shortfall(),
                stored.failing(),
                stored.active(),
                stored.pendingWork().takeovers().stream()
                        .map(each -> new ActivationProgress(
                                each.spare(),
                                each.replacedNode(),
                                each.cause(),
                                each.step(),
                                each.since(),
                                each.blocked()))
                        .toList(),
                stored.pendingWork().rejoining().stream()
                        .map(PendingSpareWork.Rejoin::node)
                        .toList(),
                members.stream()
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
