package dev.holdfast.failover.publication.plan;

import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Which regions' addresses stand in the DNS at a moment. It knows no weights, and resolvers remember an address for its time to live: so a
 * region whose addresses weigh less than those of another is left out for that much of the time. How many there are shows by itself, as
 * each address is as likely as any other.
 *
 * @param weights of the regions, beside one another
 */
public record RegionRotation(Map<RegionId, Double> weights) {

    public RegionRotation {
        weights = Map.copyOf(weights);
    }

    /**
     * Of the regions of these nodes.
     *
     * @param shares percent of its usual traffic for each region that gets less
     */
    public static RegionRotation of(ClusterState.Members members, List<Node> nodes, Map<RegionId, Integer> shares) {
        return new RegionRotation(nodes.stream()
                .collect(Collectors.groupingBy(
                        Node::region,
                        Collectors.averagingDouble(
                                node -> members.share(node) * shares.getOrDefault(node.region(), 100) / 100.0))));
    }

    /** Whether some region is left out for a part of the time. */
    public boolean turns() {
        return weights.values().stream().distinct().count() > 1;
    }

    /**
     * The regions that stand there now; the one with the most weight always does.
     *
     * @param ttl for so long the answer stays the same
     */
    public Set<RegionId> present(Instant now, Duration ttl) {
        double most =
                weights.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        double drawn = new SplittableRandom(now.getEpochSecond() / Math.max(1, ttl.toSeconds())).nextDouble();
        return weights.entrySet().stream()
                .filter(region -> region.getValue() > drawn * most)
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }
}
