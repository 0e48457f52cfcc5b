package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Subnet;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.model.traffic.StickyCookie;
import dev.holdfast.platform.feed.RoutingProjection;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Response;

/** Tests node selection for a whole cluster, with a fake clock. */
class ClusterLoadBalancerTest {

    private static final ClusterId CLUSTER = new ClusterId("c");

    private static final int PICKS = 10_000;

    private static final Balancing WITH_SLOW_START = new Balancing(
            BalancingPolicy.WEIGHTED_ROUND_ROBIN,
            Optional.empty(),
            Optional.empty(),
            50,
            false,
            Duration.ofSeconds(100),
            Optional.empty(),
            Optional.empty());

    private final RoutingTableHolder table = new RoutingTableHolder();
    private final AtomicLong now = new AtomicLong();
    private final OutlierDetector outlierDetector = new OutlierDetector(Clock.systemUTC(), now::get);
    private final NodeStatsRegistry stats = new NodeStatsRegistry(table, outlierDetector, node -> 0);
    private List<RegionId> nearest = List.of();
    private long revision;

    @ParameterizedTest
    @EnumSource(BalancingPolicy.class)
    void backupTierReceivesOnlySpillover(BalancingPolicy policy) {
        Balancing balancing = new Balancing(policy, Optional.empty(), 50);
        List<Node> nodes = List.of(node("a", 0), node("b", 0), node("c", 1));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        declare(balancing, nodes, 3);
        assertThat(picks(balancer)).containsOnlyKeys("a", "b");

        declare(balancing, List.of(node("a", 0), node("c", 1), node("b", 0)), 2);
        Map<String, Integer> picks = picks(balancer);
        assertThat(picks).containsOnlyKeys("a", "c");
        assertThat((double) picks.getOrDefault("c", 0)).isCloseTo(0.3 * PICKS, within(0.03 * PICKS));
    }

    @Test
    void retriesWithinTierBeforeNextTier() {
        declare(Balancing.DEFAULT, List.of(node("a", 0), node("b", 0), node("c", 1)), 3);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        AttemptedNodes attempted = AttemptedNodes.NONE;
        for (String expected : List.of("a", "b", "c")) {
            NodeRequest request = newRequest(0, attempted, Map.of(), null);
            assertThat(balancer.hasUntried(request)).isTrue();
            SelectedNode picked = pick(balancer, request);
            assertThat(picked.getInstanceId()).isEqualTo(expected);
            attempted = attempted.with(picked.target());
        }
        assertThat(balancer.hasUntried(newRequest(0, attempted, Map.of(), null)))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = BalancingPolicy.class,
            names = {"WEIGHTED_ROUND_ROBIN", "LEAST_REQUEST"})
    void prefersLocalZoneAndSpillsOverExcess(BalancingPolicy policy) {
        Balancing balancing = new Balancing(
                policy, Optional.empty(), Optional.empty(), 0, true, Duration.ZERO, Optional.empty(), Optional.empty());
        ClusterLoadBalancer near = balancer(Optional.of(new Locality(new RegionId("r"), new ZoneId("a"))));
        ClusterLoadBalancer elsewhere = balancer(Optional.of(new Locality(new RegionId("r"), new ZoneId("c"))));
        List<Node> nodes = List.of(in("a", "a1"), in("b", "b1"), in("b", "b2"), in("a", "a2"));
        declare(balancing, nodes, 4);
        assertThat(picks(near)).containsOnlyKeys("a1", "a2");
        assertThat(picks(elsewhere)).containsOnlyKeys("a1", "a2", "b1", "b2");

        // Zone a has one of three nodes. With half of all requests, that node would get 1.5 times its fair share.
        declare(balancing, nodes, 3);
        Map<String, Integer> picks = picks(near);
        assertThat(picks).containsOnlyKeys("a1", "b1", "b2");
        assertThat((double) picks.getOrDefault("a1", 0)).isCloseTo(PICKS * 2 / 3.0, within(0.03 * PICKS));
    }

