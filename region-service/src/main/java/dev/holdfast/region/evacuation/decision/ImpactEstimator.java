package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Estimates the impact of losing a region on the other regions. */
public final class ImpactEstimator {

    /** The smallest node count at which a cluster tolerates the loss of one node. */
    private static final int MIN_REDUNDANT_NODES = 2;

    private static final int FULL_UTILIZATION = 100;

    private ImpactEstimator() {}

    public static EvacuationImpact estimate(RegionId region, ClusterState state, RegionLoads loads) {
        Map<ClusterId, Integer> utilization = loads.utilizationAfterShift(region, 1);
        return new EvacuationImpact(
                Math.toIntExact(state.clusters().values().stream()
                        .flatMap(cluster ->
                                cluster.nodes().stream().filter(node -> RegionHealth.isExpectedToServe(cluster, node)))
                        .filter(node -> node.region().equals(region))
                        .count()),
                loads.rate(region),
                loads.known() ? Optional.of(loads.sharePercent(region)) : Optional.empty(),
                utilization.values().stream().max(Integer::compareTo),
                utilization.entrySet().stream()
                        .filter(cluster -> cluster.getValue() > FULL_UTILIZATION)
                        .map(Map.Entry::getKey)
                        .toList(),
                clustersLosingRedundancy(region, state),
                primariesIn(region, state));
    }

    /** Considers only clusters that have a node in the region. */
    private static List<ClusterId> clustersLosingRedundancy(RegionId region, ClusterState state) {
        return state.clusters().values().stream()
                .filter(cluster ->
                        cluster.nodes().stream().anyMatch(node -> node.region().equals(region)))
                .filter(cluster -> cluster.nodes().stream()
                                .filter(node -> !node.region().equals(region))
                                .filter(node -> cluster.healthOf(node.id())
                                        .filter(NodeHealth::routable)
                                        .isPresent())
                                .count()
                        < MIN_REDUNDANT_NODES)
                .map(cluster -> cluster.cluster().id())
                .sorted()
                .toList();
    }

    /**
     * Returns the clusters that have a serving node only if the region is on. Excludes PostgreSQL, whose primary serves
     * regardless of routing controls.
     */
    public static List<ClusterId> dependentClusters(RegionId region, ClusterState state) {
        return state.clusters().values().stream()
                .filter(cluster -> cluster.cluster().spec() instanceof RoutedClusterSpec)
                .filter(cluster -> cluster.nodes().stream()
                        .noneMatch(node -> !node.region().equals(region) && cluster.takesTraffic(node)))
                .filter(cluster -> cluster.nodes().stream()
                        .anyMatch(node -> node.region().equals(region) && cluster.couldTakeTraffic(node)))
                .map(cluster -> cluster.cluster().id())
                .filter(id ->
                        !state.off().byCluster().getOrDefault(id, Set.of()).contains(region))
                .sorted()
                .toList();
    }

    /** Returns the clusters whose primary is in the region. */
    public static List<ClusterId> primariesIn(RegionId region, ClusterState state) {
        return state.clusters().values().stream()
                .filter(cluster -> cluster.nodes().stream()
                        .anyMatch(
                                node -> node.region().equals(region) && cluster.roleOf(node.id()) == NodeRole.PRIMARY))
                .map(cluster -> cluster.cluster().id())
                .sorted()
                .toList();
    }
}
