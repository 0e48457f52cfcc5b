package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.api.gateway.GatewayTrafficView.Forwarded;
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
    }

    void addRemovedNode(NodeStats node) {
        add(removedTotals, node);
    }

    private static void add(Map<Key, Total> totals, NodeStats node) {
        long errors = node.errors();
        Total total = new Total(node.responses(), errors, node.totalLatency());
        node.region().ifPresent(region -> totals.merge(new Key(node.cluster(), region), total, Total::plus));
    }

    /** Returns the totals of the removed and the current nodes. */
    List<Forwarded> totalsIncluding(Stream<NodeStats> current) {
        Map<Key, Total> all = new HashMap<>(removedTotals);
        current.forEach(node -> add(all, node));
        return all.entrySet().stream()
                .map(entry -> new Forwarded(
                        entry.getKey().cluster(),
                        entry.getKey().region(),
                        entry.getValue().responses(),
                        entry.getValue().errors(),
                        entry.getValue().totalLatency()))
                .sorted(Comparator.comparing(Forwarded::cluster).thenComparing(Forwarded::region))
                .toList();
    }
}
