package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import java.util.Set;

/** Determines which nodes of a cluster are serving and how many must remain in service. */
final class ServingCapacity {

    private ServingCapacity() {}

    static boolean isEnabled(Node node) {
        return node.adminState() == AdminState.ENABLED;
    }

    /** Returns whether the node is back in service, even if it receives no traffic because its weight is 0. */
    static boolean isReady(ClusterSnapshot snapshot, Node node) {
        return isEnabled(node)
                && node.phase(snapshot.cluster().spec(), snapshot.healthOf(node.id())) == NodePhase.SERVING
                && snapshot.healthOf(node.id()).map(NodeHealth::routable).orElse(false);
    }

    /** Returns how many nodes other than {@code node} serve traffic, or would if it were the last one to leave. */
    static long peersInService(ClusterSnapshot snapshot, Node node) {
        long serving = snapshot.nodes().stream()
                .filter(peer -> !peer.id().equals(node.id()) && snapshot.takesTraffic(peer))
                .count();
        return Math.max(serving, snapshot.hasFallback(Set.of(node.id())) ? 1 : 0);
    }

    static long peersNeeded(ClusterSnapshot snapshot, Node node, OperationParameters parameters) {
        return peersNeeded(snapshot.takesTraffic(node), trafficNodeCount(snapshot), parameters);
    }

    /**
     * Returns how many other nodes must serve traffic before a node may be taken out of service: at least one if it
     * serves traffic itself, and all but {@code maxUnavailable} in a rolling restart. Zero if forced.
     *
     * @param trafficNodeCount the number of nodes that have a share of the traffic
     */
    static long peersNeeded(boolean takesTraffic, long trafficNodeCount, OperationParameters parameters) {
        if (parameters.force()) {
            return 0;
        }
        long byBudget =
                parameters.maxUnavailable().map(max -> trafficNodeCount - max).orElse(0L);
        long byLastNodeRule = takesTraffic ? 1 : 0;
        return Math.max(byBudget, byLastNodeRule);
    }

    /** Counts the nodes that have a share of the traffic, which excludes inactive spares and disabled regions. */
    static long trafficNodeCount(ClusterSnapshot snapshot) {
        return snapshot.nodes().stream()
                .filter(node ->
                        node.weight() > 0 && !snapshot.isInactiveSpare(node) && !snapshot.isInDisabledRegion(node))
                .count();
    }
}
