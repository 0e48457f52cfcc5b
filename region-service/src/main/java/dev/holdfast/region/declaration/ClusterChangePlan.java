package dev.holdfast.region.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The changes that bring a cluster in line with its declaration.
 *
 * @param before the current settings; empty for a new cluster
 * @param settings the desired settings
 * @param added new nodes
 * @param changed existing nodes whose declaration has changed
 * @param assumedSynchronized unchanged nodes that continue to serve although the cluster gains a synchronization hook
 * @param removed nodes that are no longer declared
 */
public record ClusterChangePlan(
        Optional<ClusterSpec> before,
        ClusterSpec settings,
        List<Node> added,
        List<NodeChange> changed,
        List<Node> assumedSynchronized,
        List<Node> removed) {

    public ClusterChangePlan {
        added = List.copyOf(added);
        changed = List.copyOf(changed);
        assumedSynchronized = List.copyOf(assumedSynchronized);
        removed = List.copyOf(removed);
    }

    /** An update to an existing node. */
    public record NodeChange(Node before, Node after) {

        /** Returns whether the address changes, in which case the health of the node is evaluated from scratch. */
        public boolean isAddressChange() {
            return NodeMapper.hasAddressChanged(before, after);
        }
    }

    /** Plans a validated declaration. {@code dynamicNodes} are retained although the declaration omits them. */
    public static ClusterChangePlan of(
            ClusterId id, ClusterSpec declared, Optional<ClusterSnapshot> existing, Set<NodeId> dynamicNodes) {
        boolean hookIsNew = declared.synchronization().isPresent()
                && existing.filter(before ->
                                before.cluster().spec().synchronization().isEmpty())
                        .isPresent();
        UnaryOperator<Node> applyNewHook = hookIsNew
                ? node -> NodeMapper.withNewSynchronizationHook(
                        node, existing.flatMap(snapshot -> snapshot.healthOf(node.id())))
                : UnaryOperator.identity();
        Map<NodeId, Node> unmatched = new LinkedHashMap<>();
        List<Node> added = new ArrayList<>();
        List<NodeChange> changed = new ArrayList<>();
        List<Node> assumedSynchronized = new ArrayList<>();
        for (Node node : existing.map(ClusterSnapshot::nodes).orElse(List.of())) {
            if (!dynamicNodes.contains(node.id())) {
                unmatched.put(node.id(), node);
            } else if (!applyNewHook.apply(node).equals(node)) {
                assumedSynchronized.add(applyNewHook.apply(node));
            }
        }
        for (NodeSpec declaration : declared.nodes()) {
            NodeId node = declaration.id().orElseThrow();
            Optional<Node> before = Optional.ofNullable(unmatched.remove(node));
            Node desired = NodeMapper.fromDeclaration(node, id, declaration, before);
            Node after = applyNewHook.apply(desired);
            if (before.isEmpty()) {
                added.add(after);
            } else if (!before.get().equals(desired)) {
                changed.add(new NodeChange(before.get(), after));
            } else if (!before.get().equals(after)) {
                assumedSynchronized.add(after);
            }
        }
        return new ClusterChangePlan(
                existing.map(snapshot -> snapshot.cluster().spec()),
                declared.withIdAndNodes(Optional.empty(), List.of()),
                added,
                changed,
                assumedSynchronized,
                List.copyOf(unmatched.values()));
    }

    /** Returns the state of the cluster immediately after the plan is applied. */
    ClusterSnapshot applyTo(ClusterSnapshot current) {
        Map<NodeId, Node> nodes = new TreeMap<>();
        current.nodes().forEach(node -> nodes.put(node.id(), node));
        removed.forEach(node -> nodes.remove(node.id()));
        added.forEach(node -> nodes.put(node.id(), node));
        changed.forEach(node -> nodes.put(node.after().id(), node.after()));
        assumedSynchronized.forEach(node -> nodes.put(node.id(), node));
        return current.withCluster(new Cluster(
                        current.cluster().id(), settings, current.cluster().version()))
                .withNodes(List.copyOf(nodes.values()));
    }

    public boolean isNoOp() {
        return before.filter(settings::equals).isPresent() && added.isEmpty() && changed.isEmpty() && removed.isEmpty();
    }
}
