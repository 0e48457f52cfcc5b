package dev.holdfast.region.load;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.RegionPreference;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The load and capacity of each cluster with routes, by region.
 *
 * @param preferences the region preferences of the clusters that have them
 * @param known whether enough gateways have reported for the rates to be nearly complete
 */
public record RegionLoads(
        Map<ClusterId, Map<RegionId, Load>> clusters, Map<ClusterId, RegionPreference> preferences, boolean known) {

    public static final RegionLoads UNKNOWN = new RegionLoads(Map.of(), Map.of(), false);

    /**
     * The load of one cluster in one region.
     *
     * @param rate requests per second
     * @param nodes the number of nodes that receive traffic
     * @param capacity requests per second that those nodes can serve; empty if the cluster does not declare it
     */
    public record Load(double rate, int nodes, OptionalDouble capacity) {}

    public RegionLoads {
        clusters = Map.copyOf(clusters);
        preferences = Map.copyOf(preferences);
    }

    public static RegionLoads of(ClusterState state, TrafficRates traffic) {
        Map<ClusterId, Map<RegionId, Load>> clusters = new HashMap<>();
        Map<ClusterId, RegionPreference> preferences = new HashMap<>();
        state.clusters().forEach((id, cluster) -> {
            if (cluster.cluster().spec() instanceof RoutedClusterSpec settings
                    && !settings.routes().isEmpty()) {
                clusters.put(id, loads(cluster, traffic));
                settings.balancing().regions().ifPresent(preference -> preferences.put(id, preference));
            }
        });
        return new RegionLoads(clusters, preferences, traffic.coverage() != TrafficRates.Coverage.INCOMPLETE);
    }

    private static Map<RegionId, Load> loads(ClusterSnapshot cluster, TrafficRates traffic) {
        ClusterId id = cluster.cluster().id();
        Optional<Integer> nodeRate = cluster.cluster()
                .spec()
                .as(RoutedClusterSpec.class)
                .flatMap(routed -> routed.limits().nodeRate());
        Map<RegionId, Integer> nodes = new HashMap<>();
        cluster.nodes().forEach(node -> nodes.merge(node.region(), cluster.takesTraffic(node) ? 1 : 0, Integer::sum));
        Map<RegionId, Load> loads = new HashMap<>();
        nodes.forEach((region, count) -> loads.put(
                region,
                new Load(
                        traffic.of(id, region).perSecond(),
                        count,
                        nodeRate.map(rate -> OptionalDouble.of((double) rate * count))
                                .orElseGet(OptionalDouble::empty))));
        return loads;
    }

    /** Returns the requests per second of all clusters in the region. */
    public double rate(RegionId region) {
        return clusters.values().stream()
                .map(regions -> regions.get(region))
                .filter(Objects::nonNull)
                .mapToDouble(Load::rate)
                .sum();
    }

    /** Returns the percentage of all requests that the region serves; 0 if there are none. */
    public int sharePercent(RegionId region) {
        double all = clusters.values().stream()
                .flatMap(regions -> regions.values().stream())
                .mapToDouble(Load::rate)
                .sum();
        return all == 0 ? 0 : (int) Math.round(100 * rate(region) / all);
    }

    /**
     * Returns the utilization of each cluster in the target regions, in percent, after part of its traffic moves away
     * from {@code region}. Omits clusters with unknown capacity or no traffic to move.
     *
     * @param fraction the fraction of traffic that moves, from 0 to 1
     */
    public Map<ClusterId, Integer> utilizationAfterShift(RegionId region, double fraction) {
        Map<ClusterId, Integer> utilization = new TreeMap<>();
        clusters.forEach((id, regions) -> {
            Collection<Load> targets = targetLoads(id, region);
            double shiftedRate =
                    Optional.ofNullable(regions.get(region)).map(Load::rate).orElse(0.0) * fraction;
            double rate = shiftedRate + targets.stream().mapToDouble(Load::rate).sum();
            double capacity = targets.stream()
                    .mapToDouble(load -> load.capacity().orElse(0))
                    .sum();
            boolean known =
                    regions.values().stream().anyMatch(load -> load.capacity().isPresent());
            if (known && shiftedRate > 0) {
                utilization.put(id, (int) Math.min(1000, Math.ceil(100 * rate / capacity)));
            }
        });
        return utilization;
    }

    /** Returns the load of the cluster's next preferred region, if any, and otherwise those of all other regions. */
    private Collection<Load> targetLoads(ClusterId cluster, RegionId region) {
        Map<RegionId, Load> others = new HashMap<>(clusters.getOrDefault(cluster, Map.of()));
        others.remove(region);
        Set<RegionId> serving = others.entrySet().stream()
                .filter(other -> other.getValue().nodes() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Optional.ofNullable(preferences.get(cluster))
                .flatMap(preference -> preference.failoverRegion(serving))
                .ifPresent(next -> others.keySet().retainAll(Set.of(next)));
        return others.values();
    }
}
