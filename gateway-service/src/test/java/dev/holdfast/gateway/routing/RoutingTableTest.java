package dev.holdfast.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.feed.RoutingProjection;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutingTableTest {

    @Test
    void prefersMostSpecificHostThenLongestPrefix() {
        RoutingTable table = RoutingTable.of(
                TestClusters.state(Map.of(
                        "any", List.of(new Route("*", "/")),
                        "any-deep", List.of(new Route("*", "/shop/cart")),
                        "domain", List.of(new Route("*.example.org", "/")),
                        "subdomain", List.of(new Route("*.eu.example.org", "/")),
                        "exact", List.of(new Route("www.example.org", "/shop")))),
                RoutingTable.EMPTY);
        assertThat(match(table, "www.example.org:8080", "/shop/x")).isEqualTo("exact");
        assertThat(match(table, "WWW.Example.Org.", "/shop")).isEqualTo("exact");
        assertThat(match(table, "www.example.org", "/shopping")).isEqualTo("domain");
        assertThat(match(table, "a.b.eu.example.org", "/")).isEqualTo("subdomain");
        assertThat(match(table, "example.org", "/shop/cart/1")).isEqualTo("any-deep");
        assertThat(match(table, "example.org", "/shop/carton")).isEqualTo("any");
        assertThat(match(table, "[::1]:80", "/")).isEqualTo("any");
        assertThat(match(table, "", "")).isEqualTo("any");
    }

    /** Some servers treat each of these paths as /login or a path below it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/%6cogin",
                "/%6C%6f%67in",
                "//login",
                "/login;x=y/z",
                "/%2Flogin",
                "/%5clogin",
                "/login%2Fz",
                "/login%3Bx",
                "/;x/login",
                "/;x/%3B/login;y",
                "/login;x%2Fy"
            })
    void alternativePathEncodingsCannotBypassRoute(String path) {
        RoutingTable table = RoutingTable.of(
                TestClusters.state(Map.of(
                        "any", List.of(new Route("*", "/")),
                        "login", List.of(new Route("*", "/login")),
                        "accent", List.of(new Route("*", "/caf%C3%A9/@me")),
                        "parameter", List.of(new Route("*", "/a;v=1")))),
                RoutingTable.EMPTY);
        assertThat(match(table, "x", path)).isEqualTo("login");
        assertThat(match(table, "x", "/caf%c3%a9/%40me/x")).isEqualTo("accent");
        assertThat(match(table, "x", "/a;v=1")).isEqualTo("parameter");
        assertThat(match(table, "x", "/logins")).isEqualTo("any");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/login;%2Fhelp", "/login%3b%5Chelp", "/login;x=y%2Fhelp/z", "/;%2Flogin"})
    void ambiguousPathMatchesNoRoute(String path) {
        RoutingTable table = RoutingTable.of(
                TestClusters.state(Map.of(
                        "any", List.of(new Route("*", "/")),
                        "login", List.of(new Route("*", "/login")),
                        "help", List.of(new Route("*", "/login/help")))),
                RoutingTable.EMPTY);
        assertThat(match(table, "x", path)).isNull();
        assertThat(match(table, "x", "/login;x=%2F/help")).isEqualTo("help");
        assertThat(match(table, "x", "/login;x=%20/y")).isEqualTo("login");
    }

    @Test
    void returnsNullWhenNoRouteMatches() {
        RoutingTable table = RoutingTable.of(
                TestClusters.state(Map.of("shop", List.of(new Route("shop.example", "/a/b/")))), RoutingTable.EMPTY);
        assertThat(match(table, "shop.example", "/a")).isNull();
        assertThat(match(table, "other.example", "/a/b")).isNull();
        assertThat(match(table, "shop.example", "/a/b")).isEqualTo("shop");
        assertThat(match(table, "shop.example", "/a/b/c")).isEqualTo("shop");
        assertThat(match(RoutingTable.EMPTY, "shop.example", "/")).isNull();
    }

    @Test
    void assignsDuplicateRouteToLowestClusterId() {
        RoutingTable table = RoutingTable.of(
                TestClusters.state(Map.of("b", List.of(new Route("*", "/")), "a", List.of(new Route("*", "/")))),
                RoutingTable.EMPTY);
        assertThat(match(table, "x", "/")).isEqualTo("a");
    }

    @Test
    void reducesWeightOfDegradedNodeToOneTenth() {
        assertThat(weights(Set.of())).containsExactly(100, 300, 200);
        assertThat(weights(Set.of("n1"))).containsExactly(100, 30, 200);
        assertThat(weights(Set.of("n0", "n1", "n2"))).containsExactly(10, 30, 20);
    }

    private static List<Integer> weights(Set<String> degraded) {
        List<Node> nodes = List.of(
                TestClusters.node("n0", "a", 1, AdminState.ENABLED),
                TestClusters.node("n1", "a", 3, AdminState.ENABLED),
                TestClusters.node("n2", "a", 2, AdminState.ENABLED));
        List<NodeHealth> health = nodes.stream()
                .map(node -> new NodeHealth(
                        node.id(),
                        HealthStatus.HEALTHY,
                        Optional.of(HealthStatus.HEALTHY),
                        0,
                        Instant.EPOCH,
                        "test",
                        Revision.NONE,
                        degraded.contains(node.id().value())))
                .toList();
        HttpClusterSpec settings = TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT);
        return TestClusters.routed(TestClusters.members(settings, nodes, health)).serving().stream()
                .map(Target::weight)
                .toList();
    }

    @Test
    void routesToActiveNodeAndToNoneDuringPromotion() {
        PrimaryRecord steady = PrimaryRecord.initial(new NodeId("n1"), 1, SyncQuorum.NONE, Instant.EPOCH);
        assertThat(serving(Optional.of(steady))).containsExactly("n1 healthy");
        assertThat(serving(Optional.of(steady.transitionTo(FailoverPhase.FENCING, Instant.EPOCH, Optional.empty()))))
                .containsExactly("n1 healthy");

        PrimaryRecord designated = steady.with(steady.primaryState()
                        .designatePrimary(
                                new NodeId("n2"), new WalPosition(1, Lsn.ZERO), SyncQuorum.NONE, SyncQuorum.NONE, 2))
                .transitionTo(FailoverPhase.PROMOTING, Instant.EPOCH, Optional.empty());
        assertThat(serving(Optional.of(designated))).isEmpty();
        assertThat(serving(Optional.of(
                        designated.with(designated.primaryState().confirmed(new WalPosition(2, Lsn.ZERO), Lsn.ZERO)))))
                .containsExactly("n2 unhealthy");
        assertThat(serving(Optional.empty())).isEmpty();
    }

    /** Uses three nodes: n1 is draining and n2 is unhealthy. */
    private static List<String> serving(Optional<PrimaryRecord> record) {
        List<Node> nodes = List.of(
                TestClusters.node("n0", "a", 1, AdminState.ENABLED),
                TestClusters.node("n1", "a", 0, AdminState.DRAINING),
                TestClusters.node("n2", "a", 1, AdminState.ENABLED));
        ClusterState.ClusterSnapshot plain = TestClusters.members(
                TestClusters.service(),
                nodes,
                nodes.stream()
                        .map(node -> TestClusters.health(
                                node.id(), !node.id().value().equals("n2")))
                        .toList());
        ClusterId cluster = plain.cluster().id();
        ClusterState.ClusterSnapshot clusterSnapshot = new ClusterState.ClusterSnapshot(
                plain.cluster(),
                nodes,
                plain.health(),
                record.map(stored -> new ClusterPrimary(cluster, stored, Optional.empty(), new Revision(1))));
        return TestClusters.routed(clusterSnapshot).serving().stream()
                .map(target -> target.id() + (target.healthy() ? " healthy" : " unhealthy"))
                .toList();
    }

    @Test
    void neverRoutesToRegionThatIsOff() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", TestClusters.node("n0", "a", 1, AdminState.ENABLED)),
                TestClusters.in("us", TestClusters.node("n1", "a", 1, AdminState.ENABLED)),
                TestClusters.in("us", TestClusters.node("n2", "a", 1, AdminState.ENABLED)));
        ClusterState.ClusterSnapshot clusterSnapshot = TestClusters.members(
                TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT),
                nodes,
                List.of(TestClusters.health(nodes.getFirst().id(), true)));
        ClusterId cluster = clusterSnapshot.cluster().id();
        ClusterState on = new ClusterState(new Revision(1), List.of(), Map.of(cluster, clusterSnapshot));
        assertThat(servingIn(on, "eu")).containsExactly("n1", "n2");
        assertThat(servingIn(on, "us")).containsExactly("n0");
        assertThat(servingIn(on, "us/c")).containsExactly("n0");
        assertThat(servingIn(on, "us/other")).containsExactly("n0", "n1", "n2");
        assertThat(servingIn(on, "eu", "us/c")).isEmpty();
    }

    @Test
    void routesToPostgresPrimaryEvenIfRegionIsOff() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", TestClusters.node("n0", "a", 1, AdminState.ENABLED)),
                TestClusters.in("eu", TestClusters.node("n1", "a", 1, AdminState.ENABLED)));
        PostgresClusterSpec settings = PostgresClusterSpec.DEFAULT;
        ClusterId id = new ClusterId("c");
        PrimaryRecord record = PrimaryRecord.initial(new NodeId("n0"), 1, SyncQuorum.NONE, Instant.EPOCH);
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                new Cluster(id, settings, Revision.NONE),
                nodes,
                nodes.stream().map(node -> TestClusters.health(node.id(), true)).toList(),
                Optional.of(new ClusterPrimary(id, record, Optional.empty(), Revision.NONE)));
        assertThat(servingIn(new ClusterState(new Revision(1), List.of(), Map.of(id, clusterSnapshot)), "eu"))
                .containsExactly("n0");
    }

    private static List<String> servingIn(ClusterState state, String... off) {
        DisabledRegions controls = DisabledRegions.ofAll(
                Arrays.stream(off).map(RoutingControlId::new).toList());
        RoutingTable table = RoutingTable.of(
                RoutingProjection.of(new ClusterState(
                        state.revision(), state.regions(), state.clusters(), Optional.empty(), controls)),
                RoutingTable.EMPTY);
        return table.clusters().stream()
                .flatMap(cluster -> cluster.serving().stream())
                .map(target -> target.id().value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void routesToSpareOnlyWhileActive(boolean byWebhook) {
        HttpClusterSpec plain = TestClusters.withSpares();
        RoutedClusterSpec settings = byWebhook
                ? StoreFixtures.withWebhook(plain, TestClusters.service().webhook())
                : plain;
        assertThat(servingWith(settings, Optional.empty())).containsExactly("n0");
        ClusterId cluster = new ClusterId("c");
        assertThat(servingWith(settings, Optional.of(ClusterSpares.none(cluster))))
                .containsExactly("n0");
        assertThat(servingWith(
                        settings,
                        Optional.of(new ClusterSpares(
                                cluster,
                                1,
                                List.of(new ClusterSpares.Activation(
                                        new NodeId("n1"), Instant.EPOCH, Optional.empty())),
                                0,
                                List.of(),
                                Optional.empty(),
                                PendingSpareWork.NONE,
                                new Revision(1)))))
                .containsExactly("n0", "n1");
    }

    private static List<String> servingWith(ClusterSpec settings, Optional<ClusterSpares> spares) {
        List<Node> nodes = List.of(
                TestClusters.node("n0", "a", 1, AdminState.ENABLED),
                TestClusters.spare("n1"),
                TestClusters.spare("n2"));
        ClusterState.ClusterSnapshot plain = TestClusters.members(
                settings,
                nodes,
                nodes.stream().map(node -> TestClusters.health(node.id(), true)).toList());
        return TestClusters.routed(plain.with(spares)).serving().stream()
                .map(target -> target.id().value())
                .toList();
    }

    @Test
    void reusesUnchangedClusters() {
        RoutingState before = TestClusters.state(Map.of("a", List.of(new Route("*", "/a"))));
        Map<ClusterId, FeedCluster> more = new HashMap<>(before.clusters());
        more.putAll(
                TestClusters.state(Map.of("b", List.of(new Route("*", "/b")))).clusters());
        RoutingTable first = RoutingTable.of(before, RoutingTable.EMPTY);
        RoutingTable second =
                RoutingTable.of(before.withRevision(new Revision(2)).withClusters(more), first);
        assertThat(second.cluster(new ClusterId("a"))).isSameAs(first.cluster(new ClusterId("a")));
        assertThat(match(second, "x", "/b")).isEqualTo("b");
        assertThat(second.revision()).isEqualTo(new Revision(2));
    }

    @Test
    void listsNodesOfPostgresClusterButForwardsNoRequestsToIt() {
        PostgresClusterBuilder orders = new PostgresClusterBuilder("orders")
                .node("n0", new Endpoint("10.0.0.1", 5432), Optional.empty())
                .primary(1, "n0");
        RoutingTable table = RoutingTable.of(PostgresClusterBuilder.state(orders), RoutingTable.EMPTY);

        assertThat(table.cluster(orders.id())).isNull();
        assertThat(table.clusterOf(new NodeId("n0"))).isNotNull().isSameAs(table.nodesOf(orders.id()));
    }

    @Test
    void updatesClusterOfNodeAfterChanges() {
        Node small = TestClusters.node("n0", "a", 1, AdminState.ENABLED);
        Node large = TestClusters.node("n0", "a", 2, AdminState.ENABLED);
        Node other = TestClusters.node("n1", "a", 1, AdminState.ENABLED);
        RoutingTable first = RoutingTable.of(with(1, List.of(small)), RoutingTable.EMPTY);
        RoutingTable second = RoutingTable.of(with(2, List.of(large)), first);
        RoutingTable third = RoutingTable.of(with(3, List.of(other)), second);

        assertThat(second.clusterOf(small.id()))
                .isNotNull()
                .isSameAs(second.cluster(small.cluster()))
                .isNotSameAs(first.clusterOf(small.id()));
        assertThat(third.clusterOf(small.id())).isNull();
        assertThat(third.clusterOf(other.id())).isSameAs(third.cluster(other.cluster()));
    }

    private static RoutingState with(long revision, List<Node> nodes) {
        ClusterState.ClusterSnapshot clusterSnapshot =
                TestClusters.members(TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT), nodes, List.of());
        return RoutingProjection.of(new ClusterState(
                new Revision(revision),
                List.of(),
                Map.of(clusterSnapshot.cluster().id(), clusterSnapshot)));
    }

    @SeededTest(seeds = 300)
    void matchesLinearSearchOverAllRoutes(Generator random) {
        List<Route> routes = routes(random);
        List<Route> requests = routes(random);
        Map<String, List<Route>> clusters = new HashMap<>();
        for (int i = 0; i < routes.size(); i++) {
            clusters.put("c%03d".formatted(i), List.of(routes.get(i)));
        }
        RoutingTable table = RoutingTable.of(TestClusters.state(clusters), RoutingTable.EMPTY);
        for (Route request : requests) {
            String host = request.host().replace("*", "z");
            assertThat(match(table, host, request.pathPrefix())).isEqualTo(search(routes, host, request.pathPrefix()));
        }
    }

    private static @Nullable String search(List<Route> routes, String host, String path) {
        int best = -1;
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            if (matches(route, host, path) && (best < 0 || rank(route) > rank(routes.get(best)))) {
                best = i;
            }
        }
        return best < 0 ? null : "c%03d".formatted(best);
    }

    private static boolean matches(Route route, String host, String path) {
        boolean hostMatches = route.host().equals("*")
                || route.host().equals(host)
                || (route.host().startsWith("*.") && host.endsWith(route.host().substring(1)));
        String prefix = route.pathPrefix().equals("/") ? "" : route.pathPrefix();
        return hostMatches && (path + "/").startsWith(prefix + "/");
    }

    private static int rank(Route route) {
        int host = route.host().equals("*")
                ? 0
                : route.host().startsWith("*.") ? route.host().length() : 1000;
        return host * 1000
                + (route.pathPrefix().equals("/") ? 0 : route.pathPrefix().length());
    }

    private static List<Route> routes(Generator random) {
        Supplier<String> label = () -> random.oneOf(List.of("a", "b", "c"));
        return random.listOf(0, 12, () -> {
            String name = String.join(".", random.listOf(1, 3, label));
            return new Route(
                    random.oneOf(List.of(name, "*." + name, "*")), "/" + String.join("/", random.listOf(0, 3, label)));
        });
    }

    private static @Nullable String match(RoutingTable table, String host, String path) {
        RouteMatch match = table.match(host, path, (_, _) -> false);
        return match == null ? null : Objects.toString(match.cluster().id());
    }
}
