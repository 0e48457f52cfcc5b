package dev.holdfast.api.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of one node on one gateway.
 *
 * @param tableRevision the revision of the gateway's routing table
 * @param inTable whether the routing table contains the node
 * @param takesTraffic whether the routing table allows new requests to the node
 * @param outstanding in-flight requests to the node, including response bodies
 * @param connections open connections from TCP listeners to the node; 0 if the gateway does not report them
 * @param ejectedUntil set while this gateway's outlier detection has ejected the node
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

    /** Creates a view without TCP connections. */
    public GatewayNodeView(
            NodeId node,
            Revision tableRevision,
            boolean inTable,
            boolean takesTraffic,
            int outstanding,
            Optional<Instant> ejectedUntil) {
        this(node, tableRevision, inTable, takesTraffic, outstanding, 0, ejectedUntil);
    }

    /** Returns whether the node has no in-flight requests and no open connections. */
    public boolean drained() {
        return outstanding == 0 && connections == 0;
    }
}
