package dev.holdfast.gateway.activity;

import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Traffic totals by cluster and region since startup, including nodes that have been removed. Thread-safe. */
final class RegionTrafficTotals {

    private final Map<Key, Total> removedTotals = new ConcurrentHashMap<>();

    private record Key(ClusterId cluster, RegionId region) {}

    private record Total(long responses, long errors, Duration totalLatency) {

        Total plus(Total other) {
            return new Total(responses + other.responses, errors + other.errors, totalLatency.plus(other.totalLatency));
        }

        static Total of(NodeStats node) {
            return new Total(node.responses(), node.errors(), node.totalLatency());
        }
    }

    void addRemovedNode(NodeStats node) {
        node.region()
                .ifPresent(region -> removedTotals.merge(new Key(node.cluster(), region), Total.of(node), Total::plus));
    }

    /**
     * Returns the totals of the removed and the current nodes.
     *
     * @param current the statistics of the current nodes
     */
    List<GatewayTrafficView.Forwarded> totalsIncluding(Stream<NodeStats> current) {
        Map<Key, Total> all = new HashMap<>(removedTotals);
        current.forEach(node -> node.region()
                .ifPresent(region -> all.merge(new Key(node.cluster(), region), Total.of(node), Total::plus)));
        return all.entrySet().stream()
                .map(entry -> new GatewayTrafficView.Forwarded(
                        entry.getKey().cluster(),
                        entry.getKey().region(),
                        entry.getValue().responses(),
                        entry.getValue().errors(),
                        entry.getValue().totalLatency()))
                .sorted(Comparator.comparing(GatewayTrafficView.Forwarded::cluster)
                        .thenComparing(GatewayTrafficView.Forwarded::region))
                .toList();
    }
}
