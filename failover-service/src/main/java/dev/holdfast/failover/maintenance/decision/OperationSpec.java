package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A requested operation.
 *
 * @param node the target node; empty for the whole cluster
 */
public record OperationSpec(OperationType type, Optional<NodeId> node, OperationParameters parameters) {

    /** Returns the nodes that the operation changes, in order. */
    List<Node> targetNodes(ClusterSnapshot snapshot) {
        return type == OperationType.ROLLING_RESTART
                ? RestartOrder.of(snapshot, Set.copyOf(parameters.nodes()))
                : snapshot.nodes().stream()
                        .filter(member -> node.equals(Optional.of(member.id())))
                        .toList();
    }
}
