package dev.holdfast.region.declaration;

import dev.holdfast.api.ClusterDeclaration;
import dev.holdfast.api.NodeSpec;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.SpareSettings;
import java.util.List;
import java.util.Objects;

/** Validates N+1 clusters, and rejects spare settings in other clusters and their nodes. */
public final class SpareValidator {

    private SpareValidator() {}

    static void check(ClusterDeclaration declared, ExistingResources existing, Violations violations) {
        boolean hasSpares = declared.redundancy() == Redundancy.N_PLUS_ONE;
        List<NodeSpec> nodes = declared.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node != null) {
                check("nodes[" + i + "].", node, hasSpares, violations);
            }
        }
        if (!hasSpares) {
            if (declared.spares().isPresent()) {
                violations.add("spares", "applies only to clusters with redundancy N_PLUS_ONE; remove it");
            }
            return;
        }
        long regular = existing.dynamicNodes().size()
                + nodes.stream()
                        .filter(Objects::nonNull)
                        .filter(node -> !node.spare())
                        .count();
        declared.spares()
                .flatMap(SpareSettings::required)
                .filter(required -> required > regular)
                .ifPresent(required -> violations.add(
                        "spares.required",
                        "must not exceed the number of non-spare nodes, " + regular + " (got " + required
                                + "); otherwise a spare would always be active"));
    }

    /** Validates a standalone node declaration. {@code cluster} can include the stored version of the node. */
    public static void check(NodeId id, NodeSpec node, ClusterSnapshot cluster, Violations violations) {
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
                        "spare", "would leave " + others + " non-spare nodes, but spares.required is " + required));
    }

    private static void check(String prefix, NodeSpec node, boolean hasSpares, Violations violations) {
        if (node.spare() && !hasSpares) {
            violations.add(prefix + "spare", "applies only to clusters with redundancy N_PLUS_ONE; remove it");
        }
    }
}
