package dev.holdfast.failover.drplan.decision;

import dev.holdfast.model.id.ClusterId;
import java.util.List;
import java.util.Optional;

/**
 * The part of region-service's {@code RegionHealthView} that plans use.
 *
 * @param failure why the region is considered failed
 * @param impact the estimated effect of losing the region
 * @param evacuation the ID of the evacuation in progress
 */
public record RegionReport(Optional<String> failure, Impact impact, Optional<String> evacuation) {

    /**
     * The load on the other regions without this one.
     *
     * @param share the region's percentage of all traffic; empty while the gateways do not report it
     * @param utilization the highest of any cluster, in percent; empty if it is not measured
     */
    public record Impact(Optional<Integer> share, Optional<Integer> utilization, List<ClusterId> overloaded) {}
}
