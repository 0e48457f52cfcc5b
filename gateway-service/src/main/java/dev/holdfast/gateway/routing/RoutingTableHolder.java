package dev.holdfast.gateway.routing;

import dev.holdfast.model.state.ClusterState;

/** Holds the current routing table. One thread updates it, and any thread may read it. */
public final class RoutingTableHolder {

    private volatile RoutingTable table = RoutingTable.EMPTY;

    public RoutingTable get() {
        return table;
    }

    /** Installs the table for {@code state} and returns the previous table. */
    public RoutingTable update(ClusterState state) {
        RoutingTable previous = table;
        table = RoutingTable.of(state, previous);
        return previous;
    }
}
