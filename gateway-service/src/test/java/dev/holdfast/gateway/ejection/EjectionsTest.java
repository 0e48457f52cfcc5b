package dev.holdfast.gateway.ejection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Ejection;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EjectionsTest {

    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final EjectionDecider.Failing FIVE_IN_A_ROW =
            new EjectionDecider.Failing(Blame.FAILED, 5, 0, new NodeBreaker.Counts(0, 0), 0, false);

    private final AtomicLong nanos = new AtomicLong();
    private final Ejections ejections = new Ejections(() -> Instant.EPOCH.plusNanos(nanos.get()), nanos::get);

    private static RoutedCluster cluster(int size, int healthy, Ejection settings) {
        return TestClusters.cluster(TestClusters.settings(Balancing.DEFAULT, settings), size, healthy);
    }

    private boolean fail(RoutedCluster cluster, NodeId node, int times) {
        return blame(cluster, node, Blame.FAILED, times);
    }

    private boolean blame(RoutedCluster cluster, NodeId node, Blame blame, int times) {
        boolean ejected = false;
        for (int i = 0; i < times; i++) {
            ejected |= ejections.failed(cluster, node, blame);
        }
        return ejected;
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void ejectsAfterFailuresInARowForLongerEachTime() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(fail(cluster, N0, 4)).isFalse();
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(ejections.of(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(10));
        pass(Duration.ofSeconds(10));
        assertThat(ejections.of(cluster.id())).isNotSameAs(EjectedNodes.NONE).matches(ejected -> ejected.size() == 0);
        // The first failure after its return is enough, and it stays out for two base times.
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(ejections.of(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(30));
    }

    @Test
    void aSuccessResetsTheCount() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 4);
        ejections.succeeded(cluster.id(), N0);
        assertThat(fail(cluster, N0, 4)).isFalse();
    }

    /** Every other request fails, which no row shows. */
    private boolean failEveryOther(RoutedCluster cluster, NodeId node, int times) {
        boolean ejected = false;
        for (int i = 0; i < times; i++) {
            ejected |= ejections.failed(cluster, node, Blame.FAILED);
            ejections.succeeded(cluster.id(), node);
        }
        return ejected;
    }

    @Test
    void ejectsANodeThatFailsHalfOfItsRequests() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(failEveryOther(cluster, N0, 10)).isFalse();
        assertThat(failEveryOther(cluster, N0, 1)).isTrue();
    }

    /** 500 requests a second. */
    private void answerWell(RoutedCluster cluster, int times) {
        for (int i = 0; i < times; i++) {
            ejections.succeeded(cluster.id(), N0);
            pass(Duration.ofMillis(2));
        }
    }

    /** A single failure has a node watched closely for 10 s, so all that it answers well is counted in another way. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void ejectsABusyNodeWithinTwoSecondsWhenItFailsHalfForGood(int failuresBefore) {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        answerWell(cluster, 5000);
        fail(cluster, N0, failuresBefore);
        answerWell(cluster, 2500);
        boolean ejected = false;
        for (int i = 0; i < 500; i++) {
            ejected |= failEveryOther(cluster, N0, 1);
            pass(Duration.ofMillis(4));
        }
        assertThat(ejected).isTrue();
    }

    @Test
    void aBurstOfErrorsEjectsNoNodeThatHasAnsweredThousandsWell() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        answerWell(cluster, 10_000);
        assertThat(failEveryOther(cluster, N0, 100)).isFalse();
        // Half of what it has answered since is errors, and what came before no longer counts.
        pass(Duration.ofSeconds(10));
        assertThat(failEveryOther(cluster, N0, 11)).isTrue();
    }

    @Test
    void failuresOfLongAgoCountNoLonger() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        failEveryOther(cluster, N0, 10);
        pass(Duration.ofSeconds(11));
        assertThat(failEveryOther(cluster, N0, 10)).isFalse();
        assertThat(failEveryOther(cluster, N0, 1)).isTrue();
    }

    @Test
    void whatFailsOnAllNodesEjectsNone() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        for (int i = 0; i < 100; i++) {
            assertThat(failEveryOther(cluster, N0, 1)).isFalse();
            assertThat(failEveryOther(cluster, N1, 1)).isFalse();
        }
    }

    /** It shows on the one that gets most requests first. */
    @Test
    void whatBeginsToFailOnAllNodesDoesNotEjectTheBusiest() {
        RoutedCluster cluster = cluster(2, 2, Ejection.DEFAULT);
        for (int i = 0; i < 1000; i++) {
            ejections.succeeded(cluster.id(), i % 5 == 0 ? N1 : N0);
            pass(Duration.ofMillis(10));
        }
        for (int i = 0; i < 1000; i++) {
            assertThat(failEveryOther(cluster, i % 5 == 0 ? N1 : N0, 1)).isFalse();
            pass(Duration.ofMillis(20));
        }
    }

    /** Each is judged by its last 10 s, as it gets few requests. */
    @Test
    void twoThatBeginToFailTogetherDontProtectEachOther() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        List<NodeId> nodes = cluster.serving().stream().map(Target::id).toList();
        for (int i = 0; i < 200; i++) {
            nodes.forEach(node -> ejections.succeeded(cluster.id(), node));
            pass(Duration.ofMillis(50));
        }
        int ejected = 0;
        for (int i = 0; i < 200 && ejected == 0; i++) {
            ejected += blame(cluster, nodes.get(0), Blame.ERROR, 1) ? 1 : 0;
            ejected += blame(cluster, nodes.get(1), Blame.ERROR, 1) ? 1 : 0;
            nodes.subList(2, 4).forEach(node -> ejections.succeeded(cluster.id(), node));
            pass(Duration.ofMillis(50));
        }
        assertThat(ejected).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = {"LATE", "ERROR"})
    void lateAnswersAndErrorsCountInTheShareAndNotInARow(Blame blame) {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(blame(cluster, N0, blame, 19)).isFalse();
        assertThat(blame(cluster, N0, blame, 1)).isTrue();
    }

    @Test
    void ejectsANodeThatRefusesTwoConnectionsInARow() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        assertThat(blame(cluster, N0, Blame.REFUSED, 1)).isFalse();
        ejections.succeeded(cluster.id(), N0);
        assertThat(blame(cluster, N0, Blame.REFUSED, 1)).isFalse();
        assertThat(blame(cluster, N0, Blame.FAILED, 1)).isFalse();
        assertThat(blame(cluster, N0, Blame.REFUSED, 1)).isFalse();
        assertThat(blame(cluster, N0, Blame.REFUSED, 1)).isTrue();
    }

    /** One error may be the request's fault, so it takes as many as show a share. */
    @Test
    void errorsOnTrialEjectAgainWhenThereAreThree() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(10));
        assertThat(ejections.of(cluster.id()).isOnTrial(N0)).isTrue();
        assertThat(blame(cluster, N0, Blame.ERROR, 2)).isFalse();
        assertThat(blame(cluster, N0, Blame.ERROR, 1)).isTrue();
    }

    @Test
    void aNodeIsOnTrialUntilItHasAnsweredThreeTimes() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(10));
        for (int i = 0; i < 3; i++) {
            assertThat(ejections.of(cluster.id()).isOnTrial(N0)).isTrue();
            ejections.succeeded(cluster.id(), N0);
        }
        assertThat(ejections.of(cluster.id()).anyOnTrial()).isFalse();
        assertThat(fail(cluster, N0, 4)).isFalse();
    }

    /** As to a request from before, or in panic. */
    @Test
    void whoAnswersDuringALongEjectionCanStillEndItsTrial() {
        RoutedCluster cluster = cluster(4, 4, new Ejection(5, Duration.ofSeconds(20), Duration.ofMinutes(5), 50));
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(15));
        ejections.succeeded(cluster.id(), N0);
        pass(Duration.ofSeconds(5));
        assertThat(ejections.of(cluster.id()).isOnTrial(N0)).isTrue();
        for (int i = 0; i < 3; i++) {
            ejections.succeeded(cluster.id(), N0);
        }
        assertThat(ejections.of(cluster.id()).anyOnTrial()).isFalse();
    }

    @Test
    void aTrialWithoutRequestsEndsToo() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(10));
        assertThat(ejections.of(cluster.id()).isOnTrial(N0)).isTrue();
        pass(Duration.ofSeconds(10));
        assertThat(ejections.of(cluster.id()).anyOnTrial()).isFalse();
    }

    @Test
    void aFailureOnTrialEjectsAgain() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(10));
        assertThat(ejections.of(cluster.id()).isOnTrial(N0)).isTrue();
        ejections.succeeded(cluster.id(), N0);
        assertThat(fail(cluster, N0, 1)).isTrue();
    }

    @Test
    void forgetsEarlierEjectionsAsTimePasses() {
        RoutedCluster cluster = cluster(4, 4, Ejection.DEFAULT);
        fail(cluster, N0, 5);
        pass(Duration.ofSeconds(20));
        assertThat(fail(cluster, N0, 1)).isTrue();
        assertThat(ejections.of(cluster.id()).until(N0)).contains(Instant.EPOCH.plusSeconds(30));
    }

    @Test
    void neverEjectsTheLastNodeThatCanTakeRequests() {
        Ejection all = new Ejection(1, Duration.ofSeconds(10), Duration.ofMinutes(5), 100);
        assertThat(fail(cluster(1, 1, all), N0, 10)).isFalse();
        assertThat(fail(cluster(3, 1, all), N0, 10)).isFalse();
    }

    @Test
    void isSwitchedOffByZeroFailures() {
        Ejection off = new Ejection(0, Duration.ofSeconds(10), Duration.ofMinutes(5), 100);
        assertThat(fail(cluster(4, 4, off), N0, 100)).isFalse();
    }

    @Test
    void beginsAnewWithANodeThatServesAgain() {
        ClusterSettings settings = TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT);
        RoutingTable serving = table(settings, AdminState.ENABLED);
        RoutingTable away = RoutingTable.of(state(settings, AdminState.DRAINING), serving);
        RoutingTable back = RoutingTable.of(state(settings, AdminState.ENABLED), away);
        RoutedCluster cluster = Objects.requireNonNull(serving.clusterOf(N0));
        fail(cluster, N0, 5);
        assertThat(ejections.of(cluster.id()).contains(N0)).isTrue();

        ejections.tableChanged(serving, away);
        assertThat(ejections.of(cluster.id()).contains(N0)).isTrue();
        ejections.tableChanged(away, back);
        assertThat(ejections.of(cluster.id()).contains(N0)).isFalse();
        assertThat(fail(cluster, N0, 4)).isFalse();
        assertThat(fail(cluster, N0, 1)).isTrue();
    }

    private static RoutingTable table(ClusterSettings settings, AdminState first) {
        return RoutingTable.of(state(settings, first), RoutingTable.EMPTY);
    }

    private static ClusterState state(ClusterSettings settings, AdminState first) {
        List<Node> nodes = IntStream.range(0, 4)
                .mapToObj(i -> TestClusters.node("n" + i, "a", 1, i == 0 ? first : AdminState.ENABLED))
                .toList();
        List<NodeHealth> health =
                nodes.stream().map(node -> TestClusters.health(node.id(), true)).toList();
        return new ClusterState(
                new Revision(1), List.of(), Map.of(new ClusterId("c"), TestClusters.members(settings, nodes, health)));
    }

    @Property(tries = 300)
    void staysWithinTheCapAndLeavesOneNode(
            @ForAll @IntRange(min = 1, max = 12) int size,
            @ForAll @IntRange(max = 12) int healthy,
            @ForAll @IntRange(max = 100) int cap) {
        RoutedCluster cluster = cluster(
                size, Math.min(size, healthy), new Ejection(1, Duration.ofSeconds(10), Duration.ofMinutes(5), cap));
        Ejections fresh = new Ejections(() -> Instant.EPOCH, () -> 0);
        cluster.serving().forEach(target -> fresh.failed(cluster, target.id(), Blame.FAILED));
        int ejected = fresh.of(cluster.id()).size();
        assertThat(ejected * 100).isLessThanOrEqualTo(cap * size);
        if (healthy > 0) {
            assertThat(cluster.serving().stream()
                            .filter(Target::healthy)
                            .filter(target -> !fresh.of(cluster.id()).contains(target.id())))
                    .isNotEmpty();
        }
    }

    @Property(tries = 300)
    void neverEjectsForLongerThanTheMaximum(@ForAll @IntRange(max = 1000) int earlier) {
        assertThat(EjectionDecider.decide(Ejection.DEFAULT, new EjectionDecider.Facts(FIVE_IN_A_ROW, earlier, 4, 0, 3)))
                .hasValueSatisfying(
                        time -> assertThat(time).isBetween(Duration.ofSeconds(10), Ejection.DEFAULT.maxEjectionTime()));
    }
}
