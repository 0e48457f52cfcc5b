package dev.holdfast.region.discovery;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.kubernetes.Labels;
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

/** Decides which nodes of a cluster have to change to be those that Kubernetes has in one region. */
final class DiscoveryDecider {

    private DiscoveryDecider() {}

    /**
     * @param delete first: another pod may have taken the name
     * @param put new ones, and those that finish their requests
     */
    record Changes(Set<NodeId> delete, List<Node> put) {

        boolean isNone() {
            return put.isEmpty() && delete.isEmpty();
        }
    }

    /** @param found all that Kubernetes has of the cluster in the region; a pod may be there once for each of its addresses */
    static Changes decide(ClusterState.Members members, Region region, List<FoundNode> found) {
        Map<NodeId, Node> known = members.nodes().stream().collect(Collectors.toMap(Node::id, Function.identity()));
        Map<NodeId, FoundNode> pods = found.stream()
                .collect(Collectors.toMap(
                        FoundNode::id,
                        Function.identity(),
                        (one, other) -> isOf(known.get(other.id()), other) ? other : one));
        Set<Node> leaving = members.nodes().stream()
                .filter(node -> node.region().equals(region.id()) && Labels.isDiscovered(node))
                .filter(node -> !isOf(node, pods.get(node.id())) || isEnding(node, pods.get(node.id())))
                .collect(Collectors.toCollection(HashSet::new));
        Set<Node> serving =
                members.nodes().stream().filter(members::takesTraffic).collect(Collectors.toSet());
        if (leaving.containsAll(serving)) {
            // They may still answer, and nobody else does yet. When they don't, they are found unhealthy and leave
            // then. But who has to make room for another pod of its name goes, one at a look.
            Optional<Node> replaced = serving.stream()
                    .filter(node -> pods.containsKey(node.id()) && !isOf(node, pods.get(node.id())))
                    .min(Comparator.comparing(Node::id));
            leaving.removeAll(serving);
            replaced.ifPresent(leaving::add);
        }
        Set<NodeId> gone = leaving.stream()
                .filter(node -> !isOf(node, pods.get(node.id())))
                .map(Node::id)
                .collect(Collectors.toSet());
        Stream<Node> ending = leaving.stream()
                .filter(node -> !gone.contains(node.id()))
                .map(node -> node.withAdminState(AdminState.DRAINING));
        Stream<Node> coming = pods.values().stream()
                .filter(pod -> !known.containsKey(pod.id()) || gone.contains(pod.id()))
                .map(pod -> declared(members.cluster().id(), region, pod));
        return new Changes(gone, Stream.concat(ending, coming).toList());
    }

    /** Whether the node is the pod. One of the same name at another address is another pod, which has to join. */
    private static boolean isOf(@Nullable Node node, @Nullable FoundNode pod) {
        return node != null && pod != null && node.address().equals(pod.address());
    }

    /** What operators have ordered stays, unless the pod is being ended. */
    private static boolean isEnding(Node node, @Nullable FoundNode pod) {
        return pod != null && pod.terminating() && node.adminState() == AdminState.ENABLED;
    }

    private static Node declared(ClusterId cluster, Region region, FoundNode found) {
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
                // One of a deployment gets its share of the traffic from that.
                found.release().isPresent() ? 0 : Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                labels(found),
                found.terminating() ? AdminState.DRAINING : AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }

    private static Map<String, String> labels(FoundNode found) {
        Map<String, String> labels = new HashMap<>(Labels.DISCOVERED);
        found.release().ifPresent(release -> labels.put(Node.RELEASE, release));
        return labels;
    }
}
