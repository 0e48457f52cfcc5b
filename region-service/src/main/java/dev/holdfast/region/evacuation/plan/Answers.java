package dev.holdfast.region.evacuation.plan;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.Rate;
import dev.holdfast.region.load.Traffic;

/**
 * What users get of a region, beside what those of all other regions get: what fails everywhere is no region's fault.
 *
 * @param own those of the region
 * @param others those of the other regions together
 */
public record Answers(Rate own, Rate others) {

    public static final Answers NONE = new Answers(Rate.NONE, Rate.NONE);

    /** Requests a second from which on a share of errors tells something. */
    private static final double FEWEST = 5;

    static Answers of(RegionId region, ClusterState state, Traffic traffic) {
        return new Answers(
                traffic.of(region),
                state.regions().stream()
                        .map(Region::id)
                        .filter(other -> !other.equals(region))
                        .map(traffic::of)
                        .reduce(Rate.NONE, Rate::and));
    }

    /** Whether there are enough on both sides to compare them. */
    boolean areMany() {
        return own.perSecond() >= FEWEST && others.perSecond() >= FEWEST;
    }
}
