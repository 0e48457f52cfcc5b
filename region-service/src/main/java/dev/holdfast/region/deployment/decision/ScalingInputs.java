package dev.holdfast.region.deployment.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;

/**
 * The inputs to a scaling decision for one application in one region.
 *
 * @param now the current time on the store clock
 * @param nodes the current desired instance count
 * @param ready how many of those instances are ready
 * @param since when the count last changed
 * @param rate total requests per second, including those expected from a region that is being evacuated
 * @param isRateComplete whether all gateways have reported; otherwise the actual rate can be higher
 * @param growthFactor the factor by which evacuated traffic will increase the load; 1 if there is no evacuation
 * @param latency mean response latency; zero if unknown
 * @param cpu mean usage per instance as a percentage of one CPU; empty if unknown
 * @param receivesFullTraffic whether routing controls allow the region its full traffic; if not, its load does not
 *     predict its needs
 */
public record ScalingInputs(
        Instant now,
        int nodes,
        int ready,
        Instant since,
        double rate,
        boolean isRateComplete,
        double growthFactor,
        Duration latency,
        OptionalDouble cpu,
        boolean receivesFullTraffic) {}
