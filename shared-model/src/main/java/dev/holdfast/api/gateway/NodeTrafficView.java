package dev.holdfast.api.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.NodeId;
import java.time.Duration;

/**
 * The traffic that one gateway has forwarded to one node. Counters are cumulative until the gateway drops the node or
 * stops.
 *
 * @param node node ID
 * @param takesTraffic whether the routing table allows new requests to the node
 * @param inFlight number of in-flight requests and open connections
 * @param responses cumulative number of completed attempts, including those without a response
 * @param errors cumulative number of attempts with a 5xx status or no response
 * @param totalLatency cumulative response time of all attempts
 * @param latency cumulative distribution of the response times of the attempts that were not errors
 * @param ejected whether this gateway has ejected the node
 */
public record NodeTrafficView(
        NodeId node,
        boolean takesTraffic,
        int inFlight,
        long responses,
        long errors,
        Duration totalLatency,
        LatencyHistogram latency,
        Boolean ejected) {

    public NodeTrafficView {
        // Absent in responses from an older gateway.
        ejected = requireNonNullElse(ejected, false);
    }

    /** Creates the view of a node that is not ejected. */
    public NodeTrafficView(
            NodeId node,
            boolean takesTraffic,
            int inFlight,
            long responses,
            long errors,
            Duration totalLatency,
            LatencyHistogram latency) {
        this(node, takesTraffic, inFlight, responses, errors, totalLatency, latency, false);
    }
}
