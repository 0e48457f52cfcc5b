package dev.holdfast.region.load;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.util.Map;

/**
 * The traffic that gateways have reported for the last few seconds.
 *
 * @param clusters the rates that regional gateways forwarded, by cluster and region
 * @param globalRates the rates that global gateways observed, by cluster and region of the regional gateway; empty if
 *     there is no global gateway
 * @param coverage how complete the reports are
 */
public record TrafficRates(
        Map<ClusterId, Map<RegionId, ResponseRate>> clusters,
        Map<ClusterId, Map<RegionId, ResponseRate>> globalRates,
        Coverage coverage) {

    public static final TrafficRates NONE = new TrafficRates(Map.of(), Map.of(), Coverage.COMPLETE);

    /** Which gateways have reported. */
    public enum Coverage {
        /** All gateways. */
        COMPLETE,
        /** All gateways except those that have been unreachable for so long that they presumably forward no traffic. */
        COMPLETE_EXCEPT_LOST,
        /** Only some gateways, or none. The actual traffic can be much higher. */
        INCOMPLETE
    }

    public TrafficRates {
        clusters = Map.copyOf(clusters);
        globalRates = Map.copyOf(globalRates);
    }

    public ResponseRate of(ClusterId cluster, RegionId region) {
        return clusters.getOrDefault(cluster, Map.of()).getOrDefault(region, ResponseRate.NONE);
    }

    /** Returns the rate of a region, preferring the view of the global gateways if there is one. */
    public ResponseRate of(RegionId region) {
        boolean isBehindGlobalGateway = globalRates.values().stream().anyMatch(regions -> regions.containsKey(region));
        return (isBehindGlobalGateway ? globalRates : clusters)
                .values().stream()
                        .map(regions -> regions.getOrDefault(region, ResponseRate.NONE))
                        .reduce(ResponseRate.NONE, ResponseRate::plus);
    }

    /**
     * Returns the rates of a cluster by the region in which its errors arise. That is the region of the node, which can
     * differ from that of the regional gateway, unless most errors occur before a request reaches a node.
     */
    public Map<RegionId, ResponseRate> byErrorSource(ClusterId cluster) {
        Map<RegionId, ResponseRate> nodes = clusters.getOrDefault(cluster, Map.of());
        Map<RegionId, ResponseRate> gateways = globalRates.getOrDefault(cluster, Map.of());
        return errorsPerSecond(gateways) > 2 * errorsPerSecond(nodes) ? gateways : nodes;
    }

    private static double errorsPerSecond(Map<RegionId, ResponseRate> regions) {
        return regions.values().stream()
                .mapToDouble(ResponseRate::errorsPerSecond)
                .sum();
    }
}
