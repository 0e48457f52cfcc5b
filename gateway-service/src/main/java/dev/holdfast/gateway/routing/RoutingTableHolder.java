package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.RoutingState;

/** Holds the current routing table. One thread updates it, and any thread may read it. */
public final class RoutingTableHolder {

    private volatile RoutingTable table = RoutingTable.EMPTY;

    public RoutingTable get() {
        return table;
    }

    /** Installs the table for {@code state} and returns the previous table. */
    public RoutingTable update(RoutingState state) {
        RoutingTable previous = table;
        table = RoutingTable.of(state, previous);
        return previous;
    }
}
