package dev.holdfast.gateway.control.status;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.gateway.GatewayClusterView;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.gateway.GatewayTrafficView.Distance;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.balancing.distance.RegionLatencyMonitor;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.Limits;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reports per-cluster traffic and concurrency of this gateway. */
@RestController
@Tag(name = "Gateway")
final class GatewayClustersController {

    private final Supplier<RoutingState> state;
    private final NodeActivity activity;
    private final GatewayMeters meters;
    private final ClusterForwardingRegistry registry;
    private final GatewayLocation location;
    private final Instant startedAt;

    /**
     * The role and region of this gateway.
     *
     * @param global whether the gateway routes to regional gateways instead of nodes
     * @param region empty if it is not configured
     */
    record GatewayLocation(boolean global, Optional<RegionId> region, RegionLatencyMonitor monitor) {

        private List<Distance> regionLatencies() {
            return monitor.latencies().entrySet().stream()
                    .map(region -> new Distance(
                            region.getKey(),
                            region.getValue().timeIfReachable(),
                            100 * region.getValue().loss()))
                    .sorted(Comparator.comparing(Distance::region))
                    .toList();
        }
    }

    /** @param state supplies the state that this gateway uses for routing */
    GatewayClustersController(
            Supplier<RoutingState> state,
            NodeActivity activity,
            GatewayMeters meters,
            ClusterForwardingRegistry registry,
            GatewayLocation location,
            Instant startedAt) {
        this.state = state;
        this.activity = activity;
        this.meters = meters;
        this.registry = registry;
        this.location = location;
        this.startedAt = startedAt;
    }

    @GetMapping("/api/v1/gateway/traffic")
    @Operation(operationId = "getTrafficByRegion", summary = "Get traffic by region")
    GatewayTrafficView traffic(Authentication caller, ServerHttpRequest request) {
        VisibleClusters visible = VisibleClusters.of(caller, request, state);
        Map<ClusterId, Long> unforwarded = meters.unforwardedRequests();
        unforwarded.keySet().removeIf(id -> !visible.includes(id));
        return new GatewayTrafficView(
                location.global(),
                location.region(),
                activity.trafficByRegion().stream()
                        .filter(counters -> visible.includes(counters.cluster()))
                        .toList(),
                unforwarded,
                location.regionLatencies(),
                Optional.of(startedAt));
    }

    @GetMapping("/api/v1/gateway/outcomes")
    @Operation(
            operationId = "getRequestOutcomes",
            summary = "Get request outcomes",
            description =
                    "Returns the good and bad client requests in each recent second, and the nodes that fail them.")
    RequestOutcomesView outcomes(
            @Parameter(description = "Number of seconds. A gateway keeps at least 300.")
                    @RequestParam(defaultValue = "60")
                    int seconds,
            Authentication caller,
            ServerHttpRequest request) {
        return meters.outcomes()
                .view(location.global(), seconds, VisibleClusters.of(caller, request, state)::includes, activity);
    }

    @GetMapping("/api/v1/gateway/clusters/{id}/nodes")
    @Operation(operationId = "getTrafficByNode", summary = "Get traffic by node")
    List<NodeTrafficView> nodes(@PathVariable ClusterId id, Authentication caller, ServerHttpRequest request) {
        VisibleClusters.of(caller, request, state).require(id);
        return activity.trafficByNode(id);
    }

    @GetMapping("/api/v1/gateway/clusters/{id}")
    @Operation(operationId = "getClusterConcurrency", summary = "Get cluster concurrency")
    GatewayClusterView cluster(@PathVariable ClusterId id, Authentication caller, ServerHttpRequest request) {
        VisibleClusters.of(caller, request, state).require(id);
        FeedCluster cluster = state.get().clusters().get(id);
        if (cluster == null) {
            throw ProblemException.notFound(id);
        }
        int outstanding = cluster.nodes().stream()
                .mapToInt(node -> activity.nodeView(node.id()).outstanding())
                .sum();
        Limits limits = cluster.routing() instanceof HttpRouting http ? http.limits() : Limits.NONE;
        return new GatewayClusterView(id, outstanding, limits.clusterRequests(), registry.isInPanic(id));
    }
}
