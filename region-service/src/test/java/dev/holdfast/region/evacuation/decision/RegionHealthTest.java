package dev.holdfast.region.evacuation.decision;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Uses a region of four nodes, observed from two other regions. Both failure thresholds (down nodes and error rate) are
 * 50%.
 */
class RegionHealthTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final ClusterId BLOG = new ClusterId("blog");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private static RegionHealth health(int down, TrafficRates traffic) {
        return health(traffic, inEu("shop", 4, down));
    }

    private static RegionHealth health(TrafficRates traffic, ClusterSnapshot... clusters) {
        return health(traffic, true, clusters);
    }

    private static RegionHealth health(TrafficRates traffic, boolean localObserverLive, ClusterSnapshot... clusters) {
        ClusterState state = new ClusterState(
                Revision.NONE,
                List.of(region("ap", "a"), region("eu", "a"), region("us", "a")),
                Stream.of(clusters)
                        .collect(Collectors.toMap(cluster -> cluster.cluster().id(), cluster -> cluster)));
        List<Observer> observers = Stream.of("ap", "eu", "us")
                .map(region -> new Observer(
                        new ObserverId("in-" + region),
                        region + "/a",
                        3,
                        false,
                        SOME_TIME,
                        localObserverLive || !region.equals("eu")))
                .toList();
        return RegionHealth.of(
                EU,
                new RegionHealth.Evidence(state, observers, List.of(), traffic),
                new RegionHealth.Thresholds(50, 50));
    }

    private static ClusterSnapshot inEu(String cluster, int count, int down) {
        List<Node> nodes = IntStream.range(0, count)
                .mapToObj(number ->
                        node(cluster + "-" + number, cluster, "eu", "a").withSynchronizedIn(Optional.of(0L)))
                .toList();
        List<NodeHealth> verdicts = IntStream.range(0, count)
                .mapToObj(number ->
                        verdict(nodes.get(number), number < down ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY))
                .toList();
        return ClusterSnapshot.of(cluster(cluster), nodes, verdicts, Optional.empty());
    }

    /** Returns the same request rate in two regions, with the given error percentages. */
    private static Map<RegionId, ResponseRate> rates(double perSecond, double here, double elsewhere) {
        return Map.of(
                EU,
                new ResponseRate(perSecond, perSecond * here / 100, Duration.ZERO),
                US,
                new ResponseRate(perSecond, perSecond * elsewhere / 100, Duration.ZERO));
    }

    /** Returns the health of a region in which {@code shop} has most requests, and fails them all. */
    private static RegionHealth healthWithFailingShop(Map<RegionId, ResponseRate> blog) {
        return health(
                new TrafficRates(
                        Map.of(SHOP, rates(1000, 100, 0), BLOG, blog), Map.of(), TrafficRates.Coverage.COMPLETE),
                inEu("shop", 4, 0),
                inEu("blog", 1, 0));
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

    @Test
    void largeClusterDoesNotFailRegionAlone() {
        assertThat(health(TrafficRates.NONE, inEu("shop", 20, 20), inEu("blog", 1, 0))
                        .canServe())
                .isTrue();
        assertThat(health(TrafficRates.NONE, inEu("shop", 20, 20), inEu("blog", 1, 1))
                        .isHealthy())
                .isFalse();
    }

    @Test
    void minorityOfClustersDoesNotFailRegion() {
        assertThat(health(
                                TrafficRates.NONE,
                                inEu("shop", 20, 20),
                                inEu("blog", 1, 1),
                                inEu("mail", 1, 0),
                                inEu("pay", 1, 0),
                                inEu("wiki", 1, 0))
                        .isHealthy())
                .isTrue();
    }

    @Test
    void smallClustersDoNotFailRegionWhoseNodesAreMostlyUp() {
        assertThat(health(TrafficRates.NONE, inEu("shop", 20, 0), inEu("blog", 1, 1), inEu("wiki", 1, 1))
                        .isHealthy())
                .isTrue();
    }

    @Test
    void busyClusterDoesNotFailRegionAlone() {
        assertThat(healthWithFailingShop(rates(10, 0, 0)).isHealthy()).isTrue();
        assertThat(healthWithFailingShop(rates(0.1, 100, 0)).isHealthy())
                .as("one error")
                .isTrue();
        assertThat(healthWithFailingShop(rates(10, 100, 100)).isHealthy())
                .as("errors everywhere")
                .isTrue();
        assertThat(healthWithFailingShop(rates(10, 100, 0)).isHealthy()).isFalse();
    }

    @Test
    void clustersWithoutTrafficDoNotHideErrorsOfAllOthers() {
        TrafficRates traffic = new TrafficRates(
                Map.of(SHOP, rates(10, 100, 0), BLOG, rates(10, 100, 0)), Map.of(), TrafficRates.Coverage.COMPLETE);

        assertThat(health(
                                traffic,
                                inEu("shop", 2, 0),
                                inEu("blog", 2, 0),
                                inEu("mail", 1, 0),
                                inEu("pay", 1, 0),
                                inEu("wiki", 1, 0))
                        .isHealthy())
                .isFalse();
    }

    @Test
    void errorsOfRegionalGatewayFailRegion() {
        TrafficRates traffic = new TrafficRates(
                Map.of(SHOP, rates(10, 0, 0), BLOG, rates(10, 0, 0)),
                Map.of(SHOP, rates(100, 90, 0), BLOG, rates(100, 90, 0)),
                TrafficRates.Coverage.COMPLETE);

        assertThat(health(traffic, inEu("shop", 2, 0), inEu("blog", 2, 0)).isHealthy())
                .isFalse();
    }

    @Test
    void clusterWithSuspendedChecksDoesNotHideLossOfRegion() {
        HealthCheck check = HoldfastJson.jsonMapper().readValue("{\"dependsOn\": [\"orders\"]}", HealthCheck.class);
        ClusterSnapshot shop = inEu("shop", 2, 0)
                .withCluster(new Cluster(
                        SHOP, HttpClusterSpec.DEFAULT.with().check(check).build(), Revision.NONE));

        assertThat(health(TrafficRates.NONE, false, shop, inEu("orders", 2, 2)).isHealthy())
                .isFalse();
        assertThat(health(TrafficRates.NONE, true, shop, inEu("orders", 2, 2)).isHealthy())
                .isTrue();
        assertThat(health(TrafficRates.NONE, false, inEu("shop", 2, 0), inEu("orders", 2, 2))
                        .isHealthy())
                .isTrue();
    }
}
