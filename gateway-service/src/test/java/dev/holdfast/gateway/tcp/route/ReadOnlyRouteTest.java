package dev.holdfast.gateway.tcp.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.feed.RoutingProjection;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadOnlyRouteTest {

    private static final Set<NodeId> ALL =
            Set.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"), new NodeId("n4"));

    private static TcpTarget target(int number) {
        return new TcpTarget(new NodeId("n" + number), new Endpoint("10.0.0." + number, 5432));
    }

    private static PostgresClusterBuilder cluster() {
        PostgresClusterBuilder cluster =
                new PostgresClusterBuilder("orders").readOnly(6000).primary(3, "n1");
        for (int i = 1; i <= 4; i++) {
            TcpTarget target = target(i);
            cluster.node(target.node().value(), target.address(), Optional.of(new Endpoint("10.0.0." + i, 9401)));
        }
        return cluster;
    }

    private static ReadOnlyRoute route(PostgresClusterBuilder cluster, Set<NodeId> withinLag) {
        return ReadOnlyRoute.of(cluster.feedCluster(), TrackedPrimary.NONE.advanceTo(cluster.feedPrimary()), withinLag);
    }

    private static List<String> probedStandbys(PostgresClusterBuilder cluster) {
        return ReadOnlyRoute.standbysToProbe(
                        cluster.feedCluster(), TrackedPrimary.NONE.advanceTo(cluster.feedPrimary()))
                .stream()
                .map(node -> node.id().value())
                .toList();
    }

    /** Opens the given number of long-lived connections, and returns the count per target. */
    private static Map<TcpTarget, Integer> spread(ReadOnlyRoute route, int connections) {
        Map<TcpTarget, Integer> open = new HashMap<>();
        for (int i = 0; i < connections; i++) {
            route.choose(Set.of(), target -> open.getOrDefault(target, 0), i)
                    .ifPresent(target -> open.merge(target, 1, Integer::sum));
        }
        return open;
    }

    @Test
    void spreadsConnectionsEvenlyOverTheStandbysAndSendsNoneToThePrimary() {
        assertThat(spread(route(cluster(), ALL), 12)).isEqualTo(Map.of(target(2), 4, target(3), 4, target(4), 4));
    }

    @Test
    void rotatesShortConnectionsRoundRobin() {
        ReadOnlyRoute route = route(cluster(), ALL);
        Set<TcpTarget> chosen = new HashSet<>();
        for (int turn = 0; turn < 3; turn++) {
            route.choose(Set.of(), target -> 0, turn).ifPresent(chosen::add);
        }
        assertThat(chosen).hasSize(3);
    }

    @Test
    void spreadsConnectionsByWeight() {
        PostgresClusterBuilder cluster = cluster().remove("n4");
        setWeight(cluster, 2, 3);
        assertThat(spread(route(cluster, ALL), 12)).isEqualTo(Map.of(target(2), 9, target(3), 3));
        setWeight(cluster, 2, 0);
        assertThat(spread(route(cluster, ALL), 12)).isEqualTo(Map.of(target(3), 12));
    }

    private static void setWeight(PostgresClusterBuilder cluster, int number, int weight) {
        Node node = cluster.nodes().stream()
                .filter(one -> one.id().equals(target(number).node()))
                .findFirst()
                .orElseThrow();
        cluster.put(
                new Node(
                        node.id(),
                        node.cluster(),
                        node.region(),
                        node.zone(),
                        node.address(),
                        weight,
                        node.failover(),
                        node.labels(),
                        node.adminState(),
                        node.synchronizedIn(),
                        node.version()),
                true);
    }

    @Test
    void usesStandbysInRegionThatIsOffOnlyAsLastResort() {
        PostgresClusterBuilder cluster = cluster();
        cluster.put(TestClusters.in("elsewhere", cluster.nodes().get(2)), true);
        FeedCluster received =
                RoutingProjection.of(cluster.members().withDisabledRegions(Set.of(new RegionId("elsewhere"))));
        TrackedPrimary trackedPrimary = TrackedPrimary.NONE.advanceTo(cluster.feedPrimary());

        ReadOnlyRoute route = ReadOnlyRoute.of(received, trackedPrimary, ALL);
        assertThat(spread(route, 6)).isEqualTo(Map.of(target(2), 3, target(4), 3));
        assertThat(route.allowsExisting(target(3))).isTrue();
        assertThat(spread(ReadOnlyRoute.of(received, trackedPrimary, Set.of(new NodeId("n3"))), 6))
                .isEqualTo(Map.of(target(3), 6));
        assertThat(ReadOnlyRoute.standbysToProbe(received, trackedPrimary)).hasSize(3);
    }

    @Test
    void skipsLaggingStandbyButKeepsItsConnections() {
        ReadOnlyRoute route = route(cluster(), Set.of(new NodeId("n3")));
        assertThat(spread(route, 5)).isEqualTo(Map.of(target(3), 5));
        assertThat(route.allowsExisting(target(2))).isTrue();
    }

    @Test
    void skipsDrainingStandbyButKeepsItsConnections() {
        ReadOnlyRoute route = route(cluster().withAdminState("n2", AdminState.DRAINING), ALL);
        assertThat(spread(route, 4)).doesNotContainKey(target(2)).hasSize(2);
        assertThat(route.allowsExisting(target(2))).isTrue();
    }

    @Test
    void closesConnectionsToIneligibleStandby() {
        ReadOnlyRoute promoted = route(
                cluster()
                        .primary(PostgresClusterBuilder.record(
                                new FencingToken(4, 41), "n2", FailoverPhase.PROMOTING, false, Set.of("n3"))),
                ALL);
        assertThat(promoted.allowsExisting(target(2))).isFalse();
        assertThat(promoted.allowsExisting(target(3))).isFalse();
        assertThat(promoted.allowsExisting(target(4))).isTrue();
        assertThat(route(cluster().withHealth("n4", false), ALL).allowsExisting(target(4)))
                .isFalse();
    }

    @Test
    void hasNoTargetAndKeepsConnectionsWhilePrimaryIsUnknown() {
        ReadOnlyRoute route = route(cluster().withoutPrimary(), ALL);
        assertThat(spread(route, 1)).isEmpty();
        assertThat(route.allowsExisting(target(2))).isTrue();
        assertThat(probedStandbys(cluster().withoutPrimary())).isEmpty();
    }

    @Test
    void triesAnotherStandbyAfterConnectionRefused() {
        ReadOnlyRoute route = route(cluster(), ALL);
        assertThat(route.choose(Set.of(target(2), target(3)), target -> 0, 0)).contains(target(4));
        assertThat(route.choose(Set.of(target(2), target(3), target(4)), target -> 0, 0))
                .isEmpty();
    }

    @Test
    void probesOnlyEligibleStandbys() {
        PostgresClusterBuilder cluster = cluster()
                .withHealth("n2", false)
                .withAdminState("n3", AdminState.MAINTENANCE)
                .node("n5", new Endpoint("10.0.0.5", 5432), Optional.empty());
        assertThat(probedStandbys(cluster)).containsExactly("n4");
    }

    @SeededTest(seeds = 300)
    void offersOnlyServingStandbysWithinTheLag(Generator random) {
        int primary = random.between(1, 4);
        int healthy = random.between(0, 15);
        int enabled = random.between(0, 15);
        int within = random.between(0, 15);
        int pendingReinit = random.between(0, 15);
        int turn = (int) random.anyLong();
        PostgresClusterBuilder cluster = cluster();
        Set<NodeId> withinLag = new HashSet<>();
        Set<String> pendingReinitNodes = new HashSet<>();
        Set<TcpTarget> expected = new HashSet<>();
        for (int i = 1; i <= 4; i++) {
            cluster.withHealth("n" + i, in(healthy, i))
                    .withAdminState("n" + i, in(enabled, i) ? AdminState.ENABLED : AdminState.DRAINING);
            if (in(within, i)) {
                withinLag.add(new NodeId("n" + i));
            }
            if (in(pendingReinit, i)) {
                pendingReinitNodes.add("n" + i);
            }
            if (i != primary && in(healthy, i) && in(enabled, i) && in(within, i) && !in(pendingReinit, i)) {
                expected.add(target(i));
            }
        }
        cluster.primary(PostgresClusterBuilder.record(
                new FencingToken(3, 30), "n" + primary, FailoverPhase.STEADY, true, pendingReinitNodes));
        ReadOnlyRoute route = route(cluster, withinLag);
        Set<TcpTarget> offered = new HashSet<>();
        Optional<TcpTarget> next = route.choose(offered, target -> 0, turn);
        while (next.isPresent()) {
            assertThat(route.allowsNew(next.get())).isTrue();
            offered.add(next.get());
            next = route.choose(offered, target -> 0, turn);
        }
        assertThat(offered).isEqualTo(expected);
    }

    private static boolean in(int set, int number) {
        return (set >> (number - 1) & 1) == 1;
    }
}
