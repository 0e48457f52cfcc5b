package dev.holdfast.failover.publication.decision;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Selects the regions whose addresses are in DNS at a given time. DNS has no weights and resolvers cache an address for
 * its TTL, so a region whose addresses have a lower weight is omitted for a proportional share of the time. The number
 * of addresses needs no adjustment, because clients choose each with equal probability.
 *
 * @param weights the relative weights of the regions
 */
public record RegionRotation(Map<RegionId, Double> weights) {

    public RegionRotation {
        weights = Map.copyOf(weights);
    }

    /**
     * Creates the rotation for the regions of the given nodes.
     *
     * @param shares for each region with reduced traffic, the percentage of its normal traffic
     */
    public static RegionRotation of(ClusterSnapshot snapshot, List<Node> nodes, Map<RegionId, Integer> shares) {
        return new RegionRotation(nodes.stream()
                .collect(Collectors.groupingBy(
                        Node::region,
                        Collectors.averagingDouble(node ->
                                snapshot.effectiveWeight(node) * shares.getOrDefault(node.region(), 100) / 100.0))));
    }

    /** Returns whether any region is omitted part of the time. */
    public boolean isRotating() {
        return weights.values().stream().distinct().count() > 1;
    }

    /**
     * Returns the regions to publish now, which always include the one with the highest weight.
     *
     * @param ttl the period for which the result stays the same
     */
    public Set<RegionId> includedRegions(Instant now, Duration ttl) {
        double maxWeight =
                weights.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        double random = new SplittableRandom(now.getEpochSecond() / Math.max(1, ttl.toSeconds())).nextDouble();
        return weights.entrySet().stream()
                .filter(region -> region.getValue() > random * maxWeight)
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }
}
