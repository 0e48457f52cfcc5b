package dev.holdfast.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Ejection;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeProtocol;
import dev.holdfast.model.topology.Priority;
import dev.holdfast.model.topology.RateLimit;
import dev.holdfast.model.topology.Retries;
import dev.holdfast.model.topology.Route;
import dev.holdfast.model.topology.StickyCookie;
import dev.holdfast.model.StoreFixtures;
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

class RegionalGatewaysTest {

    private static final ClusterId GATEWAYS = new ClusterId("gateways");

    private static final ClusterId SHOP = new ClusterId("shop");

    /** Each is named by its region. */
    private static final List<String> ALL_GATEWAYS = List.of("eu-g1", "eu-g2", "us-g1");

    private static final List<String> SHOP_NODES = List.of("eu-s1", "us-s1");

    @ParameterizedTest
    @CsvSource({
        "'',                        '',          eu-g1 eu-g2 us-g1",
        // A region is left out when nobody there answers, and not before.
        "eu-g1,                     '',          eu-g1 eu-g2 us-g1",
        "eu-g1 eu-g2,               '',          us-g1",
        "us-g1,                     '',          eu-g1 eu-g2",
        // One may answer after all.
        "eu-g1 eu-g2 us-g1,         '',          eu-g1 eu-g2 us-g1",
        // Off is off, for the region, for the cluster there and for the gateways there.
        "'',                        eu,          us-g1",
        "'',                        eu/shop,     us-g1",
        "'',                        eu/gateways, us-g1",
        "'',                        eu/orders,   eu-g1 eu-g2 us-g1",
        "us-g1,                     eu,          us-g1",
        "'',                        eu us/shop,  ''",
        // Requests go where the cluster's nodes are, unless no gateway answers there.
        "eu-s1,                     '',          us-g1",
        "us-s1,                     '',          eu-g1 eu-g2",
        "eu-s1 us-s1,               '',          eu-g1 eu-g2 us-g1",
        "eu-s1 us-g1,               '',          eu-g1 eu-g2",
    })
    void leadsToTheGatewaysOfRegionsThatCanServeTheCluster(String down, String off, String expected) {
        RoutingTable table = table(Set.of(down.split(" ", -1)), words(off));
        assertThat(serving(table, SHOP)).containsExactlyElementsOf(words(expected));
    }

    @Test
    void aGatewayThatIsDownStaysInTheTableAndIsNotHealthy() {
        RoutedCluster shop =
                Objects.requireNonNull(table(Set.of("eu-g1"), List.of()).cluster(SHOP));
        assertThat(shop.serving()).filteredOn(Target::healthy).hasSize(2);
    }

    @Test
    void leavesToTheRegionalGatewaysWhatOneHasToDoAlone() {
        ClusterSettings shop = throughGateways(shopSettings());
        assertThat(shop.routes())
                .containsExactly(new Route("shop.example", "/", Map.of(), Priority.HIGH, Optional.empty()));
        assertThat(shop.retries())
                .as("all three tries of a regional gateway")
                .isEqualTo(new Retries(3, Optional.of(Duration.ofSeconds(6)), true, Duration.ofSeconds(30), 20, 3));
        assertThat(shop.ejection()).isEqualTo(gatewaySettings().ejection());
    }

    @ParameterizedTest
    @CsvSource({"HTTP1, HTTP1", "HTTPS, HTTP1", "H2C, H2C"})
    void speaksToGatewaysWithoutTls(NodeProtocol toNodes, NodeProtocol toGateways) {
        ClusterSettings declared = shopSettings().change().protocol(toNodes).build();
        assertThat(throughGateways(declared).protocol()).isEqualTo(toGateways);
    }

    @Test
    void clustersThatShareAHostKeepTheirUsersByCookiesOfTheirOwn() {
        assertThat(throughGateways(shopSettings()).balancing().stickyCookie())
                .contains(new StickyCookie("region-shop", Optional.empty(), StickyCookie.Scope.REGION));
    }

