package dev.holdfast.region.declaration;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts between nodes and their declarations. */
public final class NodeMapper {

    private NodeMapper() {}

    /**
     * Builds the node that results from a declaration. A new node, or one with a new address, must synchronize first.
     * If the declaration omits the admin state, an existing node retains its state and a new node is enabled.
     */
    public static Node fromDeclaration(NodeId id, ClusterId cluster, NodeSpec declaration, Optional<Node> existing) {
        AdminState before = existing.map(Node::adminState).orElse(AdminState.ENABLED);
        Optional<Long> synchronizedIn = existing.filter(node -> node.address().equals(declaration.address()))
                .flatMap(Node::synchronizedIn);
        Node declared = new Node(
                id,
                cluster,
                declaration.region(),
                declaration.zone(),
                declaration.address(),
                declaration.weight(),
                declaration.toFailoverTraits(),
                declaration.labels(),
                before,
                synchronizedIn,
                existing.map(Node::version).orElse(Revision.NONE));
        return declared.transitionTo(declaration.adminState().orElse(before));
    }

    /**
     * Returns the node after its cluster gains a synchronization hook. A serving node continues to serve in its current
     * incarnation; the hook is called for its next incarnation.
     */
    static Node withNewSynchronizationHook(Node node, Optional<NodeHealth> health) {
        return health.filter(verdict -> node.synchronizedIn().isPresent() && verdict.routable())
                .map(verdict -> node.withSynchronizedIn(Optional.of(verdict.incarnation())))
                .orElse(node);
    }

    /** Returns whether agents, and not the declaration, determine the zones of the cluster's nodes. */
    public static boolean discoversZones(ClusterSpec cluster) {
        return cluster instanceof PostgresClusterSpec postgres && postgres.discoverZones();
    }

    /** Returns the declaration with the stored zone of each node that stays in its region, if zones are discovered. */
    public static ClusterSpec keepDiscoveredZones(ClusterSpec declared, List<Node> stored) {
        if (!discoversZones(declared)) {
            return declared;
        }
        // A node can be null in the document. Validation reports that.
        List<NodeSpec> nodes = new ArrayList<>(declared.nodes());
        for (Node known : stored) {
            nodes.replaceAll(node -> node != null
                            && node.id().equals(Optional.of(known.id()))
                            && known.region().equals(node.region())
                    ? node.withZone(known.zone())
                    : node);
        }
        return declared.withIdAndNodes(declared.id(), nodes);
    }

    /** Returns whether the address differs, in which case the node's verdict no longer applies. */
    public static boolean hasAddressChanged(Node before, Node after) {
        return !before.address().equals(after.address());
    }

    /** Returns a standalone declaration of the node. Omits the admin state, which operators set separately. */
    public static NodeSpec toDeclaration(Node node) {
        return toDeclaration(node, Optional.of(node.cluster()), Optional.empty());
    }

    /** Like {@link #toDeclaration(Node)}, for use within the declaration of the node's cluster. */
    public static NodeSpec toNestedDeclaration(Node node) {
        return toDeclaration(node, Optional.empty(), Optional.empty());
    }

    /** Returns a declaration with every field set. */
    public static NodeSpec toFullDeclaration(Node node) {
        return toDeclaration(node, Optional.of(node.cluster()), Optional.of(node.adminState()));
    }

    private static NodeSpec toDeclaration(Node node, Optional<ClusterId> cluster, Optional<AdminState> adminState) {
        return new NodeSpec(
                Optional.of(node.id()),
                cluster,
                node.region(),
                node.zone(),
                node.address(),
                node.weight(),
                node.labels(),
                adminState,
                node.failover().agent(),
                node.failover().priority(),
                node.failover().nofailover(),
                node.failover().spare(),
                node.failover().tier());
    }
}
