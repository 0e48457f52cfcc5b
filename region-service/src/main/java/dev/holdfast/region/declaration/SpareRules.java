package dev.holdfast.region.declaration;

import dev.holdfast.api.ClusterDeclaration;
import dev.holdfast.api.NodeDeclaration;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.SpareSettings;
import java.util.List;
import java.util.Objects;

/** What an N+1 cluster must satisfy, and what only such a cluster and its nodes may say. */
public final class SpareRules {

    private SpareRules() {}

    /** Checks a cluster's declaration. */
    static void check(ClusterDeclaration declared, Surroundings surroundings, Violations violations) {
        boolean hasSpares = declared.redundancy() == Redundancy.N_PLUS_ONE;
        List<NodeDeclaration> nodes = declared.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            NodeDeclaration node = nodes.get(i);
            if (node != null) {
                check("nodes[" + i + "].", node, hasSpares, violations);
            }
        }
        if (!hasSpares) {
            if (declared.spares().isPresent()) {
                violations.add("spares", "belongs to a cluster of redundancy N_PLUS_ONE; leave it out");
            }
            return;
        }
        long regular = surroundings.undeclared().size()
                + nodes.stream()
                        .filter(Objects::nonNull)
                        .filter(node -> !node.spare())
                        .count();
        declared.spares()
                .flatMap(SpareSettings::required)
                .filter(required -> required > regular)
                .ifPresent(required -> violations.add(
                        "spares.required",
                        "is " + required + ", and only " + regular + " nodes are no spares: a spare would never rest"));
    }

    /** Checks a node that is declared by itself, as one of {@code cluster}, which may have its present form. */
    public static void check(NodeId id, NodeDeclaration node, ClusterState.Members cluster, Violations violations) {
        boolean hasSpares = cluster.cluster().settings().redundancy() == Redundancy.N_PLUS_ONE;
        check("", node, hasSpares, violations);
        long others = cluster.nodes().stream()
                .filter(peer -> !peer.id().equals(id) && !peer.failover().spare())
                .count();
        cluster.cluster()
                .settings()
                .spares()
                .flatMap(SpareSettings::required)
                .filter(required -> node.spare() && required > others)
                .ifPresent(required -> violations.add(
                        "spare", "would leave " + others + " nodes that are none, and spares.required is " + required));
    }

    private static void check(String prefix, NodeDeclaration node, boolean hasSpares, Violations violations) {
        if (node.spare() && !hasSpares) {
            violations.add(prefix + "spare", "is for clusters of redundancy N_PLUS_ONE; leave it out");
        }
    }
}
