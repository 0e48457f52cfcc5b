package dev.holdfast.model.routing;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The regions to which routing controls have disabled or reduced traffic.
 *
 * @param regions the regions that are off for all clusters
 * @param byCluster the regions that are off for individual clusters
 * @param shares the percentage of normal traffic for each region that is on with a reduced share
 */
public record DisabledRegions(
        Set<RegionId> regions, Map<ClusterId, Set<RegionId>> byCluster, Map<RegionId, Integer> shares) {

    public static final DisabledRegions NONE = new DisabledRegions(Set.of(), Map.of(), Map.of());

    public DisabledRegions {
        regions = Set.copyOf(regions);
        byCluster = Map.copyOf(byCluster);
        shares = Map.copyOf(shares);
    }

    public static DisabledRegions of(List<RoutingControl> recorded) {
        Map<RegionId, Integer> shares = recorded.stream()
                .filter(control -> control.state() == ControlState.ON && control.share() < RoutingControl.FULL_SHARE)
                .collect(Collectors.toMap(control -> control.id().region(), RoutingControl::share));
        DisabledRegions regions = ofAll(recorded.stream()
                .filter(control -> control.state() == ControlState.OFF)
                .map(RoutingControl::id)
                .toList());
        return new DisabledRegions(regions.regions(), regions.byCluster(), shares);
    }

    /** Groups the controls that are off by region and cluster. */
    public static DisabledRegions ofAll(Collection<RoutingControlId> off) {
        Set<RegionId> regions = new HashSet<>();
        Map<ClusterId, Set<RegionId>> byCluster = new HashMap<>();
        for (RoutingControlId control : off) {
            Optional<ClusterId> cluster = control.cluster();
            if (cluster.isEmpty()) {
                regions.add(control.region());
            } else {
                byCluster
                        .computeIfAbsent(cluster.get(), first -> new HashSet<>())
                        .add(control.region());
            }
        }
        byCluster.replaceAll((cluster, clusterRegions) -> Set.copyOf(clusterRegions));
        return new DisabledRegions(regions, byCluster, Map.of());
    }

    /** Returns the regions in which the cluster's nodes receive no traffic. */
    public Set<RegionId> forCluster(ClusterId cluster) {
        Set<RegionId> clusterRegions = byCluster.get(cluster);
        if (clusterRegions == null) {
            return regions;
        }
        Set<RegionId> all = new HashSet<>(regions);
        all.addAll(clusterRegions);
        return Set.copyOf(all);
    }
}
