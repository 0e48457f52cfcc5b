package dev.holdfast.region.discovery;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.deployment.kubernetes.KubernetesLabels;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the node changes that make a cluster match the Kubernetes endpoints of one region. */
final class DiscoveryDecider {

    private DiscoveryDecider() {}

    /**
     * The node changes to apply.
     *
     * @param delete nodes to delete; applied first, because another pod can have taken the name
     * @param put new nodes and nodes that start draining
     */
    record Changes(Set<NodeId> delete, List<Node> put) {

        boolean isEmpty() {
            return put.isEmpty() && delete.isEmpty();
        }
    }

    /** {@code found} lists all endpoints of the cluster in the region; a pod can appear once per address. */
    static Changes decide(ClusterSnapshot cluster, Region region, List<DiscoveredNode> found) {
        Map<NodeId, Node> existing = cluster.nodes().stream().collect(Collectors.toMap(Node::id, Function.identity()));
        Map<NodeId, DiscoveredNode> pods = found.stream()
                .collect(Collectors.toMap(
                        DiscoveredNode::id,
                        Function.identity(),
                        (one, other) -> matchesPod(existing.get(other.id()), other) ? other : one));
        Set<Node> leaving = cluster.nodes().stream()
                .filter(node -> node.region().equals(region.id()) && KubernetesLabels.isDiscovered(node))
                .filter(node -> !matchesPod(node, pods.get(node.id())) || shouldDrain(node, pods.get(node.id())))
                .collect(Collectors.toCollection(HashSet::new));
        if (found.isEmpty()) {
            // A deleted label or a wrong selector looks the same, so wait until the nodes fail their checks.
            leaving.removeIf(node ->
                    cluster.healthOf(node.id()).filter(NodeHealth::routable).isPresent() && !isRetired(node));
        }
        Set<Node> serving =
                cluster.nodes().stream().filter(cluster::takesTraffic).collect(Collectors.toSet());
        if (leaving.containsAll(serving)) {
            // These nodes might still respond, and no other node serves yet. If they stop responding, they become
            // unhealthy and are removed then. A node whose name a new pod has taken is still removed, one per
            // reconciliation.
            Optional<Node> replaced = serving.stream()
                    .filter(node -> pods.containsKey(node.id()) && !matchesPod(node, pods.get(node.id())))
                    .min(Comparator.comparing(Node::id));
            leaving.removeAll(serving);
            replaced.ifPresent(leaving::add);
        }
        Set<NodeId> deleted = leaving.stream()
                .filter(node -> !matchesPod(node, pods.get(node.id())))
                .map(Node::id)
                .collect(Collectors.toSet());
        Stream<Node> draining = leaving.stream()
                .filter(node -> !deleted.contains(node.id()))
                .map(node -> node.withAdminState(AdminState.DRAINING));
        Stream<Node> added = pods.values().stream()
                .filter(pod -> !existing.containsKey(pod.id()) || deleted.contains(pod.id()))
                .map(pod -> toNode(cluster.cluster().id(), region, pod));
        return new Changes(deleted, Stream.concat(draining, added).toList());
    }

    /** Returns whether the node belongs to a deployment that gives it no traffic. */
    private static boolean isRetired(Node node) {
        return node.releaseNumber().isPresent() && (node.weight() == 0 || node.adminState() == AdminState.DRAINING);
    }

    /** The same name at another address is a different pod, which must synchronize first. */
    private static boolean matchesPod(@Nullable Node node, @Nullable DiscoveredNode pod) {
        return node != null && pod != null && node.address().equals(pod.address());
    }

    /** Only an enabled node is drained when its pod terminates; an admin state set by an operator is preserved. */
    private static boolean shouldDrain(Node node, @Nullable DiscoveredNode pod) {
        return pod != null && pod.terminating() && node.adminState() == AdminState.ENABLED;
    }

    private static Node toNode(ClusterId cluster, Region region, DiscoveredNode found) {
        return new Node(
                found.id(),
                cluster,
                region.id(),
                region.zones().stream()
                        .filter(zone ->
                                found.zone().filter(zone.value()::equals).isPresent())
                        .findFirst()
                        .orElse(region.zones().getFirst()),
                found.address(),
                // A pod that belongs to a deployment receives its weight from that deployment.
                found.release().isPresent() ? 0 : Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                labels(found),
                found.terminating() ? AdminState.DRAINING : AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }

    private static Map<String, String> labels(DiscoveredNode found) {
        Map<String, String> labels = new HashMap<>(KubernetesLabels.DISCOVERED);
        found.release().ifPresent(release -> labels.put(Node.RELEASE_LABEL, release));
        return labels;
    }
}
