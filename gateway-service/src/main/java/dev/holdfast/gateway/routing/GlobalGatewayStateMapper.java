package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
    public static ClusterState substituteRegionalGateways(ClusterState state, ClusterId gateways) {
        Optional<ClusterSnapshot> known = Optional.ofNullable(state.clusters().get(gateways));
        Map<ClusterId, ClusterSnapshot> clusters = new HashMap<>(state.clusters());
        clusters.replaceAll((id, snapshot) -> {
            if (isSubstituted(snapshot.cluster(), gateways)) {
                return known.map(regional -> routeViaGateways(regional, snapshot))
                        .orElseGet(() -> snapshot.withNodes(List.of()));
            }
            // Routes to the gateway cluster itself would cause a loop.
            return snapshot.cluster().settings().routes().isEmpty() ? snapshot : withRoutes(snapshot, List.of());
        });
        return state.withClusters(clusters);
    }

    /** Returns whether {@link #substituteRegionalGateways} replaces the nodes of the cluster. */
    public static boolean isSubstituted(Cluster cluster, ClusterId gateways) {
        return !cluster.settings().routes().isEmpty() && !cluster.id().equals(gateways);
    }

    private static ClusterSnapshot withRoutes(ClusterSnapshot snapshot, List<Route> routes) {
        Cluster cluster = snapshot.cluster();
        return withCluster(
                cluster.withSettings(
                        cluster.settings().toBuilder().routes(routes).build()),
                snapshot);
    }

    private static ClusterSnapshot withCluster(Cluster cluster, ClusterSnapshot snapshot) {
        return new ClusterSnapshot(
                cluster,
                snapshot.nodes(),
                snapshot.health(),
                snapshot.primary(),
                snapshot.spares(),
                snapshot.cachePurge(),
                snapshot.off());
    }

    /** Returns the cluster with its eligible regional gateways as nodes. */
    private static ClusterSnapshot routeViaGateways(ClusterSnapshot gateways, ClusterSnapshot snapshot) {
        // Omit the version, so that unrelated changes to the cluster do not invalidate its routing state.
        Cluster cluster = new Cluster(
                snapshot.cluster().id(),
                globalSettings(gateways.cluster().settings(), snapshot.cluster()),
                Revision.NONE);
        return withCluster(cluster, gateways.withNodes(eligibleGateways(snapshot, gateways)));
    }

    /**
     * Returns the gateways of the regions that are on and have a gateway in service, preferring regions where the
     * cluster has serving nodes. If no region has a gateway in service, returns all gateways that are on, because one
     * may still respond.
     */
    private static List<Node> eligibleGateways(ClusterSnapshot snapshot, ClusterSnapshot gateways) {
        List<Node> enabled = gateways.nodes().stream()
                .filter(gateway ->
                        !gateways.isInDisabledRegion(gateway) && !snapshot.off().contains(gateway.region()))
                .toList();
        Set<RegionId> withGateway = regionsOf(enabled, gateways::takesTraffic);
        Set<RegionId> serving = new HashSet<>(regionsOf(snapshot.nodes(), snapshot::takesTraffic));
        serving.retainAll(withGateway);
        Set<RegionId> chosen = serving.isEmpty() ? withGateway : serving;
        return chosen.isEmpty()
                ? enabled
                : enabled.stream()
                        .filter(gateway -> chosen.contains(gateway.region()))
                        .toList();
    }

    private static Set<RegionId> regionsOf(List<Node> nodes, Predicate<Node> predicate) {
        return nodes.stream().filter(predicate).map(Node::region).collect(Collectors.toUnmodifiableSet());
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

    private static ClusterSettings globalSettings(ClusterSettings gateways, Cluster upstream) {
        ClusterSettings cluster = upstream.settings();
        return gateways.toBuilder()
                .balancing(globalBalancing(gateways.balancing(), upstream.id()))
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
