package dev.holdfast.region.evacuation.plan;

import dev.holdfast.model.evacuation.Impact;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.RegionLoads;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assesses what the loss of a region means for the others. */
public final class Impacts {

    /** Of which a cluster can lose one. */
    private static final int REDUNDANT = 2;

    private static final int FULL = 100;

    private Impacts() {}

    public static Impact of(RegionId region, ClusterState state, RegionLoads loads) {
        Map<ClusterId, Integer> utilisation = loads.utilisationWithout(region, 1);
        return new Impact(
                Math.toIntExact(state.clusters().values().stream()
                        .flatMap(members ->
                                members.nodes().stream().filter(node -> RegionHealth.isMeantToServe(members, node)))
                        .filter(node -> node.region().equals(region))
                        .count()),
                loads.rate(region),
                loads.known() ? Optional.of(loads.share(region)) : Optional.empty(),
                utilisation.values().stream().max(Integer::compareTo),
                utilisation.entrySet().stream()
                        .filter(cluster -> cluster.getValue() > FULL)
                        .map(Map.Entry::getKey)
                        .toList(),
                withoutRedundancy(region, state),
                primariesIn(region, state));
    }

    /** Of the clusters that lose a node. */
    private static List<ClusterId> withoutRedundancy(RegionId region, ClusterState state) {
        return state.clusters().values().stream()
                .filter(members ->
                        members.nodes().stream().anyMatch(node -> node.region().equals(region)))
                .filter(members -> members.nodes().stream()
                                .filter(node -> !node.region().equals(region))
                                .filter(node -> members.healthOf(node.id())
                                        .filter(NodeHealth::routable)
                                        .isPresent())
                                .count()
                        < REDUNDANT)
                .map(members -> members.cluster().id())
                .sorted()
                .toList();
    }

    /** Clusters whose primary the region has. */
    public static List<ClusterId> primariesIn(RegionId region, ClusterState state) {
        return state.clusters().values().stream()
                .filter(members -> members.nodes().stream()
                        .anyMatch(
                                node -> node.region().equals(region) && members.roleOf(node.id()) == NodeRole.PRIMARY))
                .map(members -> members.cluster().id())
                .sorted()
                .toList();
    }
}
