package dev.holdfast.region.load;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.RegionPreference;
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
 * What each cluster with routes serves in each region, and could.
 *
 * @param preferences of clusters that ask some regions first
 * @param known whether so many gateways have told their traffic that there can't be much more
 */
public record RegionLoads(
        Map<ClusterId, Map<RegionId, Load>> clusters, Map<ClusterId, RegionPreference> preferences, boolean known) {

    public static final RegionLoads UNKNOWN = new RegionLoads(Map.of(), false);

    /**
     * @param rate requests a second
     * @param nodes that take traffic
     * @param capacity requests a second that these could serve; empty when the cluster doesn't say
     */
    public record Load(double rate, int nodes, OptionalDouble capacity) {}

    public RegionLoads {
        clusters = Map.copyOf(clusters);
        preferences = Map.copyOf(preferences);
    }

    /** Of clusters whose regions are all alike. */
    public RegionLoads(Map<ClusterId, Map<RegionId, Load>> clusters, boolean known) {
        this(clusters, Map.of(), known);
    }

    public static RegionLoads of(ClusterState state, Traffic traffic) {
        Map<ClusterId, Map<RegionId, Load>> clusters = new HashMap<>();
        Map<ClusterId, RegionPreference> preferences = new HashMap<>();
        state.clusters().forEach((id, members) -> {
            if (!members.cluster().settings().routes().isEmpty()) {
                clusters.put(id, loads(members, traffic));
                members.cluster().settings().balancing().regions().ifPresent(its -> preferences.put(id, its));
            }
        });
        return new RegionLoads(clusters, preferences, traffic.told() != Traffic.Told.TOO_FEW);
    }

    private static Map<RegionId, Load> loads(ClusterState.Members members, Traffic traffic) {
        ClusterId id = members.cluster().id();
        Optional<Integer> nodeRate = members.cluster().settings().limits().nodeRate();
        Map<RegionId, Integer> nodes = new HashMap<>();
        members.nodes().forEach(node -> nodes.merge(node.region(), members.takesTraffic(node) ? 1 : 0, Integer::sum));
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

    /** Requests a second of all clusters there. */
    public double rate(RegionId region) {
        return clusters.values().stream()
                .map(regions -> regions.get(region))
                .filter(Objects::nonNull)
                .mapToDouble(Load::rate)
                .sum();
    }

    /** Percent of the requests to all regions that the region serves; 0 when there are none. */
    public int share(RegionId region) {
        double all = clusters.values().stream()
                .flatMap(regions -> regions.values().stream())
                .mapToDouble(Load::rate)
                .sum();
        return all == 0 ? 0 : (int) Math.round(100 * rate(region) / all);
    }

    /**
     * Percent of its capacity that each cluster comes to where its requests go, when a part of what it serves in {@code region} moves away.
     * Without clusters of unknown capacity, and those of which nothing moves.
     *
     * @param moved from 0 to 1
     */
    public Map<ClusterId, Integer> utilisationWithout(RegionId region, double moved) {
        Map<ClusterId, Integer> utilisation = new TreeMap<>();
        clusters.forEach((id, regions) -> {
            Collection<Load> receiving = receiving(id, region);
            double leaving =
                    Optional.ofNullable(regions.get(region)).map(Load::rate).orElse(0.0) * moved;
            double rate = leaving + receiving.stream().mapToDouble(Load::rate).sum();
            double capacity = receiving.stream()
                    .mapToDouble(load -> load.capacity().orElse(0))
                    .sum();
            boolean known =
                    regions.values().stream().anyMatch(load -> load.capacity().isPresent());
            if (known && leaving > 0) {
                utilisation.put(id, (int) Math.min(1000, Math.ceil(100 * rate / capacity)));
            }
        });
        return utilisation;
    }

    /** The region that gets all that leaves {@code region}, where the cluster's order says which; otherwise all others together. */
    private Collection<Load> receiving(ClusterId cluster, RegionId region) {
        Map<RegionId, Load> others = new HashMap<>(clusters.getOrDefault(cluster, Map.of()));
        others.remove(region);
        Set<RegionId> serving = others.entrySet().stream()
                .filter(other -> other.getValue().nodes() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Optional.ofNullable(preferences.get(cluster))
                .flatMap(preference -> preference.next(serving))
                .ifPresent(next -> others.keySet().retainAll(Set.of(next)));
        return others.values();
    }
}
