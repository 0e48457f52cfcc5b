package dev.holdfast.gateway.balancing;

import dev.holdfast.model.topology.NodeId;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a request brings to the choice of its node.
 *
 * @param key requests with the same one go to the same node, where the cluster wants that
 * @param labels that the node must have; empty for any
 * @param session the {@link SessionToken} of the node that the user has been on; null when there is none
 * @param repeatable whether another node could be asked if this one fails
 * @param client who asks, for clusters that prefer a region by it; null when nobody knows
 * @param boundNode the node that has authenticated the client's connection; null if there is none
 */
public record NodeRequest(
        long key,
        Tried tried,
        Map<String, String> labels,
        @Nullable String session,
        boolean repeatable,
        @Nullable InetAddress client,
        @Nullable NodeId boundNode) {

    static final NodeRequest ANY = new NodeRequest(0, Tried.NONE, Map.of(), null, true);

    /** Of nobody in particular. */
    NodeRequest(long key, Tried tried, Map<String, String> labels, @Nullable String session, boolean repeatable) {
        this(key, tried, labels, session, repeatable, null, null);
    }
}
