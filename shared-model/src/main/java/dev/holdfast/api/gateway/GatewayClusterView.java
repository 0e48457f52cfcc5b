package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import java.util.Optional;

/**
 * The load state of one cluster on one gateway.
 *
 * @param outstanding in-flight requests to the cluster's nodes, including response bodies
 * @param limit the cluster's {@code limits.clusterRequests}; empty if there is none
 * @param panic whether so few nodes are healthy that requests are balanced across all nodes
 */
public record GatewayClusterView(ClusterId cluster, int outstanding, Optional<Integer> limit, boolean panic) {}
