package dev.holdfast.api.feed;

import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Set;

/**
 * How gateways use the spares of an N+1 cluster.
 *
 * @param active the spares that have been activated
 * @param fallback the inactive spares that may receive a request when no other node can serve it, most preferred first
 * @param failing the nodes whose requests are known to fail, so that every error counts toward their ejection
 */
public record SpareRouting(Set<NodeId> active, List<NodeId> fallback, Set<NodeId> failing) {

    public static final SpareRouting NONE = new SpareRouting(Set.of(), List.of(), Set.of());

    public SpareRouting {
        active = Set.copyOf(active);
        fallback = List.copyOf(fallback);
        failing = Set.copyOf(failing);
    }

    public SpareRouting withoutFallback() {
        return new SpareRouting(active, List.of(), failing);
    }
}
