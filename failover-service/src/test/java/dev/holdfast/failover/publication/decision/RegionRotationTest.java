package dev.holdfast.failover.publication.decision;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegionRotationTest {

    private static final RegionId EU = new RegionId("eu");
    private static final RegionId US = new RegionId("us");
    private static final Duration TTL = Duration.ofSeconds(5);

    private static final List<Node> NODES = List.of(
            node("eu-1", "gateways", "eu", "a"),
            node("eu-2", "gateways", "eu", "a"),
            node("us-1", "gateways", "us", "a"));

    private static Set<RegionId> includedRegions(Map<RegionId, Integer> shares, int second) {
        ClusterState.ClusterSnapshot clusterSnapshot =
                ClusterState.ClusterSnapshot.of(cluster("gateways"), NODES, List.of(), Optional.empty());
        return RegionRotation.of(clusterSnapshot, NODES, shares).includedRegions(Instant.ofEpochSecond(second), TTL);
    }

    private static double fractionIncluded(RegionId region, Map<RegionId, Integer> shares) {
        int periods = 10_000;
        return IntStream.range(0, periods)
                        .filter(period -> includedRegions(shares, 5 * period).contains(region))
                        .count()
                / (double) periods;
    }

    @Test
    void includesRegionInProportionToItsWeight() {
        assertThat(fractionIncluded(EU, Map.of())).isEqualTo(1);
        assertThat(fractionIncluded(US, Map.of())).isEqualTo(1);
        assertThat(fractionIncluded(EU, Map.of(EU, 50))).isCloseTo(0.5, within(0.02));
        assertThat(fractionIncluded(EU, Map.of(EU, 10))).isCloseTo(0.1, within(0.02));
        assertThat(fractionIncluded(US, Map.of(EU, 10))).isEqualTo(1);
    }

    @Test
    void selectionIsStableWithinTtl() {
        for (int period = 0; period < 100; period++) {
            assertThat(includedRegions(Map.of(), 5 * period + 4)).isEqualTo(includedRegions(Map.of(), 5 * period));
        }
    }
}