    /** As a global gateway has the settings of the shop. */
    private static ClusterSettings throughGateways(ClusterSettings shop) {
        ClusterState state = RegionalGateways.inPlaceOfNodes(state(shop, Set.of(), List.of()), GATEWAYS);
        return Objects.requireNonNull(state.clusters().get(SHOP)).cluster().settings();
    }

    @Test
    void gatewaysBelongToTheirOwnClusterWhichHasNoRoutes() {
        RoutingTable table = table(Set.of(), List.of());
        assertThat(Objects.requireNonNull(table.clusterOf(new NodeId("eu-g1"))).id())
                .isEqualTo(GATEWAYS);
        assertThat(table.clusterOf(new NodeId("eu-s1"))).isNull();
        assertThat(table.match("gateways.example", "/")).isNull();
        assertThat(Objects.requireNonNull(table.match("shop.example", "/a"))
                        .cluster()
                        .id())
                .isEqualTo(SHOP);
    }

    @Test
    void leadsNowhereWhileTheGatewaysAreNotDeclared() {
        ClusterState state = RegionalGateways.inPlaceOfNodes(state(Set.of(), List.of()), new ClusterId("not-yet"));
        assertThat(serving(RoutingTable.of(state, RoutingTable.EMPTY), SHOP)).isEmpty();
    }

    private static List<String> words(String written) {
        return Stream.of(written.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private static List<String> serving(RoutingTable table, ClusterId cluster) {
        return Objects.requireNonNull(table.cluster(cluster)).serving().stream()
                .map(target -> target.id().value())
                .toList();
    }

    private static RoutingTable table(Set<String> down, List<String> off) {
        return RoutingTable.of(RegionalGateways.inPlaceOfNodes(state(down, off), GATEWAYS), RoutingTable.EMPTY);
    }

    private static ClusterState state(Set<String> down, List<String> off) {
        return state(shopSettings(), down, off);
    }

    private static ClusterState state(ClusterSettings shop, Set<String> down, List<String> off) {
        Map<ClusterId, ClusterState.Members> clusters = new HashMap<>();
        clusters.put(GATEWAYS, members(GATEWAYS, gatewaySettings(), ALL_GATEWAYS, down));
        clusters.put(SHOP, members(SHOP, shop, SHOP_NODES, down));
        return new ClusterState(
                new Revision(1),
                List.of(),
                clusters,
                Optional.empty(),
                RegionsOff.ofAll(off.stream().map(RoutingControlId::new).toList()));
    }

    private static ClusterState.Members members(
            ClusterId id, ClusterSettings settings, List<String> names, Set<String> down) {
        List<Node> nodes = names.stream()
                .map(name -> StoreFixtures.node(name, id.value(), name.substring(0, 2), "a")
                        .withSynchronisedIn(Optional.of(0L)))
                .toList();
        Map<NodeId, NodeHealth> health = nodes.stream()
                .map(node ->
                        TestClusters.health(node.id(), !down.contains(node.id().value())))
                .collect(Collectors.toMap(NodeHealth::node, verdict -> verdict));
        return new ClusterState.Members(new Cluster(id, settings, new Revision(1)), nodes, health, Optional.empty());
    }

    private static ClusterSettings gatewaySettings() {
        StickyCookie cookie = new StickyCookie("region", Optional.empty(), StickyCookie.Scope.REGION);
        return TestClusters.settings(
                new Balancing(
                        BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                        Optional.empty(),
                        50,
                        false,
                        Duration.ZERO,
                        Optional.of(cookie)),
                new Ejection(7, Duration.ofSeconds(1), Duration.ofSeconds(2), 50),
                new Route("gateways.example", "/"));
    }

    private static ClusterSettings shopSettings() {
        RateLimit limit = new RateLimit(1, Duration.ofSeconds(1), 1, Optional.empty());
        return TestClusters.settings(
                        Balancing.DEFAULT,
                        Ejection.DEFAULT,
                        new Route("shop.example", "/", Map.of("version", "v2"), Priority.HIGH, Optional.of(limit)))
                .change()
                .retries(new Retries(3, Optional.of(Duration.ofSeconds(2)), true, Duration.ofSeconds(30), 20, 3))
                .build();
    }
}
