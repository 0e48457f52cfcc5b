package dev.holdfast.gateway.balancing;

import dev.holdfast.model.id.NodeId;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a request that affect node selection.
 *
 * @param key hash key; with consistent hashing, requests with the same key go to the same node
 * @param labels labels that the node must have; empty for any node
 * @param session the {@link SessionToken} from the sticky cookie, or null
 * @param retryable whether the request can be retried on another node
 * @param client the client address for geographic routing, or null if it is unknown
 * @param boundNode the node that authenticated the client connection, or null
 * @param trial the node to prefer, in order to find out whether it still responds, or null
 */
public record NodeRequest(
        long key,
        AttemptedNodes attempted,
        Map<String, String> labels,
        @Nullable String session,
        boolean retryable,
        @Nullable InetAddress client,
        @Nullable NodeId boundNode,
        @Nullable NodeId trial) {

    static final NodeRequest ANY = new NodeRequest(0, AttemptedNodes.NONE, Map.of(), null, true, null, null, null);
}
