package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRetries;
import dev.holdfast.model.traffic.StickyCookie;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the routing state of a global gateway, in which the regional gateways are the nodes of every cluster. Load
 * balancing, retries and ejection then work as on any gateway, and separately per cluster, so that a cluster that fails
 * everywhere does not eject gateways for other clusters.
 */
public final class GlobalGatewayStateMapper {

    private GlobalGatewayStateMapper() {}

    /**
     * Replaces the nodes of each cluster that has routes with the nodes of {@code gateways}. The balancing and ejection
     * settings of {@code gateways} apply.
     */
    public static RoutingState substituteRegionalGateways(RoutingState state, ClusterId gateways) {
        FeedCluster regional = state.clusters().get(gateways);
        Map<ClusterId, FeedCluster> clusters = new HashMap<>(state.clusters());
        clusters.replaceAll((_, cluster) -> {
            if (!(cluster.routing() instanceof HttpRouting http)) {
                return cluster;
            }
            // Routes to the gateway cluster itself would cause a loop.
            return isSubstituted(cluster, gateways)
                    ? routeViaGateways(regional, cluster, http)
                    : cluster.withRouting(http.withRoutes(List.of()));
        });
        return state.withClusters(clusters);
    }

    /** Returns whether {@link #substituteRegionalGateways} replaces the nodes of the cluster. */
    public static boolean isSubstituted(FeedCluster cluster, ClusterId gateways) {
        return cluster.routing() instanceof HttpRouting http
                && !http.routes().isEmpty()
                && !cluster.id().equals(gateways);
    }

    /** Returns the cluster with its eligible regional gateways as nodes, or without nodes if none are declared. */
    private static FeedCluster routeViaGateways(@Nullable FeedCluster gateways, FeedCluster cluster, HttpRouting http) {
        if (gateways == null || !(gateways.routing() instanceof HttpRouting toGateways)) {
            return cluster.withNodes(List.of());
        }
        // Starts from the gateways, so that changes to the cluster's own nodes do not invalidate its routing state.
        return gateways.with()
                .id(cluster.id())
                .routing(globalSettings(toGateways, cluster.id(), http))
                .nodes(eligibleGateways(cluster, gateways))
                .build();
    }

    /**
     * Returns the gateways of the regions that are on and have a gateway in service, preferring regions where the
     * cluster has serving nodes. If no region has a gateway in service, returns all gateways that are on, because one
     * may still respond.
     */
    private static List<FeedNode> eligibleGateways(FeedCluster cluster, FeedCluster gateways) {
        List<FeedNode> enabled = gateways.nodes().stream()
                .filter(gateway -> !gateways.isInDisabledRegion(gateway) && !cluster.isInDisabledRegion(gateway))
                .toList();
        Set<RegionId> withGateway = servingRegions(enabled);
        Set<RegionId> serving = new HashSet<>(servingRegions(cluster.nodes()));
        serving.retainAll(withGateway);
        Set<RegionId> chosen = serving.isEmpty() ? withGateway : serving;
        return chosen.isEmpty()
                ? enabled
                : enabled.stream()
                        .filter(gateway -> chosen.contains(gateway.region()))
                        .toList();
    }

    private static Set<RegionId> servingRegions(List<FeedNode> nodes) {
        return nodes.stream()
                .filter(node -> node.traffic().takesTraffic())
                .map(FeedNode::region)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Omits what the regional gateways apply. They match the route again, so they must get the original request. */
    private static Route globalRoute(Route route, Retries cluster) {
        return route.with()
                .nodes(Map.of())
                .rateLimit(Optional.empty())
                .filters(List.of())
                .response(Optional.empty())
                .retries(route.retries().map(own -> RouteRetries.of(globalRetries(own.applyTo(cluster)))))
                .build();
    }

    private static HttpRouting globalSettings(HttpRouting gateways, ClusterId id, HttpRouting cluster) {
        return gateways.with()
                .balancing(globalBalancing(gateways.balancing(), id))
                .routes(cluster.routes().stream()
                        .map(route -> globalRoute(route, cluster.retries()))
                        .toList())
                .protocol(gatewayProtocol(cluster.protocol()))
                .retries(globalRetries(cluster.retries()))
                .build();
    }

    /** Uses a separate sticky cookie for each cluster, because clusters may share a host name. */
    private static Balancing globalBalancing(Balancing gateways, ClusterId cluster) {
        return new Balancing(
                gateways.policy(),
                gateways.hashKey(),
                gateways.hashBalanceFactor(),
                gateways.panicThreshold(),
                gateways.preferZone(),
                gateways.slowStart(),
                gateways.stickyCookie()
                        .map(cookie ->
                                new StickyCookie(cookie.name() + "-" + cluster, cookie.maxAge(), cookie.scope())),
                gateways.regions());
    }

    /** The regional gateways handle TLS to the nodes. */
    private static NodeProtocol gatewayProtocol(NodeProtocol nodes) {
        return switch (nodes) {
            case HTTP1, HTTPS -> NodeProtocol.HTTP1;
            case H2C, H2 -> NodeProtocol.H2C;
        };
    }

    /** Retries in another region only after the regional gateway has had time for all of its attempts. */
    private static Retries globalRetries(Retries regional) {
        Optional<Duration> allAttempts = regional.perTryTimeout()
                .map(timeout -> Collections.min(
                        List.of(timeout.multipliedBy(regional.maxAttempts()), regional.requestTimeout())));
        return new Retries(
                regional.maxAttempts(),
                allAttempts,
                regional.hedge(),
                regional.requestTimeout(),
                regional.budgetPercent(),
                regional.budgetMinimumPerSecond());
    }
}
