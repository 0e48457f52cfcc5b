package dev.holdfast.region.evacuation.plan;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.Rate;
import dev.holdfast.region.load.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A region of four nodes, watched from two others. It has failed when half of them are down, or half of its answers are errors. */
class RegionHealthTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private static RegionHealth health(int down, Traffic traffic) {
        List<Node> nodes = IntStream.range(0, 4)
                .mapToObj(number -> node("eu-" + number, "shop", "eu", "a").withSynchronisedIn(Optional.of(0L)))
                .toList();
        List<NodeHealth> verdicts = IntStream.range(0, 4)
                .mapToObj(number ->
                        verdict(nodes.get(number), number < down ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY))
                .toList();
        ClusterState state = new ClusterState(
                Revision.NONE,
                List.of(region("ap", "a"), region("eu", "a"), region("us", "a")),
                Map.of(SHOP, ClusterState.Members.of(cluster("shop"), nodes, verdicts, Optional.empty())));
        List<Observer> observers = Stream.of("ap", "eu", "us")
                .map(region -> new Observer(new ObserverId("in-" + region), region + "/a", 3, false, SOME_TIME, true))
                .toList();
        return RegionHealth.of(
                EU, new RegionHealth.Evidence(state, observers, List.of(), traffic), new RegionHealth.Limits(50, 50));
    }

    private static NodeHealth verdict(Node node, HealthStatus status) {
        return new NodeHealth(node.id(), status, Optional.of(status), 0, SOME_TIME, "as the test says", Revision.NONE);
    }

    /** Of a hundred answers a second in each region. */
    private static Traffic errors(double here, double elsewhere) {
        return new Traffic(
                Map.of(
                        SHOP,
                        Map.of(EU, new Rate(100, here, Duration.ZERO), US, new Rate(100, elsewhere, Duration.ZERO))),
                Map.of(),
                Traffic.Told.ALL);
    }

    @Test
    void aRegionHasFailedWhenHalfOfItsNodesAreDown() {
        assertThat(health(1, Traffic.NONE).isFit()).isTrue();
        assertThat(health(2, Traffic.NONE).failure())
                .hasValue(new RegionHealth.Failure("2 of its 4 nodes are down", Optional.of(SOME_TIME)));
    }

    @Test
    void aRegionHasFailedWhenMostOfItsAnswersAreErrorsUnlessOthersFailAsWell() {
        assertThat(health(0, errors(60, 1)).failure())
                .hasValueSatisfying(failure -> assertThat(failure.reason()).contains("50 % of its answers are errors"));
        assertThat(health(0, errors(60, 60)).isFit()).isTrue();
        assertThat(health(0, errors(40, 1)).isFit()).isTrue();
    }
}