    @Test
    void appliesSlowStartToNewNode() {
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        declare(WITH_SLOW_START, List.of(node("a", 0)), 1);
        assertThat(picks(balancer)).containsOnlyKeys("a");

        declare(WITH_SLOW_START, List.of(node("a", 0), node("b", 0)), 2);
        assertThat(shareOfB(balancer)).isCloseTo(0.1 / 1.1, within(0.01));
        advanceClock(Duration.ofSeconds(50));
        assertThat(shareOfB(balancer)).isCloseTo(0.55 / 1.55, within(0.01));
        advanceClock(Duration.ofSeconds(51));
        assertThat(shareOfB(balancer)).isCloseTo(0.5, within(0.01));

        declare(WITH_SLOW_START, List.of(node("a", 0), node("b", 0)), 1);
        assertThat(picks(balancer)).containsOnlyKeys("a");
        declare(WITH_SLOW_START, List.of(node("a", 0), node("b", 0)), 2);
        assertThat(shareOfB(balancer)).isCloseTo(0.1 / 1.1, within(0.01));
    }

    @Test
    void skipsSlowStartForInitialNodes() {
        declare(WITH_SLOW_START, List.of(node("a", 0), node("b", 0)), 2);
        assertThat(shareOfB(balancer(Optional.empty()))).isCloseTo(0.5, within(0.01));
    }

    @Test
    void warmsUpNodesTogetherAfterTotalOutage() {
        List<Node> nodes = List.of(node("a", 0), node("b", 0));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        for (int healthy : List.of(2, 0, 1)) {
            declare(WITH_SLOW_START, nodes, healthy);
            picks(balancer);
        }
        declare(WITH_SLOW_START, nodes, 2);
        assertThat(shareOfB(balancer)).isCloseTo(0.5, within(0.01));
    }

    @Test
    void continuesSlowStartWhenRegionOrderChanges() {
        Balancing balancing = WITH_SLOW_START.with(new RegionPreference(RegionPolicy.LATENCY, List.of(), Map.of()));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        declare(balancing, List.of(node("a", 0)), 1);
        assertThat(picks(balancer)).containsOnlyKeys("a");
        declare(balancing, List.of(node("a", 0), node("b", 0)), 2);
        assertThat(shareOfB(balancer)).isCloseTo(0.1 / 1.1, within(0.01));
        nearest = List.of(new RegionId("r"));
        assertThat(shareOfB(balancer)).isCloseTo(0.1 / 1.1, within(0.01));
    }

    @Test
    void doesNotRepeatSlowStartWhenRegionBecomesPreferredAgain() {
        Balancing balancing = WITH_SLOW_START.with(new RegionPreference(RegionPolicy.LATENCY, List.of(), Map.of()));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        List<Node> before = List.of(TestClusters.in("eu", node("eu1", 0)), TestClusters.in("us", node("us1", 0)));
        List<Node> after = List.of(TestClusters.in("eu", node("eu2", 0)), TestClusters.in("us", node("us2", 0)));
        nearest = List.of(new RegionId("eu"), new RegionId("us"));
        declare(balancing, before, 2);
        assertThat(picks(balancer)).containsOnlyKeys("eu1");
        nearest = nearest.reversed();
        assertThat(picks(balancer)).containsOnlyKeys("us1");
        declare(balancing, after, 2);
        assertThat(picks(balancer)).containsOnlyKeys("eu2", "us2");
        advanceClock(Duration.ofSeconds(101));
        assertThat(picks(balancer)).containsOnlyKeys("us2");
        nearest = nearest.reversed();
        assertThat(picks(balancer)).containsOnlyKeys("eu2");
    }

