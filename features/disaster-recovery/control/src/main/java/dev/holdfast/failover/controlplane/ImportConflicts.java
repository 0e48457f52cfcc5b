package dev.holdfast.failover.controlplane;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that a snapshot can be added to the state in the store. */
final class ImportConflicts {

    private static final ProblemType STORE_NOT_EMPTY =
            ProblemType.of(409, "store-not-empty", "The store already has declarations");

    private static final ProblemType SNAPSHOT_CONFLICT =
            ProblemType.of(409, "snapshot-conflict", "The snapshot conflicts with the declarations in the store");

    private ImportConflicts() {}

    static void requireEmpty(ControlPlaneSnapshot existing) {
        if (!existing.regions().isEmpty()
                || !existing.clusters().isEmpty()
                || !existing.resources().isEmpty()) {
            throw new ProblemException(
                    STORE_NOT_EMPTY,
                    ("The store is not empty (regions: %d, clusters: %d, other resources: %d). Set merge=true to keep them and add"
                                    + " the rest of the snapshot, including anything deleted since the export.")
                            .formatted(
                                    existing.regions().size(),
                                    existing.clusters().size(),
                                    existing.resources().size()));
        }
    }

    /** Rejects clusters and nodes that need a route, port or ID that is in use, or a zone that is missing. */
    static void requireCompatible(ControlPlaneSnapshot existing, List<Cluster> clusters, List<Node> nodes) {
        Map<Object, ClusterId> owners = new HashMap<>();
        existing.clusters().forEach(cluster -> endpoints(cluster).forEach(name -> owners.put(name, cluster.id())));
        existing.nodes().forEach(node -> owners.put("node " + node.id(), node.cluster()));
        clusters.forEach(cluster -> endpoints(cluster).forEach(name -> requireUnused(owners, name, cluster.id())));
        nodes.forEach(node -> requireUnused(owners, "node " + node.id(), node.cluster()));
        for (Region region : existing.regions()) {
            for (Node node : nodes) {
                if (node.region().equals(region.id()) && !region.zones().contains(node.zone())) {
                    throw new ProblemException(
                            SNAPSHOT_CONFLICT,
                            "Node %s of the snapshot is in zone %s, which region %s lacks. Declare the zone first."
                                    .formatted(node.id(), node.zone(), region.id()));
                }
            }
        }
    }

    private static Stream<Object> endpoints(Cluster cluster) {
        return Stream.concat(
                cluster.spec().routes().stream().flatMap(route -> route.matchKey().stream()),
                cluster.spec().as(PostgresClusterSpec.class).stream()
                        .flatMap(postgresql -> postgresql.listeners().ports().stream())
                        .map(port -> "port " + port));
    }

    private static void requireUnused(Map<Object, ClusterId> owners, Object name, ClusterId cluster) {
        ClusterId owner = owners.get(name);
        if (owner != null) {
            throw new ProblemException(
                    SNAPSHOT_CONFLICT,
                    "Cluster %s of the snapshot needs %s, which cluster %s uses. Change or delete cluster %s first."
                            .formatted(cluster, name, owner, owner));
        }
    }
}
