package dev.holdfast.api.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of one node on one gateway.
 *
 * @param node node ID
 * @param tableRevision revision of this gateway's routing table
 * @param inTable whether the routing table contains the node
 * @param takesTraffic whether the routing table allows new requests to the node
 * @param outstanding number of in-flight requests, including those whose response body is being sent
 * @param connections number of open connections through TCP listeners
 * @param ejectedUntil end of the node's ejection by this gateway, or the next test of a node that accepts no
 *     connection. Absent unless ejected.
 */
public record GatewayNodeView(
        NodeId node,
        Revision tableRevision,
        boolean inTable,
        boolean takesTraffic,
        int outstanding,
        Integer connections,
        Optional<Instant> ejectedUntil) {

    public GatewayNodeView {
        // Absent in responses from an older gateway.
        connections = requireNonNullElse(connections, 0);
    }

    /** Returns whether the node has no in-flight requests and no open connections. */
    public boolean drained() {
        return outstanding == 0 && connections == 0;
    }
}
