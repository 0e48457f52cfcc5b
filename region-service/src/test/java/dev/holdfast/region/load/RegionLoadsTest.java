package dev.holdfast.region.load;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each region can serve 300 requests per second. The load is 200 in eu and 100 in us. */
class RegionLoadsTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId AP = new RegionId("ap");
    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");

    private static RegionLoads loads(RegionPolicy policy, String... serving) {
        HttpClusterSpec settings = StoreFixtures.httpSpec(cluster("shop"))
                .with()
                .balancing(Balancing.DEFAULT.with(new RegionPreference(policy, List.of(EU, US, AP), Map.of())))
                .limits(new Limits(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(300)))
                .build();
        List<Node> nodes = Stream.of(serving)
                .map(region -> node(region, "shop", region, "a").withSynchronizedIn(Optional.of(0L)))
                .toList();
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                new Cluster(SHOP, settings, Revision.NONE),
                nodes,
                nodes.stream().map(node -> healthy(node.id().value())).toList(),
                Optional.empty());
        return RegionLoads.of(
                new ClusterState(Revision.NONE, List.of(), Map.of(SHOP, clusterSnapshot)),
                new TrafficRates(
                        Map.of(SHOP, Map.of(EU, rate(200), US, rate(100))), Map.of(), TrafficRates.Coverage.COMPLETE));
    }

    private static ResponseRate rate(double perSecond) {
        return new ResponseRate(perSecond, 0, Duration.ZERO);
    }

    @Test
    void priorityPolicyShiftsAllTrafficToNextRegion() {
        assertThat(loads(RegionPolicy.PRIORITY, "ap", "eu", "us").utilizationAfterShift(EU, 1))
                .containsEntry(SHOP, 100);
        assertThat(loads(RegionPolicy.PRIORITY, "ap", "eu", "us").utilizationAfterShift(EU, 0.5))
                .containsEntry(SHOP, 67);
        assertThat(loads(RegionPolicy.PRIORITY, "ap", "eu").utilizationAfterShift(EU, 1))
                .containsEntry(SHOP, 67);
    }

    @Test
    void omitsClusterWithoutTrafficToShift() {
        assertThat(loads(RegionPolicy.PRIORITY, "ap", "eu", "us").utilizationAfterShift(AP, 1))
                .isEmpty();
    }

    @Test
    void otherPoliciesSpreadTrafficOverAllOtherRegions() {
        assertThat(loads(RegionPolicy.WEIGHTED, "ap", "eu", "us").utilizationAfterShift(EU, 1))
                .containsEntry(SHOP, 50);
        assertThat(loads(RegionPolicy.LATENCY, "ap", "eu", "us").utilizationAfterShift(EU, 1))
                .containsEntry(SHOP, 50);
        assertThat(loads(RegionPolicy.LOCAL, "ap", "eu", "us").utilizationAfterShift(EU, 1))
                .containsEntry(SHOP, 50);
    }
}
