package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import java.util.Map;

/** The response rates of one region and of all others combined, to recognize errors that occur everywhere. */
public record RegionResponseRates(ResponseRate own, ResponseRate others) {

    public static final RegionResponseRates NONE = new RegionResponseRates(ResponseRate.NONE, ResponseRate.NONE);

    /** Minimum request rate at which the error percentage is meaningful. */
    static final double MIN_REQUESTS_PER_SECOND = 5;

    /** Returns the rates of a single cluster. */
    static RegionResponseRates of(RegionId region, ClusterId cluster, TrafficRates traffic) {
        Map<RegionId, ResponseRate> rates = traffic.byErrorSource(cluster);
        return new RegionResponseRates(
                rates.getOrDefault(region, ResponseRate.NONE),
                rates.entrySet().stream()
                        .filter(other -> !other.getKey().equals(region))
                        .map(Map.Entry::getValue)
                        .reduce(ResponseRate.NONE, ResponseRate::plus));
    }

    static RegionResponseRates of(RegionId region, ClusterState state, TrafficRates traffic) {
        return new RegionResponseRates(
                traffic.of(region),
                state.regions().stream()
                        .map(Region::id)
                        .filter(other -> !other.equals(region))
                        .map(traffic::of)
                        .reduce(ResponseRate.NONE, ResponseRate::plus));
    }

    /** Returns whether both sides have enough traffic for a comparison. */
    boolean hasEnoughTraffic() {
        return own.perSecond() >= MIN_REQUESTS_PER_SECOND && others.perSecond() >= MIN_REQUESTS_PER_SECOND;
    }
}
