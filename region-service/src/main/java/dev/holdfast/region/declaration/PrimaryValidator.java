package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.util.List;
import java.util.Optional;

/**
 * Protects a cluster that has a primary: its kind cannot change, and the primary cannot be moved, removed or taken out
 * of service before a switchover.
 */
public final class PrimaryValidator {

    private static final String SWITCHOVER_HINT = "; switch over to another node first";

    private PrimaryValidator() {}

    /** Validates a new declaration of an existing cluster. */
    public static void check(ClusterSnapshot existing, ClusterSpec declared, Violations violations) {
        checkKind(existing.cluster().spec(), declared, violations);
        List<NodeSpec> nodes = declared.nodes();
        for (Node node : existing.nodes()) {
            if (existing.roleOf(node.id()) != NodeRole.PRIMARY) {
                continue;
            }
            int index = indexOf(node.id(), nodes);
            if (index < 0) {
                violations.addConflict(
                        ProblemCode.NODE_IS_PRIMARY,
                        "nodes",
                        "must include " + node.id() + ", which is the primary" + SWITCHOVER_HINT);
            } else {
                check(node, nodes.get(index), "nodes[" + index + "].", violations);
            }
        }
    }

    /** Webhooks that only activate spares can be added or removed, because the spares continue to serve traffic. */
    private static void checkKind(ClusterSpec existing, ClusterSpec declared, Violations violations) {
        boolean sameType = existing.getClass() == declared.getClass();
        if (!sameType && (existing.hasPrimary() || declared.hasPrimary())) {
            violations.addConflict(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "type",
                    "cannot be changed to or from that of a cluster with a primary; delete the cluster first");
        } else if (existing.hasPrimary() != declared.hasPrimary()) {
            violations.addConflict(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "spares",
                    "cannot be added to or removed from a cluster of type WEBHOOK; delete the cluster first");
        }
    }

    /** Validates the declaration of one node of the cluster. The node can be new. */
    public static void check(ClusterSnapshot cluster, NodeId id, NodeSpec declared, Violations violations) {
        cluster.nodes().stream()
                .filter(node -> node.id().equals(id) && cluster.roleOf(id) == NodeRole.PRIMARY)
                .forEach(node -> check(node, declared, "", violations));
    }

    /** Validates the admin state that an operator requests for one node of the cluster. */
    public static void check(ClusterSnapshot cluster, Node node, AdminState desired, Violations violations) {
        if (cluster.roleOf(node.id()) == NodeRole.PRIMARY) {
            checkAdminState(node, desired, "", violations);
        }
    }

    /**
     * Checks that the node can be deleted.
     *
     * @throws ProblemException with {@code node-is-primary} if it is the primary, or with {@code cluster-not-ready} if
     *     the remaining nodes could not provide the synchronous standbys or satisfy the failure domains
     */
    public static void requireDeletable(ClusterSnapshot cluster, Node node) {
        if (cluster.roleOf(node.id()) == NodeRole.PRIMARY) {
            throw new ProblemException(
                    ProblemCode.NODE_IS_PRIMARY,
                    "Node " + node.id() + " is the primary of cluster "
                            + cluster.cluster().id() + SWITCHOVER_HINT + ", or delete the entire cluster.");
        }
        Optional<Integer> required = cluster.cluster()
                .spec()
                .as(PostgresClusterSpec.class)
                .filter(settings ->
                        !settings.failover().fitsNodeCount(cluster.nodes().size() - 1))
                .map(settings -> settings.failover().synchronousStandbys());
        if (required.isPresent()) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY,
                    ("Deleting node %s would leave cluster %s with too few nodes for %d synchronous "
                                    + "standbys; add a node or lower failover.synchronousStandbys first.")
                            .formatted(node.id(), cluster.cluster().id(), required.get()));
        }
        FailureDomainValidator.requireDeletable(cluster, node.id());
    }

    private static void check(Node primary, NodeSpec declared, String prefix, Violations violations) {
        if (declared.address() != null && !declared.address().equals(primary.address())) {
            violations.addConflict(
                    ProblemCode.NODE_IS_PRIMARY,
                    prefix + "address",
                    "cannot be changed while " + primary.id() + " is the primary" + SWITCHOVER_HINT);
        }
        declared.adminState().ifPresent(desired -> checkAdminState(primary, desired, prefix, violations));
    }

    private static void checkAdminState(Node primary, AdminState desired, String prefix, Violations violations) {
        if (desired != AdminState.ENABLED && desired != primary.adminState()) {
            violations.addConflict(
                    ProblemCode.NODE_IS_PRIMARY,
                    prefix + "adminState",
                    "cannot be " + desired + " while " + primary.id() + " is the primary" + SWITCHOVER_HINT);
        }
    }

    private static int indexOf(NodeId id, List<NodeSpec> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node != null && node.id().filter(id::equals).isPresent()) {
                return i;
            }
        }
        return -1;
    }
}
