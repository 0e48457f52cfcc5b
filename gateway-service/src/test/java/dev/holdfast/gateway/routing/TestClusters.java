package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.model.topology.WebhookClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.feed.RoutingProjection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Cluster states for tests of routing, balancing and ejection. */
public final class TestClusters {

    private TestClusters() {}

    public static HttpClusterSpec settings(Balancing balancing, Ejection ejection, Route... routes) {
        return HttpClusterSpec.DEFAULT
                .with()
                .routes(List.of(routes))
                .balancing(balancing)
                .ejection(ejection)
                .drainTimeout(Duration.ofSeconds(30))
                .build();
    }

    /** Returns the settings of an active-passive cluster that is managed by webhooks. */
    public static WebhookClusterSpec service() {
        HttpClusterSpec plain = settings(Balancing.DEFAULT, Ejection.DEFAULT, new Route("*", "/"));
        return StoreFixtures.withWebhook(
                plain,
                new WebhookSettings(
                        Optional.of("http://hooks/fence"),
                        "http://hooks/promote",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(1),
                        Optional.empty(),
                        FailoverPolicy.Timing.DEFAULT,
                        FailoverPolicy.Flapping.DEFAULT,
                        List.of()));
    }

    public static HttpClusterSpec withSpares() {
        HttpClusterSpec plain = settings(Balancing.DEFAULT, Ejection.DEFAULT, new Route("*", "/"));
        return plain.withSpares(Optional.of(SpareSettings.DEFAULT));
    }

    public static Node spare(String id) {
        return new Node(
                new NodeId(id),
                new ClusterId("c"),
                new RegionId("r"),
                new ZoneId("a"),
                new Endpoint("127.0.0.1", 8080),
                1,
                new FailoverTraits(Optional.empty(), FailoverTraits.DEFAULT_PRIORITY, false, true, 0),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    public static Node node(String id, String zone, int weight, AdminState state) {
        return new Node(
                new NodeId(id),
                new ClusterId("c"),
                new RegionId("r"),
                new ZoneId(zone),
                new Endpoint("127.0.0.1", 8080),
                weight,
                FailoverTraits.DEFAULT,
                Map.of(),
                state,
                Optional.of(0L),
                Revision.NONE);
    }

    /** Returns a copy of the node in the given region. */
    public static Node in(String region, Node node) {
        return new Node(
                node.id(),
                node.cluster(),
                new RegionId(region),
                node.zone(),
                node.address(),
                node.weight(),
                node.failover(),
                node.labels(),
                node.adminState(),
                node.synchronizedIn(),
                node.version());
    }

    public static Node node(String id, int tier, Map<String, String> labels, AdminState state) {
        return new Node(
                new NodeId(id),
                new ClusterId("c"),
                new RegionId("r"),
                new ZoneId("a"),
                new Endpoint("127.0.0.1", 8080),
                1,
                new FailoverTraits(Optional.empty(), FailoverTraits.DEFAULT_PRIORITY, false, false, tier),
                labels,
                state,
                Optional.of(0L),
                Revision.NONE);
    }

    public static NodeHealth health(NodeId node, boolean healthy) {
        HealthStatus status = healthy ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return new NodeHealth(node, status, Optional.of(status), 0, Instant.EPOCH, "test", Revision.NONE, false);
    }

    public static ClusterState.ClusterSnapshot members(
            ClusterSpec settings, List<Node> nodes, List<NodeHealth> health) {
        Map<NodeId, NodeHealth> byNode = new HashMap<>();
        health.forEach(verdict -> byNode.put(verdict.node(), verdict));
        return new ClusterState.ClusterSnapshot(
                new Cluster(new ClusterId("c"), settings, Revision.NONE), nodes, byNode, Optional.empty());
    }

    /** Returns the HTTP cluster as a gateway sees it after it has passed through the routing feed. */
    public static RoutedCluster routed(ClusterState.ClusterSnapshot stored) {
        return (RoutedCluster) ClusterNodes.of(RoutingProjection.of(stored));
    }

    /** A cluster of {@code size} enabled nodes {@code n0}, {@code n1}, …, of which the first {@code healthy} are healthy. */
    public static RoutedCluster cluster(ClusterSpec settings, int size, int healthy) {
        List<Node> nodes = IntStream.range(0, size)
                .mapToObj(i -> node("n" + i, i % 2 == 0 ? "a" : "b", 1, AdminState.ENABLED))
                .toList();
        return routed(members(
                settings,
                nodes,
                IntStream.range(0, size)
                        .mapToObj(i -> health(nodes.get(i).id(), i < healthy))
                        .toList()));
    }

    /** A cluster with the defaults and these nodes, of which the first {@code healthy} are healthy. */
    public static RoutedCluster cluster(List<Node> nodes, int healthy) {
        return routed(members(
                settings(Balancing.DEFAULT, Ejection.DEFAULT),
                nodes,
                IntStream.range(0, nodes.size())
                        .mapToObj(i -> health(nodes.get(i).id(), i < healthy))
                        .toList()));
    }

    public static RoutingState state(Map<String, List<Route>> routes) {
        Map<ClusterId, ClusterState.ClusterSnapshot> clusters = new HashMap<>();
        routes.forEach((name, clusterRoutes) -> {
            ClusterId id = new ClusterId(name);
            HttpClusterSpec settings =
                    settings(Balancing.DEFAULT, Ejection.DEFAULT, clusterRoutes.toArray(Route[]::new));
            clusters.put(
                    id,
                    new ClusterState.ClusterSnapshot(
                            new Cluster(id, settings, Revision.NONE), List.of(), Map.of(), Optional.empty()));
        });
        return RoutingProjection.of(new ClusterState(new Revision(1), List.of(), clusters));
    }
}
