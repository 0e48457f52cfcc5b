package dev.holdfast.gateway.tcp.route;

import dev.holdfast.model.id.ClusterId;

/** Identifies a listener, independent of its port. */
public record ListenerId(ClusterId cluster, ListenerKind kind) {

    @Override
    public String toString() {
        return kind.tag() + " listener of cluster " + cluster;
    }
}
