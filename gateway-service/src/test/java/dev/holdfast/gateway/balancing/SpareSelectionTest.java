package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.balancing.ejection.FailureKind;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.feed.RoutingProjection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;

/** Tests node selection and ejection in N+1 clusters, with a fake clock. */
class SpareSelectionTest {

    private static final ClusterId CLUSTER = new ClusterId("c");
    private static final ClusterPrimary.Pause PAUSE = new ClusterPrimary.Pause("me", "test", Instant.EPOCH);

    private final RoutingTableHolder table = new RoutingTableHolder();
    private final AtomicLong now = new AtomicLong();
    private final OutlierDetector detector = new OutlierDetector(Clock.systemUTC(), now::get);
    private final Random random = new Random(17);
    private final ClusterLoadBalancer balancer = new ClusterLoadBalancer(
            CLUSTER,
            new ClusterLoadBalancer.BalancerContext(
                    table,
                    detector,
                    (_, _) -> new FakeNodeLoad(() -> 0, 0),
                    () -> random,
                    now::get,
                    Optional.empty(),
                    List::of));
    private ClusterSpares spares = ClusterSpares.none(CLUSTER);
    private Optional<ClusterPrimary.Pause> globalPause = Optional.empty();
    private DisabledRegions off = DisabledRegions.NONE;
    private long revision;

    @Test
    void usesOneSparePerLostNodeByPriority() {
        Node preferred = spare("u").withFailover(new FailoverTraits(Optional.empty(), 200, false, true, 0));

        declare(List.of(node("a"), spare("s"), spare("t"), preferred), "a");
        assertThat(picks()).containsExactly("u");

        declare(List.of(node("a"), node("b"), spare("s"), spare("t"), preferred), "a", "b");
        assertThat(picks()).containsExactly("s", "u");
    }

    @Test
    void usesNoSpareThatIsUnhealthyDrainedOrInADisabledRegion() {
        off = new DisabledRegions(Set.of(new RegionId("off")), Map.of(), Map.of());

        declare(
                List.of(
                        node("a"),
                        spare("s"),
                        spare("t").withAdminState(AdminState.DRAINING),
                        TestClusters.in("off", spare("u"))),
                "a",
                "s");

        assertThat(picks()).containsExactly("a");
    }

    @Test
    void usesSpareWhenTheRegionOfTheOtherNodesIsOff() {
        off = new DisabledRegions(Set.of(new RegionId("off")), Map.of(), Map.of());

        declare(List.of(TestClusters.in("off", node("a")), spare("s")));

        assertThat(picks()).containsExactly("s");
    }

    @Test
    void usesNoInactiveSpareDuringAPause() {
        List<Node> nodes = List.of(node("a"), spare("s"));
        declare(nodes, "a");
        assertThat(picks()).containsExactly("s");

        globalPause = Optional.of(PAUSE);
        declare(nodes, "a");
        assertThat(picks()).containsExactly("a");

        globalPause = Optional.empty();
        spares = spares.withPaused(Optional.of(PAUSE));
        declare(nodes, "a");
        assertThat(picks()).containsExactly("a");
    }

    @Test
    void doesNotPanicWhileAnActiveSpareIsAvailable() {
        activate("s");
        List<Node> nodes = List.of(node("a"), node("b"), node("c"), spare("s"));

        declare(nodes, "a", "b", "c");
        assertThat(picks()).containsExactly("s");

        declare(nodes, "a", "b", "c", "s");
        assertThat(balancer.isInPanic()).isTrue();
    }

    @Test
    void usesTheSpareOnlyWhenAllRegularNodesAreDown() {
        declare(List.of(node("a"), node("b"), node("c"), spare("s")));

        fail(FailureKind.FAILED, 5, "a", "b");
        assertThat(picks()).containsExactly("b", "c");

        fail(FailureKind.FAILED, 5, "c", "b");
        assertThat(picks()).containsExactly("s");

        now.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(picks()).containsExactly("a", "b", "c");
    }

    @Test
    void usesTheNextSpareWhenASpareIsDown() {
        declare(List.of(node("a"), spare("s"), spare("t")));

        List.of("a", "s").forEach(node -> detector.recordConnection(CLUSTER, new NodeId(node), false));

        assertThat(picks()).containsExactly("t");
    }

    @Test
    void ejectsAReplacedNodeForConsecutiveErrors() {
        activate("s");
        List<Node> nodes = List.of(node("a"), spare("s"));
        declare(nodes);
        fail(FailureKind.ERROR, 5, "a");
        assertThat(picks()).containsExactly("a", "s");

        spares = spares.withFailing(List.of(new ClusterSpares.FailingNode(new NodeId("a"), Instant.EPOCH)));
        declare(nodes);
        fail(FailureKind.ERROR, 5, "a");
        assertThat(picks()).containsExactly("s");
    }

    private void activate(String spare) {
        spares = spares.withActive(
                List.of(new ClusterSpares.Activation(new NodeId(spare), Instant.EPOCH, Optional.empty())));
    }

    private void fail(FailureKind kind, int times, String... nodes) {
        RoutedCluster cluster = Objects.requireNonNull(table.get().cluster(CLUSTER));
        for (String node : nodes) {
            for (int i = 0; i < times; i++) {
                detector.recordFailure(cluster, new NodeId(node), kind);
            }
        }
    }

    private void declare(List<Node> nodes, String... unhealthy) {
        List<NodeHealth> health = nodes.stream()
                .map(node -> TestClusters.health(
                        node.id(), !List.of(unhealthy).contains(node.id().value())))
                .toList();
        ClusterState.ClusterSnapshot cluster =
                TestClusters.members(TestClusters.withSpares(), nodes, health).withSpares(Optional.of(spares));
        table.update(RoutingProjection.of(
                new ClusterState(new Revision(++revision), List.of(), Map.of(CLUSTER, cluster), globalPause, off)));
    }

    /** Returns the nodes that receive first attempts, sorted by ID. */
    private List<String> picks() {
        return IntStream.range(0, 100)
                .mapToObj(_ -> balancer.choose(new DefaultRequest<>(NodeRequest.ANY))
                        .blockOptional()
                        .orElseThrow())
                .map(response -> Objects.requireNonNull(response.getServer()).getInstanceId())
                .distinct()
                .sorted()
                .toList();
    }

    private static Node node(String id) {
        return TestClusters.node(id, "a", 1, AdminState.ENABLED);
    }

    private static Node spare(String id) {
        return TestClusters.spare(id);
    }
}