    @Test
    void routesOnlyToNodesWithMatchingLabels() {
        Node blue = TestClusters.node("a", 0, Map.of("version", "v1"), AdminState.ENABLED);
        Node green = TestClusters.node("b", 0, Map.of("version", "v2", "rack", "7"), AdminState.ENABLED);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        NodeRequest toGreen = newRequest(0, AttemptedNodes.NONE, Map.of("version", "v2"), null);
        declare(Balancing.DEFAULT, List.of(blue, green), 2);
        assertThat(picks(balancer, toGreen)).containsOnlyKeys("b");
        NodeRequest retry =
                newRequest(0, AttemptedNodes.NONE.with(pick(balancer, toGreen).target()), toGreen.labels(), null);
        assertThat(balancer.hasUntried(retry)).isFalse();

        // All matching nodes are down, so panic mode applies to this subset only.
        declare(Balancing.DEFAULT, List.of(blue, green), 1);
        assertThat(pick(balancer, toGreen).panic()).isTrue();
        assertThat(picks(balancer, toGreen)).containsOnlyKeys("b");
        assertThat(pick(balancer, NodeRequest.ANY).panic()).isFalse();

        declare(Balancing.DEFAULT, List.of(blue), 1);
        assertThat(balancer.choose(new DefaultRequest<>(toGreen))
                        .blockOptional()
                        .orElseThrow()
                        .hasServer())
                .isFalse();
    }

    @Test
    void keepsStickySessionWhileNodeIsAvailable() {
        Balancing balancing = new Balancing(
                BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                Optional.empty(),
                Optional.empty(),
                50,
                false,
                Duration.ZERO,
                Optional.of(new StickyCookie("node", Optional.empty(), StickyCookie.Scope.NODE)),
                Optional.empty());
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        List<Node> nodes = List.of(node("a", 0), node("b", 0), node("c", 0));
        declare(balancing, nodes, 3);
        NodeRequest fromC = newRequest(
                0,
                AttemptedNodes.NONE,
                Map.of(),
                SessionToken.of(CLUSTER, nodes.getLast().id()));
        assertThat(picks(balancer, fromC)).containsOnlyKeys("c");
        Target c = pick(balancer, fromC).target();
        assertThat(balancer.isPinnedTo(fromC, c)).isTrue();
        declare(balancing, nodes, 2);
        assertThat(balancer.isPinnedTo(fromC, c)).isFalse();
        assertThat(picks(balancer, fromC)).containsOnlyKeys("a", "b");
        assertThat(picks(balancer, newRequest(0, AttemptedNodes.NONE, Map.of(), "unknown token")))
                .containsOnlyKeys("a", "b");
    }

