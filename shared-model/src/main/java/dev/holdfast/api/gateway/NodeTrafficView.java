package dev.holdfast.api.gateway;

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
 */
public record NodeTrafficView(
        NodeId node,
        boolean takesTraffic,
        int inFlight,
        long responses,
        long errors,
        Duration totalLatency,
        LatencyHistogram latency) {}
