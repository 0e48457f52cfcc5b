package dev.holdfast.region.load;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.util.Map;

/**
 * The traffic that gateways have reported for the last few seconds.
 *
 * @param clusters the rates that regional gateways forwarded, by cluster and region
 * @param globalRates the rates that global gateways observed for each region; empty if there is no global gateway
 * @param coverage how complete the reports are
 */
public record TrafficRates(
        Map<ClusterId, Map<RegionId, ResponseRate>> clusters,
        Map<RegionId, ResponseRate> globalRates,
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
        ResponseRate global = globalRates.get(region);
        return global != null
                ? global
                : clusters.values().stream()
                        .map(regions -> regions.getOrDefault(region, ResponseRate.NONE))
                        .reduce(ResponseRate.NONE, ResponseRate::plus);
    }
}
