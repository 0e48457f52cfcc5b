package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;

/** A node and its current address. Another address is a different target, because it may be a different server. */
public record TcpTarget(NodeId node, Endpoint address) {

    public static TcpTarget of(FeedNode node) {
        return new TcpTarget(node.id(), node.address());
    }
}
