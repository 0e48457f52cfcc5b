package dev.holdfast.region.declaration;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.topology.SpareSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Validates N+1 clusters, and rejects spare nodes in other clusters. */
public final class SpareValidator {

    private SpareValidator() {}

    static void check(ClusterSpec declared, ExistingResources existing, Violations violations) {
        Optional<SpareSettings> spares = sparesOf(declared);
        List<NodeSpec> nodes = declared.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (node != null) {
                check("nodes[" + i + "].", node, spares.isPresent(), violations);
            }
        }
        long regular = existing.dynamicNodes().size()
                + nodes.stream()
                        .filter(Objects::nonNull)
                        .filter(node -> !node.spare())
                        .count();
        spares.flatMap(SpareSettings::required)
                .filter(required -> required > regular)
                .ifPresent(required -> violations.add(
                        "spares.required",
                        "must not exceed the number of non-spare nodes, " + regular + " (got " + required
                                + "); otherwise a spare would always be active"));
    }

    /** Validates a standalone node declaration. {@code cluster} can include the stored version of the node. */
    public static void check(NodeId id, NodeSpec node, ClusterSnapshot cluster, Violations violations) {
        Optional<SpareSettings> spares = sparesOf(cluster.cluster().spec());
        check("", node, spares.isPresent(), violations);
        long others = cluster.nodes().stream()
                .filter(peer -> !peer.id().equals(id) && !peer.failover().spare())
                .count();
        spares.flatMap(SpareSettings::required)
                .filter(required -> node.spare() && required > others)
                .ifPresent(required -> violations.add(
                        "spare", "would leave " + others + " non-spare nodes, but spares.required is " + required));
    }

    private static Optional<SpareSettings> sparesOf(ClusterSpec spec) {
        return spec.as(RoutedClusterSpec.class).flatMap(RoutedClusterSpec::spares);
    }

    private static void check(String prefix, NodeSpec node, boolean hasSpares, Violations violations) {
        if (node.spare() && !hasSpares) {
            violations.add(
                    prefix + "spare",
                    "applies only to clusters that declare spares; declare spares, or remove this field");
        }
    }
}
