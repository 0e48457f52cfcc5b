package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.traffic.StickyCookie;

/**
 * Identifies a node or region in a sticky cookie. The token is the same on every gateway and reveals neither the ID nor
 * the address. It is not a secret: a forged token only selects the node for the client that sends it.
 */
public final class SessionToken {

    /** With 5000 nodes, the probability of a collision is about one in a trillion. */
    private static final int BYTES = 8;

    private SessionToken() {}

    /** Returns the token that pins a client to {@code target} or to its region. */
    public static String of(ClusterId cluster, StickyCookie.Scope scope, Target target) {
        return switch (scope) {
            case NODE -> of(cluster, target.id());
            // Cannot collide with a node token, because this is not a valid node ID.
            case REGION -> Digest.of(cluster + "/region/" + target.region(), BYTES);
        };
    }

    static String of(ClusterId cluster, NodeId node) {
        return Digest.of(cluster + "/" + node, BYTES);
    }
}
