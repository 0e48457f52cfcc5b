package dev.holdfast.gateway.routing;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.Members;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeProtocol;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.Retries;
import dev.holdfast.model.topology.Route;
import dev.holdfast.model.topology.StickyCookie;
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
 * What a global gateway routes by: the state as if regional gateways were the nodes of every cluster. So it balances, retries and
 * ejects as any gateway does, and for each cluster by itself: one that fails everywhere takes no gateway from the others.
 */
public final class RegionalGateways {

    private RegionalGateways() {}

    /**
     * The state with the nodes of {@code gateways} in the place of those of each cluster that has routes. How they are chosen,
     * and ejected, is what {@code gateways} declares.
     */
    public static ClusterState inPlaceOfNodes(ClusterState state, ClusterId gateways) {
        Optional<Members> known = Optional.ofNullable(state.clusters().get(gateways));
        Map<ClusterId, Members> clusters = new HashMap<>(state.clusters());
        clusters.replaceAll((id, members) -> {
            if (members.cluster().settings().routes().isEmpty()) {
                return members;
            }
            // Routes of the gateways themselves would lead around in circles.
            return id.equals(gateways)
                    ? withRoutes(members, List.of())
                    : known.map(regional -> behind(regional, members)).orElseGet(() -> members.withNodes(List.of()));
        });
        return new ClusterState(state.revision(), state.regions(), clusters, state.pausedEverywhere(), state.off());
    }

    private static Members withRoutes(Members members, List<Route> routes) {
        Cluster cluster = members.cluster();
        return inCluster(
                new Cluster(
                        cluster.id(), cluster.settings().change().routes(routes).build(), cluster.version()),
                members);
    }

    private static Members inCluster(Cluster cluster, Members members) {
        return new Members(
                cluster,
                members.nodes(),
                members.health(),
                members.primary(),
                members.spares(),
                members.traffic(),
                members.off());
    }

    /** The cluster as if the gateways that lead to it were its nodes. */
    private static Members behind(Members gateways, Members members) {
        // Without a version, as the gateways' table has no use for what else changes about the cluster.
        Cluster cluster = new Cluster(
                members.cluster().id(), settings(gateways.cluster().settings(), members.cluster()), Revision.NONE);
        return inCluster(cluster, gateways.withNodes(leadingTo(members, gateways)));
    }

    /**
     * All gateways of the regions that are on, have a gateway in service and, if any has, nodes of the cluster that take
     * traffic. Where no region has a gateway in service, all that are on: one may answer after all.
     */
    private static List<Node> leadingTo(Members members, Members gateways) {
        List<Node> on = gateways.nodes().stream()
                .filter(gateway -> !gateways.isOff(gateway) && !members.off().contains(gateway.region()))
                .toList();
        Set<RegionId> answering = regions(on, gateways::takesTraffic);
        Set<RegionId> serving = new HashSet<>(regions(members.nodes(), members::takesTraffic));
        serving.retainAll(answering);
        Set<RegionId> chosen = serving.isEmpty() ? answering : serving;
        return chosen.isEmpty()
                ? on
                : on.stream()
                        .filter(gateway -> chosen.contains(gateway.region()))
                        .toList();
    }

    private static Set<RegionId> regions(List<Node> nodes, Predicate<Node> which) {
        return nodes.stream().filter(which).map(Node::region).collect(Collectors.toUnmodifiableSet());
    }

    /** What the regional gateways do themselves isn't done twice: choosing nodes by labels, and rate limits. */
    private static ClusterSettings settings(ClusterSettings gateways, Cluster behind) {
        ClusterSettings cluster = behind.settings();
        return gateways.change()
                .balancing(balancing(gateways.balancing(), behind.id()))
                .routes(cluster.routes().stream()
                        .map(route -> new Route(
                                route.host(), route.pathPrefix(), Map.of(), route.priority(), Optional.empty()))
                        .toList())
                .protocol(betweenGateways(cluster.protocol()))
                .retries(outer(cluster.retries()))
                .build();
    }

    /** With a cookie for each cluster, as several may share a host. */
    private static Balancing balancing(Balancing gateways, ClusterId cluster) {
        return new Balancing(
                gateways.policy(),
                gateways.hashKey(),
                gateways.panicThreshold(),
                gateways.preferZone(),
                gateways.slowStart(),
                gateways.stickyCookie()
                        .map(cookie ->
                                new StickyCookie(cookie.name() + "-" + cluster, cookie.maxAge(), cookie.keeps())),
                gateways.regions());
    }

    /** TLS to the nodes is the regional gateways' matter. */
    private static NodeProtocol betweenGateways(NodeProtocol nodes) {
        return switch (nodes) {
            case HTTP1, HTTPS -> NodeProtocol.HTTP1;
            case H2C -> NodeProtocol.H2C;
        };
    }

    /** Another region is asked when the regional gateway has had the time for all its tries. */
    private static Retries outer(Retries regional) {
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
