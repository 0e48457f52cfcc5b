package dev.holdfast.region.evacuation.decision;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Uses a region of four nodes, observed from two other regions. Both failure thresholds (down nodes and error rate) are
 * 50%.
 */
class RegionHealthTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private static RegionHealth health(int down, TrafficRates traffic) {
        List<Node> nodes = IntStream.range(0, 4)
                .mapToObj(number -> node("eu-" + number, "shop", "eu", "a").withSynchronizedIn(Optional.of(0L)))
                .toList();
        List<NodeHealth> verdicts = IntStream.range(0, 4)
                .mapToObj(number ->
                        verdict(nodes.get(number), number < down ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY))
                .toList();
        ClusterState state = new ClusterState(
                Revision.NONE,
                List.of(region("ap", "a"), region("eu", "a"), region("us", "a")),
                Map.of(SHOP, ClusterState.ClusterSnapshot.of(cluster("shop"), nodes, verdicts, Optional.empty())));
        List<Observer> observers = Stream.of("ap", "eu", "us")
                .map(region -> new Observer(new ObserverId("in-" + region), region + "/a", 3, false, SOME_TIME, true))
                .toList();
        return RegionHealth.of(
                EU,
                new RegionHealth.Evidence(state, observers, List.of(), traffic),
                new RegionHealth.Thresholds(50, 50));
    }

    private static NodeHealth verdict(Node node, HealthStatus status) {
        return new NodeHealth(
                node.id(), status, Optional.of(status), 0, SOME_TIME, "set by the test", Revision.NONE, false);
    }

    /** Returns traffic with the given errors out of 100 responses per second in each region. */
    private static TrafficRates errors(double here, double elsewhere) {
        return new TrafficRates(
                Map.of(
                        SHOP,
                        Map.of(
                                EU,
                                new ResponseRate(100, here, Duration.ZERO),
                                US,
                                new ResponseRate(100, elsewhere, Duration.ZERO))),
                Map.of(),
                TrafficRates.Coverage.COMPLETE);
    }

    @Test
    void regionFailsWhenHalfOfItsNodesAreDown() {
        assertThat(health(1, TrafficRates.NONE).isHealthy()).isTrue();
        assertThat(health(2, TrafficRates.NONE).failure())
                .hasValue(new RegionHealth.Failure("2 of its 4 nodes are down", Optional.of(SOME_TIME)));
    }

    @Test
    void regionFailsOnHighErrorRateUnlessOtherRegionsAlsoFail() {
        assertThat(health(0, errors(60, 1)).failure())
                .hasValueSatisfying(
                        failure -> assertThat(failure.reason()).contains("50% of its responses are errors"));
        assertThat(health(0, errors(60, 60)).isHealthy()).isTrue();
        assertThat(health(0, errors(40, 1)).isHealthy()).isTrue();
    }
}
