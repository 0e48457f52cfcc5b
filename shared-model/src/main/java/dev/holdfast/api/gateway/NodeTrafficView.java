package dev.holdfast.api.gateway;

import dev.holdfast.model.id.NodeId;
import java.time.Duration;

/**
 * The traffic that one gateway has forwarded to one node. Counters are cumulative until the gateway drops the node or
 * stops.
 *
 * @param takesTraffic whether the gateway's routing table allows new requests to the node
 * @param inFlight in-flight requests and open connections
 * @param responses the number of responses; a missing response is included and counts as an error
 * @param errors the number of responses with status 500 or higher
 * @param totalLatency the sum of all response times
 */
public record NodeTrafficView(
        NodeId node, boolean takesTraffic, int inFlight, long responses, long errors, Duration totalLatency) {}