    @Test
    void prefersRegionAndSpillsOverExcess() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", node("eu1", 0)),
                TestClusters.in("eu", node("eu2", 0)),
                TestClusters.in("us", node("us1", 0)),
                TestClusters.in("ap", node("ap1", 0)));
        ClusterLoadBalancer balancer = balancer(Optional.of(new Locality(new RegionId("us"), new ZoneId("a"))));
        List<RegionId> order = List.of(new RegionId("eu"), new RegionId("ap"));
        declare(preferring(RegionPolicy.PRIORITY, order), nodes, 4);
        assertThat(picks(balancer)).containsOnlyKeys("eu1", "eu2");

        // One of two nodes can take 1.4 * 50% of the requests. The next region gets the rest.
        declare(preferring(RegionPolicy.PRIORITY, order), nodes.reversed(), 3);
        Map<String, Integer> picks = picks(balancer);
        assertThat(picks).containsOnlyKeys("eu2", "ap1");
        assertThat((double) picks.getOrDefault("ap1", 0)).isCloseTo(0.3 * PICKS, within(0.03 * PICKS));

        declare(preferring(RegionPolicy.LOCAL, order), nodes, 4);
        assertThat(picks(balancer)).containsOnlyKeys("us1");
        declare(preferring(RegionPolicy.WEIGHTED, List.of()), nodes, 4);
        assertThat(picks(balancer)).hasSize(4);
    }

    @ParameterizedTest
    @EnumSource(
            value = RegionPolicy.class,
            names = {"WEIGHTED", "PRIORITY"})
    void scalesTrafficOfEvacuatedRegionByItsShare(RegionPolicy policy) {
        List<Node> nodes = List.of(TestClusters.in("eu", node("eu1", 0)), TestClusters.in("us", node("us1", 0)));
        ClusterLoadBalancer balancer = balancer(Optional.of(new Locality(new RegionId("eu"), new ZoneId("a"))));
        double usual = policy == RegionPolicy.PRIORITY ? 1 : 0.5;
        Balancing balancing = preferring(policy, List.of(new RegionId("eu")));
        for (int share : List.of(75, 10, 100)) {
            declare(balancing, nodes, 2, Map.of(new RegionId("eu"), share));
            assertThat((double) picks(balancer).getOrDefault("eu1", 0))
                    .as("%d %%", share)
                    .isCloseTo(usual * share / 100 * PICKS, within(0.03 * PICKS));
        }
        // The evacuated region takes all requests when no other region is available.
        declare(balancing, nodes, 1, Map.of(new RegionId("eu"), 10));
        assertThat(picks(balancer)).containsOnlyKeys("eu1");
        // With the LOCAL policy, the share was already applied before the request reached this gateway.
        declare(preferring(RegionPolicy.LOCAL, List.of()), nodes, 2, Map.of(new RegionId("eu"), 10));
        assertThat(picks(balancer)).containsOnlyKeys("eu1");
    }

    /** With a single hash for both decisions, the evacuated keys would miss most of the capacity of the next region. */
    @Test
    void redistributesEvacuatedKeysWithIndependentHash() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", node("eu1", 0)),
                TestClusters.in("us", node("us1", 0)),
                TestClusters.in("us", node("us2", 0)));
        Balancing byKey = new Balancing(BalancingPolicy.CONSISTENT_HASH, Optional.empty(), 50);
        RegionPreference euFirst = new RegionPreference(RegionPolicy.PRIORITY, List.of(new RegionId("eu")), Map.of());
        declare(byKey.with(euFirst), nodes, 2, Map.of(new RegionId("eu"), 50));
        Map<String, Integer> picks = picks(balancer(Optional.empty()));
        // Half of the keys leave the region, and one of two nodes can take 1.4 * 50% of those.
        assertThat((double) picks.getOrDefault("us1", 0)).isCloseTo(0.35 * PICKS, within(0.03 * PICKS));
    }

    @Test
    void previewsNewestReleaseBeforeItReceivesTraffic() {
        List<Node> nodes = List.of(
                TestClusters.node("old", 0, Map.of("release", "9"), AdminState.ENABLED),
                TestClusters.node("new", 0, Map.of("release", "10"), AdminState.ENABLED)
                        .withWeight(0));
        declare(Balancing.DEFAULT, nodes, 2);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        assertThat(picks(balancer)).containsOnlyKeys("old");
        assertThat(picks(balancer, newRequest(0, AttemptedNodes.NONE, Map.of("release", "newest"), null)))
                .containsOnlyKeys("new");
    }

    @Test
    void routesToRegionWithLowestMeasuredLatency() {
        List<Node> nodes = List.of(TestClusters.in("eu", node("eu1", 0)), TestClusters.in("us", node("us1", 0)));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        declare(preferring(RegionPolicy.LATENCY, List.of()), nodes, 2);
        assertThat(picks(balancer)).as("no latency has been measured").hasSize(2);
        nearest = List.of(new RegionId("us"), new RegionId("eu"));
        assertThat(picks(balancer)).containsOnlyKeys("us1");
        nearest = nearest.reversed();
        assertThat(picks(balancer)).containsOnlyKeys("eu1");
    }

    @Test
    void routesClientsByMostSpecificSubnet() {
        List<Node> nodes = List.of(TestClusters.in("eu", node("eu1", 0)), TestClusters.in("us", node("us1", 0)));
        RegionPreference byClient = new RegionPreference(
                RegionPolicy.GEOGRAPHIC,
                List.of(new RegionId("eu")),
                Map.of(
                        new Subnet("10.0.0.0/8"), new RegionId("eu"),
                        new Subnet("10.1.0.0/20"), new RegionId("us"),
                        new Subnet("10.1.2.3"), new RegionId("eu"),
                        new Subnet("fd00::/7"), new RegionId("us")));
        declare(Balancing.DEFAULT.with(byClient), nodes, 2);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        Map<String, String> expected = Map.of(
                "10.2.0.1", "eu1",
                "10.1.15.255", "us1",
                "10.1.16.0", "eu1",
                "10.1.2.3", "eu1",
                "fdff::1", "us1",
                "192.0.2.1", "eu1");
        for (Map.Entry<String, String> client : expected.entrySet()) {
            assertThat(picks(balancer, from(client.getKey())))
                    .as(client.getKey())
                    .containsOnlyKeys(client.getValue());
        }
    }

    @Test
    void keepsSeparateRoundRobinStatePerRegion() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", node("eu1", 0)),
                TestClusters.in("eu", node("eu2", 0)),
                TestClusters.in("us", node("us1", 0)));
        Map<Subnet, RegionId> clients =
                Map.of(new Subnet("10.1.0.0/16"), new RegionId("eu"), new Subnet("10.2.0.0/16"), new RegionId("us"));
        declare(Balancing.DEFAULT.with(new RegionPreference(RegionPolicy.GEOGRAPHIC, List.of(), clients)), nodes, 3);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        List<String> picked = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            picked.add(pick(balancer, from("10.1.0.1")).getInstanceId());
            assertThat(pick(balancer, from("10.2.0.1")).getInstanceId()).isEqualTo("us1");
        }
        assertThat(picked).containsExactlyInAnyOrder("eu1", "eu1", "eu2", "eu2");
    }

    private static NodeRequest from(String client) {
        return new NodeRequest(0, AttemptedNodes.NONE, Map.of(), null, true, InetAddress.ofLiteral(client), null, null);
    }

    @Test
    void doesNotPanicWhenPreferredRegionHasEnoughCapacity() {
        List<Node> nodes = List.of(
                TestClusters.in("eu", node("eu1", 0)),
                TestClusters.in("us", node("us1", 0)),
                TestClusters.in("us", node("us2", 0)));
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        declare(Balancing.DEFAULT, nodes, 1);
        assertThat(balancer.isInPanic()).isTrue();
        declare(preferring(RegionPolicy.PRIORITY, List.of(new RegionId("eu"), new RegionId("us"))), nodes, 1);
        assertThat(balancer.isInPanic()).isFalse();
        assertThat(picks(balancer)).containsOnlyKeys("eu1");
    }

    @Test
    void keepsStickyRegionWhileItHasAvailableNode() {
        Balancing balancing = new Balancing(
                BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                Optional.empty(),
                Optional.empty(),
                0,
                false,
                Duration.ZERO,
                Optional.of(new StickyCookie("region", Optional.empty(), StickyCookie.Scope.REGION)),
                Optional.empty());
        List<Node> nodes = List.of(
                TestClusters.in("eu", node("eu1", 0)),
                TestClusters.in("us", node("us1", 0)),
                TestClusters.in("us", node("us2", 0)));
        declare(balancing, nodes, 3);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        SelectedNode first = pick(balancer, newRequest(0, AttemptedNodes.NONE, Map.of(), null));
        while (!first.getInstanceId().equals("us1")) {
            first = pick(balancer, newRequest(0, AttemptedNodes.NONE, Map.of(), null));
        }
        String session = SessionToken.of(CLUSTER, StickyCookie.Scope.REGION, first.target());
        NodeRequest fromUs = newRequest(0, AttemptedNodes.NONE, Map.of(), session);
        assertThat(picks(balancer, fromUs)).containsOnlyKeys("us1", "us2");
        assertThat(balancer.isPinnedTo(fromUs, first.target()))
                .as("any node of the region is acceptable")
                .isFalse();
        declare(balancing, nodes, 2);
        assertThat(picks(balancer, fromUs)).containsOnlyKeys("us1");
        declare(balancing, nodes, 1);
        assertThat(picks(balancer, fromUs)).containsOnlyKeys("eu1");
    }

    @ParameterizedTest
    @CsvSource({"LEAST_REQUEST, 1", "LEAST_REQUEST, 2000", "WEIGHTED_ROUND_ROBIN, 1", "CONSISTENT_HASH, 1"})
    void givesCanaryItsWeightedShareAtAnyLatency(BalancingPolicy policy, long canaryMillis) {
        declare(new Balancing(policy, Optional.empty(), 50), canaryAndTwoOldNodes(), 3);
        recordResponses("a", 50, false);
        recordResponses("b", canaryMillis, false);
        recordResponses("c", 50, false);

        assertThat(shareOfB(balancer(Optional.empty()))).isCloseTo(0.1, within(0.02));
    }

    @Test
    void keepsOverflowOfBoundedHashWithinRelease() {
        Balancing bounded = new Balancing(
                BalancingPolicy.CONSISTENT_HASH,
                Optional.empty(),
                Optional.of(125),
                50,
                false,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty());
        declare(bounded, canaryAndTwoOldNodes(), 3);
        for (int i = 0; i < 100; i++) {
            assertThat(stats.of(new NodeId("a"), CLUSTER).tryBeginRequest(100)).isTrue();
        }
        ClusterLoadBalancer balancer = balancer(Optional.empty());

        assertThat(picks(balancer)).containsOnlyKeys("b", "c");
        assertThat(shareOfB(balancer)).isCloseTo(0.1, within(0.02));
    }

    @Test
    void avoidsSlowNodeWithinRelease() {
        declare(new Balancing(BalancingPolicy.LEAST_REQUEST, Optional.empty(), 50), canaryAndTwoOldNodes(), 3);
        recordResponses("a", 2000, false);
        recordResponses("c", 50, false);

        assertThat(picks(balancer(Optional.empty()))).containsOnlyKeys("b", "c");
    }

    @Test
    void doesNotDivertRequestsToNodeThatFailsFast() {
        List<Node> nodes = List.of(node("a", 0).withWeight(9), node("b", 0));
        declare(new Balancing(BalancingPolicy.LEAST_REQUEST, Optional.empty(), 50), nodes, 2);
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        recordResponses("a", 50, false);

        recordResponses("b", 1, true);
        assertThat(shareOfB(balancer)).isCloseTo(0.1, within(0.02));

        recordResponses("b", 1, false);
        assertThat(shareOfB(balancer)).isGreaterThan(0.9);
    }

    @ParameterizedTest
    @EnumSource(BalancingPolicy.class)
    void neverSelectsNodeWithWeightZero(BalancingPolicy policy) {
        StickyCookie cookie = new StickyCookie("node", Optional.empty(), StickyCookie.Scope.NODE);
        Balancing balancing = new Balancing(
                policy,
                Optional.empty(),
                Optional.empty(),
                50,
                false,
                Duration.ZERO,
                Optional.of(cookie),
                Optional.empty());
        ClusterLoadBalancer balancer = balancer(Optional.empty());
        NodeId b = new NodeId("b");
        NodeRequest sticky = newRequest(0, AttemptedNodes.NONE, Map.of(), SessionToken.of(CLUSTER, b));
        NodeRequest bound = new NodeRequest(0, AttemptedNodes.NONE, Map.of(), null, true, null, b, null);
        declare(balancing, List.of(node("b", 0), node("a", 0)), 2);
        assertThat(picks(balancer, sticky)).containsOnlyKeys("b");

        for (int healthy : List.of(2, 1, 0)) {
            declare(balancing, List.of(node("b", 0).withWeight(0), node("a", 0)), healthy);

            assertThat(balancer.isInPanic()).isEqualTo(healthy < 2);
            assertThat(picks(balancer)).containsOnlyKeys("a");
            assertThat(picks(balancer, sticky)).containsOnlyKeys("a");
            assertThat(picks(balancer, bound)).containsOnlyKeys("a");
            AttemptedNodes attempted =
                    AttemptedNodes.NONE.with(pick(balancer, sticky).target());
            assertThat(balancer.hasUntried(newRequest(0, attempted, Map.of(), null)))
                    .isFalse();
        }
    }

    /** Returns nodes of which {@code b} runs a new release with a tenth of the weight. */
    private static List<Node> canaryAndTwoOldNodes() {
        return List.of(
                TestClusters.node("a", 0, Map.of("release", "1"), AdminState.ENABLED)
                        .withWeight(45),
                TestClusters.node("b", 0, Map.of("release", "2"), AdminState.ENABLED)
                        .withWeight(10),
                TestClusters.node("c", 0, Map.of("release", "1"), AdminState.ENABLED)
                        .withWeight(45));
    }

    private void recordResponses(String node, long millis, boolean error) {
        NodeStats load = stats.of(new NodeId(node), CLUSTER);
        long nanos = Duration.ofMillis(millis).toNanos();
        for (int i = 0; i < 30; i++) {
            load.recordResponse(nanos, error);
            load.recordLatency(nanos, now.get());
        }
    }

    private static Balancing preferring(RegionPolicy policy, List<RegionId> order) {
        return Balancing.DEFAULT.with(new RegionPreference(policy, order, Map.of()));
    }

    private ClusterLoadBalancer balancer(Optional<Locality> locality) {
        Random random = new Random(17);
        return new ClusterLoadBalancer(
                CLUSTER,
                new ClusterLoadBalancer.BalancerContext(
                        table, outlierDetector, stats::of, () -> random, now::get, locality, () -> nearest));
    }

    private void declare(Balancing balancing, List<Node> nodes, int healthy) {
        declare(balancing, nodes, healthy, Map.of());
    }

    private void declare(Balancing balancing, List<Node> nodes, int healthy, Map<RegionId, Integer> shares) {
        ClusterState.ClusterSnapshot clusterSnapshot = TestClusters.members(
                TestClusters.settings(balancing, Ejection.DEFAULT),
                nodes,
                nodes.stream()
                        .map(node -> TestClusters.health(node.id(), nodes.indexOf(node) < healthy))
                        .toList());
        table.update(RoutingProjection.of(new ClusterState(
                new Revision(++revision),
                List.of(),
                Map.of(CLUSTER, clusterSnapshot),
                Optional.empty(),
                new DisabledRegions(Set.of(), Map.of(), shares))));
    }

    private static Node node(String id, int tier) {
        return TestClusters.node(id, tier, Map.of(), AdminState.ENABLED);
    }

    private static Node in(String zone, String id) {
        return TestClusters.node(id, zone, 1, AdminState.ENABLED);
    }

    private void advanceClock(Duration time) {
        now.addAndGet(time.toNanos());
    }

    private double shareOfB(ClusterLoadBalancer balancer) {
        return picks(balancer).getOrDefault("b", 0) / (double) PICKS;
    }

    private static Map<String, Integer> picks(ClusterLoadBalancer balancer) {
        Map<String, Integer> picks = new HashMap<>();
        for (long key = 0; key < PICKS; key++) {
            picks.merge(
                    pick(balancer, newRequest(key, AttemptedNodes.NONE, Map.of(), null))
                            .getInstanceId(),
                    1,
                    Integer::sum);
        }
        return picks;
    }

    private static Map<String, Integer> picks(ClusterLoadBalancer balancer, NodeRequest request) {
        Map<String, Integer> picks = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            picks.merge(pick(balancer, request).getInstanceId(), 1, Integer::sum);
        }
        return picks;
    }

    private static SelectedNode pick(ClusterLoadBalancer balancer, NodeRequest request) {
        Response<ServiceInstance> response =
                balancer.choose(new DefaultRequest<>(request)).blockOptional().orElseThrow();
        return (SelectedNode) Objects.requireNonNull(response.getServer());
    }

    private static NodeRequest newRequest(
            long key, AttemptedNodes attempted, Map<String, String> labels, @Nullable String session) {
        return new NodeRequest(key, attempted, labels, session, true, null, null, null);
    }
}
