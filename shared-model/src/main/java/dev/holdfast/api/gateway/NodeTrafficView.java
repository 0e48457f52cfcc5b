package dev.holdfast.api.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.LatencyHistogram;

/**
 * The traffic that one gateway has forwarded to one node. Counters are cumulative until the gateway drops the node or
 * stops.
 *
 * @param node node ID
 * @param takesTraffic whether the routing table allows new requests to the node
 * @param inFlight number of in-flight requests and open connections
 * @param responses cumulative number of attempts that received response headers or failed
 * @param errors cumulative number of those attempts with a 5xx status, a gRPC server fault, no response or a broken
 *     body. A stream can become an error long after it was counted in {@code responses}.
 * @param latency cumulative distribution of the time until a response other than an error ended or its client
 *     disconnected, or until the headers of an event stream or upgraded connection. It also includes attempts that
 *     were abandoned after an unusually long wait, which are not in {@code responses}.
 * @param ejected whether this gateway has ejected the node
 * @param clientErrors cumulative number of responses with a 4xx status
 */
public record NodeTrafficView(
        NodeId node,
        boolean takesTraffic,
        int inFlight,
        long responses,
        long errors,
        LatencyHistogram latency,
        Boolean ejected,
        Long clientErrors) {

    public NodeTrafficView {
        // Absent in responses from an older gateway.
        ejected = requireNonNullElse(ejected, false);
        clientErrors = requireNonNullElse(clientErrors, 0L);
    }

    /** Creates the view of a node that is not ejected and has sent no 4xx status. */
    public NodeTrafficView(
            NodeId node, boolean takesTraffic, int inFlight, long responses, long errors, LatencyHistogram latency) {
        this(node, takesTraffic, inFlight, responses, errors, latency, false, 0L);
    }
}
