package dev.holdfast.api.gateway;

import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The spares of an N+1 cluster.
 *
 * @param epoch counter that increases with each activation or release
 * @param shortfall number of missing nodes for which no spare is left
 * @param active spares that receive traffic
 * @param activating spares whose activation through webhooks is in progress
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 */
public record SparesStatus(
        long epoch, int shortfall, List<Active> active, List<Activating> activating, Optional<PauseStatus> paused) {

    public SparesStatus {
        active = List.copyOf(active);
        activating = List.copyOf(activating);
    }

    /**
     * A spare that receives traffic.
     *
     * @param spare node ID of the spare
     * @param replacedNode node that the spare replaces. Absent if it replaces no specific node.
     * @param since time of the activation
     */
    public record Active(NodeId spare, Optional<NodeId> replacedNode, Instant since) {}

    /**
     * A spare that receives traffic once its webhooks have succeeded.
     *
     * @param spare node ID of the spare
     * @param replacedNode node that the spare replaces. Absent if it replaces no specific node.
     * @param blocked reason that the activation is blocked. Absent until a webhook has exceeded its timeout.
     */
    public record Activating(NodeId spare, Optional<NodeId> replacedNode, Optional<String> blocked) {}
}
