package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Determines the node order of a rolling restart. Nodes without traffic come first, because restarting them has no
 * impact. The rest follow zone by zone, so that a version that fails to start affects only one zone. Node IDs break
 * ties.
 */
public final class RestartOrder {

    private RestartOrder() {}

    /**
     * Sorts the requested nodes, or all enabled nodes if none is requested. A node that an operator took out of service
     * is included only if requested.
     */
    public static List<Node> of(ClusterSnapshot snapshot, Set<NodeId> requested) {
        return snapshot.nodes().stream()
                .filter(node -> requested.isEmpty() ? ServingCapacity.isEnabled(node) : requested.contains(node.id()))
                .sorted(Comparator.comparing((Node node) -> snapshot.takesTraffic(node))
                        .thenComparing(Node::region)
                        .thenComparing(Node::zone)
                        .thenComparing(Node::id))
                .toList();
    }

    /** Returns whether both nodes are in one zone and may therefore be out of service together. */
    static boolean inSameZone(Node one, Node other) {
        return one.region().equals(other.region()) && one.zone().equals(other.zone());
    }
}
