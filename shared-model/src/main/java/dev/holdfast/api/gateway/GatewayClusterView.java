package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import java.util.Optional;

/**
 * The load state of one cluster on one gateway.
 *
 * @param cluster cluster ID
 * @param outstanding number of in-flight requests, including those whose response body is being sent
 * @param limit current limit on in-flight requests. Absent if unlimited.
 * @param panic whether so few nodes are available that this gateway routes to them regardless of health
 */
public record GatewayClusterView(ClusterId cluster, int outstanding, Optional<Integer> limit, boolean panic) {}
