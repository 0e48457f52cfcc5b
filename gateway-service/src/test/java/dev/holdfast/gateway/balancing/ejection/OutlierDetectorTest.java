package dev.holdfast.gateway.balancing.ejection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.platform.feed.RoutingProjection;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutlierDetectorTest {

    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final EjectionDecider.FailureStats FIVE_CONSECUTIVE_FAILURES =
            new EjectionDecider.FailureStats(FailureKind.FAILED, 5, new FailureRateWindow.Counts(0, 0), 0, false);

    private final AtomicLong nanos = new AtomicLong();
    private final OutlierDetector detector =
            new OutlierDetector(() -> Instant.EPOCH.plusNanos(nanos.get()), nanos::get);

    private static RoutedCluster cluster(int size, int healthy, Ejection settings) {
        return TestClusters.cluster(TestClusters.settings(Balancing.DEFAULT, settings), size, healthy);
    }

    private boolean fail(RoutedCluster cluster, NodeId node, int times) {
        return recordFailures(cluster, node, FailureKind.FAILED, times);
    }

    private boolean recordFailures(RoutedCluster cluster, NodeId node, FailureKind kind, int times) {
        boolean ejected = false;
        for (int i = 0; i < times; i++) {
            ejected |= detector.recordFailure(cluster, node, kind);
        }
        return ejected;
    }

    private void advanceClock(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void ejectsAfterConsecutiveFailuresWithIncreasingDuration() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(fail(cluster, N0, 4)).isFalse();
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(detector.ejectedNodes(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(10));
        advanceClock(Duration.ofSeconds(10));
        assertThat(detector.ejectedNodes(cluster.id()))
                .isNotSameAs(EjectedNodes.NONE)
                .matches(ejected -> ejected.size() == 0);
        // One failure in the half-open state ejects the node again, for twice the base ejection time.
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(detector.ejectedNodes(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(30));
    }

    @Test
    void aSuccessResetsTheCount() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 4);
        detector.recordSuccess(cluster.id(), N0);
        assertThat(fail(cluster, N0, 4)).isFalse();
    }

    /** Fails every other request, so that there are no consecutive failures. */
    private boolean failEveryOther(RoutedCluster cluster, NodeId node, int times) {
        boolean ejected = false;
        for (int i = 0; i < times; i++) {
            ejected |= detector.recordFailure(cluster, node, FailureKind.FAILED);
            detector.recordSuccess(cluster.id(), node);
        }
        return ejected;
    }

    @Test
    void ejectsANodeThatFailsHalfOfItsRequests() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(failEveryOther(cluster, N0, 10)).isFalse();
        assertThat(failEveryOther(cluster, N0, 1)).isTrue();
    }

    /** Records successes at 500 requests per second. */
    private void recordSuccesses(RoutedCluster cluster, int times) {
        for (int i = 0; i < times; i++) {
            detector.recordSuccess(cluster.id(), N0);
            advanceClock(Duration.ofMillis(2));
        }
    }

    /** A single failure starts 10 s of tracking, during which successes are counted differently. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void ejectsBusyNodeWithinTwoSecondsAtSustainedHalfFailureRate(int failuresBefore) {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        recordSuccesses(cluster, 5000);
        fail(cluster, N0, failuresBefore);
        recordSuccesses(cluster, 2500);
        boolean ejected = false;
        for (int i = 0; i < 500; i++) {
            ejected |= failEveryOther(cluster, N0, 1);
            advanceClock(Duration.ofMillis(4));
        }
        assertThat(ejected).isTrue();
    }

    @Test
    void errorBurstDoesNotEjectNodeWithManySuccesses() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        recordSuccesses(cluster, 10_000);
        assertThat(failEveryOther(cluster, N0, 100)).isFalse();
        // Half of the requests since then fail, and the earlier successes have left the window.
        advanceClock(Duration.ofSeconds(10));
        assertThat(failEveryOther(cluster, N0, 11)).isTrue();
    }

    @Test
    void ignoresFailuresOutsideWindow() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        failEveryOther(cluster, N0, 10);
        advanceClock(Duration.ofSeconds(11));
        assertThat(failEveryOther(cluster, N0, 10)).isFalse();
        assertThat(failEveryOther(cluster, N0, 1)).isTrue();
    }

    @Test
    void clusterWideFailureEjectsNoNode() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        for (int i = 0; i < 100; i++) {
            assertThat(failEveryOther(cluster, N0, 1)).isFalse();
            assertThat(failEveryOther(cluster, N1, 1)).isFalse();
        }
    }

    /** The failure shows first on the node that receives the most requests. */
    @Test
    void onsetOfClusterWideFailureDoesNotEjectBusiestNode() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        for (int i = 0; i < 1000; i++) {
            detector.recordSuccess(cluster.id(), i % 5 == 0 ? N1 : N0);
            advanceClock(Duration.ofMillis(10));
        }
        for (int i = 0; i < 1000; i++) {
            assertThat(failEveryOther(cluster, i % 5 == 0 ? N1 : N0, 1)).isFalse();
            advanceClock(Duration.ofMillis(20));
        }
    }

    /** Each node receives few requests, so it is evaluated on its last 10 s. */
    @Test
    void twoNodesFailingTogetherDoNotMaskEachOther() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        List<NodeId> nodes = cluster.serving().stream().map(Target::id).toList();
        for (int i = 0; i < 200; i++) {
            nodes.forEach(node -> detector.recordSuccess(cluster.id(), node));
            advanceClock(Duration.ofMillis(50));
        }
        int ejected = 0;
        for (int i = 0; i < 200 && ejected == 0; i++) {
            ejected += recordFailures(cluster, nodes.get(0), FailureKind.ERROR, 1) ? 1 : 0;
            ejected += recordFailures(cluster, nodes.get(1), FailureKind.ERROR, 1) ? 1 : 0;
            nodes.subList(2, 4).forEach(node -> detector.recordSuccess(cluster.id(), node));
            advanceClock(Duration.ofMillis(50));
        }
        assertThat(ejected).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW", "ERROR"})
    void slowResponsesAndErrorsCountOnlyTowardFailureRate(FailureKind kind) {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(recordFailures(cluster, N0, kind, 19)).isFalse();
        assertThat(recordFailures(cluster, N0, kind, 1)).isTrue();
    }

    @Test
    void excludesUnreachableNodesBeyondTheCapUntilTheyAcceptAConnection() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        assertThat(detector.recordConnection(cluster.id(), N0, false)).isTrue();
        assertThat(detector.recordConnection(cluster.id(), N0, false)).isFalse();
        assertThat(detector.recordConnection(cluster.id(), N1, false)).isTrue();
        advanceClock(Duration.ofHours(1));
        assertThat(detector.recordConnection(cluster.id(), N1, true)).isTrue();

        assertThat(detector.ejectedUntil(cluster.id(), N0)).isPresent();
        assertThat(detector.ejectedUntil(cluster.id(), N1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "ERROR"})
    void exceedsTheCapOnlyWhileARemainingNodeServesItsRequests(FailureKind kind) {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        List<NodeId> failing = List.of(N1, new NodeId("n2"), new NodeId("n3"));
        failing.forEach(node -> recordFailures(cluster, node, kind, 20));
        assertThat(detector.ejectedNodes(cluster.id()).size()).isLessThanOrEqualTo(2);

        detector.recordSuccess(cluster.id(), N0);
        failing.forEach(node -> recordFailures(cluster, node, kind, 1));
        assertThat(detector.ejectedNodes(cluster.id()).size()).isEqualTo(3);
    }

    @Test
    void triesEjectedNodeAgainWhenTheRemainingOneFails() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(3));

        recordFailures(cluster, N1, FailureKind.ERROR, 2);
        assertThat(detector.ejectedNodes(cluster.id()).contains(N0)).isTrue();
        recordFailures(cluster, N1, FailureKind.ERROR, 1);
        assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
    }

    /** A single error may be caused by the request, so ejection requires enough errors for a failure rate. */
    @Test
    void ejectsHalfOpenNodeAfterThreeErrors() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(10));
        assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
        assertThat(recordFailures(cluster, N0, FailureKind.ERROR, 2)).isFalse();
        assertThat(recordFailures(cluster, N0, FailureKind.ERROR, 1)).isTrue();
    }

    @Test
    void nodeIsHalfOpenUntilThreeSuccesses() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(10));
        for (int i = 0; i < 3; i++) {
            assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
            detector.recordSuccess(cluster.id(), N0);
        }
        assertThat(detector.ejectedNodes(cluster.id()).hasHalfOpenNodes()).isFalse();
        assertThat(fail(cluster, N0, 4)).isFalse();
    }

    /** An ejected node may respond to an earlier request, or receive requests in panic mode. */
    @Test
    void successDuringLongEjectionDoesNotPreventLeavingHalfOpenState() {
        RoutedCluster cluster =
                cluster(4, 4, new Ejection(5, 50, Optional.empty(), Duration.ofSeconds(20), Duration.ofMinutes(5), 50));
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(15));
        detector.recordSuccess(cluster.id(), N0);
        advanceClock(Duration.ofSeconds(5));
        assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
        for (int i = 0; i < 3; i++) {
            detector.recordSuccess(cluster.id(), N0);
        }
        assertThat(detector.ejectedNodes(cluster.id()).hasHalfOpenNodes()).isFalse();
    }

    @Test
    void halfOpenStateExpiresWithoutRequests() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(10));
        assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
        advanceClock(Duration.ofSeconds(10));
        assertThat(detector.ejectedNodes(cluster.id()).hasHalfOpenNodes()).isFalse();
    }

    @Test
    void ejectsHalfOpenNodeAfterOneFailure() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(10));
        assertThat(detector.ejectedNodes(cluster.id()).isHalfOpen(N0)).isTrue();
        detector.recordSuccess(cluster.id(), N0);
        assertThat(fail(cluster, N0, 1)).isTrue();
    }

    @Test
    void ejectionCountDecaysOverTime() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        advanceClock(Duration.ofSeconds(20));
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(detector.ejectedNodes(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(30));
    }

    @Test
    void neverEjectsLastAvailableNode() {
        Ejection all = new Ejection(1, 50, Optional.empty(), Duration.ofSeconds(10), Duration.ofMinutes(5), 100);
        assertThat(fail(cluster(1, 1, all), N0, 10)).isFalse();
        assertThat(fail(cluster(3, 1, all), N0, 10)).isFalse();
    }

    @Test
    void isDisabledWhenConsecutiveFailuresIsZero() {
        Ejection off = new Ejection(0, 50, Optional.empty(), Duration.ofSeconds(10), Duration.ofMinutes(5), 100);
        assertThat(fail(cluster(4, 4, off), N0, 100)).isFalse();
    }

    @Test
    void resetsStateWhenNodeServesAgain() {
        HttpClusterSpec settings = TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT);
        RoutingTable serving = table(settings, AdminState.ENABLED);
        RoutingTable draining = RoutingTable.of(state(settings, AdminState.DRAINING), serving);
        RoutingTable reenabled = RoutingTable.of(state(settings, AdminState.ENABLED), draining);
        RoutedCluster cluster = Objects.requireNonNull(serving.cluster(new ClusterId("c")));
        fail(cluster, N0, 5);
        assertThat(detector.ejectedNodes(cluster.id()).contains(N0)).isTrue();

        detector.onTableChanged(serving, draining);
        assertThat(detector.ejectedNodes(cluster.id()).contains(N0)).isTrue();
        detector.onTableChanged(draining, reenabled);
        assertThat(detector.ejectedNodes(cluster.id()).contains(N0)).isFalse();
        assertThat(fail(cluster, N0, 4)).isFalse();
        assertThat(fail(cluster, N0, 1)).isTrue();
    }

    private static RoutingTable table(HttpClusterSpec settings, AdminState first) {
        return RoutingTable.of(state(settings, first), RoutingTable.EMPTY);
    }

    private static RoutingState state(HttpClusterSpec settings, AdminState first) {
        List<Node> nodes = IntStream.range(0, 4)
                .mapToObj(i -> TestClusters.node("n" + i, "a", 1, i == 0 ? first : AdminState.ENABLED))
                .toList();
        List<NodeHealth> health =
                nodes.stream().map(node -> TestClusters.health(node.id(), true)).toList();
        return RoutingProjection.of(new ClusterState(
                new Revision(1), List.of(), Map.of(new ClusterId("c"), TestClusters.members(settings, nodes, health))));
    }

    @SeededTest(seeds = 300)
    void staysWithinTheCapAndLeavesOneNode(Generator random) {
        int size = random.between(1, 12);
        int healthy = random.between(0, 12);
        int cap = random.between(0, 100);
        RoutedCluster cluster = cluster(
                size,
                Math.min(size, healthy),
                new Ejection(1, 50, Optional.empty(), Duration.ofSeconds(10), Duration.ofMinutes(5), cap));
        OutlierDetector fresh = new OutlierDetector(() -> Instant.EPOCH, () -> 0);
        cluster.serving().forEach(target -> fresh.recordFailure(cluster, target.id(), FailureKind.FAILED));
        int ejected = fresh.ejectedNodes(cluster.id()).size();
        assertThat(ejected * 100).isLessThanOrEqualTo(cap * size);
        if (healthy > 0) {
            assertThat(cluster.serving().stream()
                            .filter(Target::healthy)
                            .filter(target -> !fresh.ejectedNodes(cluster.id()).contains(target.id())))
                    .isNotEmpty();
        }
    }

    @SeededTest(seeds = 300)
    void neverEjectsForLongerThanTheMaximum(Generator random) {
        int earlier = random.between(0, 1000);
        assertThat(EjectionDecider.decide(
                        Ejection.DEFAULT,
                        new EjectionDecider.Input(FIVE_CONSECUTIVE_FAILURES, earlier, 4, 0, 3, false)))
                .hasValueSatisfying(
                        time -> assertThat(time).isBetween(Duration.ofSeconds(10), Ejection.DEFAULT.maxEjectionTime()));
    }
}
