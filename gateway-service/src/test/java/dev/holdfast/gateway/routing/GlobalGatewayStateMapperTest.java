package dev.holdfast.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.StickyCookie;
import dev.holdfast.platform.feed.RoutingProjection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobalGatewayStateMapperTest {

    private static final ClusterId GATEWAYS = new ClusterId("gateways");

    private static final ClusterId SHOP = new ClusterId("shop");

    /** Each name starts with the region. */
    private static final List<String> ALL_GATEWAYS = List.of("eu-g1", "eu-g2", "us-g1");

    private static final List<String> SHOP_NODES = List.of("eu-s1", "us-s1");

    @ParameterizedTest
    @CsvSource({
        "'',                        '',          eu-g1 eu-g2 us-g1",
        // A region is excluded only when all of its gateways are down.
        "eu-g1,                     '',          eu-g1 eu-g2 us-g1",
        "eu-g1 eu-g2,               '',          us-g1",
        "us-g1,                     '',          eu-g1 eu-g2",
        // If all gateways are down, all are used, because one may still respond.
        "eu-g1 eu-g2 us-g1,         '',          eu-g1 eu-g2 us-g1",
        // A routing control excludes a region if it covers the region, the cluster or the gateways.
        "'',                        eu,          us-g1",
        "'',                        eu/shop,     us-g1",
        "'',                        eu/gateways, us-g1",
        "'',                        eu/orders,   eu-g1 eu-g2 us-g1",
        "us-g1,                     eu,          us-g1",
        "'',                        eu us/shop,  ''",
        // Requests go to regions with healthy nodes, unless all gateways there are down.
        "eu-s1,                     '',          us-g1",
        "us-s1,                     '',          eu-g1 eu-g2",
        "eu-s1 us-s1,               '',          eu-g1 eu-g2 us-g1",
        "eu-s1 us-g1,               '',          eu-g1 eu-g2",
    })
    void routesToGatewaysOfRegionsThatCanServeCluster(String down, String off, String expected) {
        RoutingTable table = table(Set.of(down.split(" ", -1)), words(off));
        assertThat(serving(table, SHOP)).containsExactlyElementsOf(words(expected));
    }

    @Test
    void keepsFailedGatewayInTableAsUnhealthy() {
        RoutedCluster shop =
                Objects.requireNonNull(table(Set.of("eu-g1"), List.of()).cluster(SHOP));
        assertThat(shop.serving()).filteredOn(Target::healthy).hasSize(2);
    }

    @Test
    void delegatesLabelsAndRateLimitsToRegionalGateways() {
        HttpRouting shop = throughGateways(shopSettings());
        assertThat(shop.routes()).containsExactly(new Route("shop.example", "/").withPriority(Priority.HIGH));
        assertThat(shop.retries())
                .as("the per-try timeout covers all three regional attempts")
                .isEqualTo(new Retries(3, Optional.of(Duration.ofSeconds(6)), true, Duration.ofSeconds(30), 20, 3));
        assertThat(shop.ejection()).isEqualTo(gatewaySettings().ejection());
    }

    @ParameterizedTest
    @CsvSource({"HTTP1, HTTP1", "HTTPS, HTTP1", "H2C, H2C"})
    void connectsToRegionalGatewaysWithoutTls(NodeProtocol toNodes, NodeProtocol toGateways) {
        HttpClusterSpec declared = shopSettings().with().protocol(toNodes).build();
        assertThat(throughGateways(declared).protocol()).isEqualTo(toGateways);
    }

    @Test
    void usesSeparateStickyCookiePerCluster() {
        assertThat(throughGateways(shopSettings()).balancing().stickyCookie())
                .contains(new StickyCookie("region-shop", Optional.empty(), StickyCookie.Scope.REGION));
    }

    /** Returns the settings of the shop cluster as seen by a global gateway. */
    private static HttpRouting throughGateways(HttpClusterSpec shop) {
        RoutingState state =
                GlobalGatewayStateMapper.substituteRegionalGateways(state(shop, Set.of(), List.of()), GATEWAYS);
        return (HttpRouting) Objects.requireNonNull(state.clusters().get(SHOP)).routing();
    }

    @Test
    void keepsGatewaysInOwnClusterWithoutRoutes() {
        RoutingTable table = table(Set.of(), List.of());
        assertThat(Objects.requireNonNull(table.clusterOf(new NodeId("eu-g1"))).id())
                .isEqualTo(GATEWAYS);
        assertThat(table.clusterOf(new NodeId("eu-s1"))).isNull();
        assertThat(table.match("gateways.example", "/", (_, _) -> false)).isNull();
        assertThat(Objects.requireNonNull(table.match("shop.example", "/a", (_, _) -> false))
                        .cluster()
                        .id())
                .isEqualTo(SHOP);
    }

    @Test
    void hasNoTargetsUntilGatewayClusterIsDeclared() {
        RoutingState state = GlobalGatewayStateMapper.substituteRegionalGateways(
                state(Set.of(), List.of()), new ClusterId("not-yet"));
        assertThat(serving(RoutingTable.of(state, RoutingTable.EMPTY), SHOP)).isEmpty();
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private static List<String> serving(RoutingTable table, ClusterId cluster) {
        return Objects.requireNonNull(table.cluster(cluster)).serving().stream()
                .map(target -> target.id().value())
                .toList();
    }

    private static RoutingTable table(Set<String> down, List<String> off) {
        return RoutingTable.of(
                GlobalGatewayStateMapper.substituteRegionalGateways(state(down, off), GATEWAYS), RoutingTable.EMPTY);
    }

    private static RoutingState state(Set<String> down, List<String> off) {
        return state(shopSettings(), down, off);
    }

    private static RoutingState state(HttpClusterSpec shop, Set<String> down, List<String> off) {
        Map<ClusterId, ClusterState.ClusterSnapshot> clusters = new HashMap<>();
        clusters.put(GATEWAYS, members(GATEWAYS, gatewaySettings(), ALL_GATEWAYS, down));
        clusters.put(SHOP, members(SHOP, shop, SHOP_NODES, down));
        return RoutingProjection.of(new ClusterState(
                new Revision(1),
                List.of(),
                clusters,
                Optional.empty(),
                DisabledRegions.ofAll(off.stream().map(RoutingControlId::new).toList())));
    }

    private static ClusterState.ClusterSnapshot members(
            ClusterId id, HttpClusterSpec settings, List<String> names, Set<String> down) {
        List<Node> nodes = names.stream()
                .map(name -> StoreFixtures.node(name, id.value(), name.substring(0, 2), "a")
                        .withSynchronizedIn(Optional.of(0L)))
                .toList();
        Map<NodeId, NodeHealth> health = nodes.stream()
                .map(node ->
                        TestClusters.health(node.id(), !down.contains(node.id().value())))
                .collect(Collectors.toMap(NodeHealth::node, verdict -> verdict));
        return new ClusterState.ClusterSnapshot(
                new Cluster(id, settings, new Revision(1)), nodes, health, Optional.empty());
    }

    private static HttpClusterSpec gatewaySettings() {
        StickyCookie cookie = new StickyCookie("region", Optional.empty(), StickyCookie.Scope.REGION);
        return TestClusters.settings(
                new Balancing(
                        BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                        Optional.empty(),
                        Optional.empty(),
                        50,
                        false,
                        Duration.ZERO,
                        Optional.of(cookie),
                        Optional.empty()),
                new Ejection(7, 50, Optional.empty(), Duration.ofSeconds(1), Duration.ofSeconds(2), 50),
                new Route("gateways.example", "/"));
    }

    private static HttpClusterSpec shopSettings() {
        RateLimit limit = new RateLimit(1, Duration.ofSeconds(1), 1, Optional.empty());
        return TestClusters.settings(
                        Balancing.DEFAULT,
                        Ejection.DEFAULT,
                        new Route("shop.example", "/")
                                .withNodes(Map.of("version", "v2"))
                                .withPriority(Priority.HIGH)
                                .withRateLimit(Optional.of(limit)))
                .with()
                .retries(new Retries(3, Optional.of(Duration.ofSeconds(2)), true, Duration.ofSeconds(30), 20, 3))
                .build();
    }
}
