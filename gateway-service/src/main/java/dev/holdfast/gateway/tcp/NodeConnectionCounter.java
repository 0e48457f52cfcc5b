package dev.holdfast.gateway.tcp;

import dev.holdfast.model.id.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the connections to each node over all listeners, including connection attempts in progress. Thread-safe. */
final class NodeConnectionCounter {

    private final Map<NodeId, Integer> counts = new ConcurrentHashMap<>();

    void increment(NodeId node) {
        counts.merge(node, 1, Integer::sum);
    }

    void decrement(NodeId node) {
        counts.computeIfPresent(node, (key, count) -> count == 1 ? null : count - 1);
    }

    int countFor(NodeId node) {
        return counts.getOrDefault(node, 0);
    }
}
