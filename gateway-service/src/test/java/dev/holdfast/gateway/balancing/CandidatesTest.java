package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.gateway.balancing.Candidates.Tier;
import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the distribution of requests over tiers. */
class CandidatesTest {

    /** The values are from the Envoy documentation of priority levels. */
    @ParameterizedTest
    @CsvSource({"100, 1.00", "72, 1.00", "71, 0.99", "50, 0.70", "25, 0.35"})
    void spillsOverToNextTier(int healthy, double share) {
        Candidates candidates = candidates(new int[] {healthy, 100}, new int[] {100, 100});
        assertThat(candidates.tiers().get(0).share()).isCloseTo(share, within(0.007));
        assertThat(candidates.tiers().get(1).share()).isCloseTo(1 - share, within(0.007));
    }

    @Test
    void skipsTierWithoutAvailableNodes() {
        assertThat(candidates(new int[] {0, 2, 2}, new int[] {4, 2, 2}).tiers())
                .extracting(Tier::number, Tier::share)
                .containsExactly(tuple(1, 1.0), tuple(2, 0.0));
    }

    @SeededTest(seeds = 500)
    void sharesSumToOneAndFillTiersInOrder(Generator random) {
        int first = random.between(0, 10);
        int second = random.between(0, 10);
        int third = random.between(0, 10);
        Candidates candidates = candidates(new int[] {first, second, third}, new int[] {10, 10, 10});
        if (candidates.panic()) {
            assertThat((first + second + third) * 1.4).isLessThan(10);
            assertThat(candidates.tiers())
                    .singleElement()
                    .satisfies(all -> assertThat(all.targets()).hasSize(30));
            return;
        }
        double sum = candidates.tiers().stream().mapToDouble(Tier::share).sum();
        assertThat(sum).isCloseTo(1, within(1e-9));
        for (Tier tier : candidates.tiers()) {
            boolean laterGetSome = candidates.tiers().stream()
                    .anyMatch(other -> other.number() > tier.number() && other.share() > 1e-9);
            double capacity = Math.min(1, 1.4 * tier.targets().size() / 10);
            assertThat(!laterGetSome || tier.share() >= capacity - 1e-9).isTrue();
        }
    }

    @Test
    void doesNotPanicWhenOnlyBackupTierIsDown() {
        Candidates candidates = candidates(new int[] {2, 0}, new int[] {2, 8});
        assertThat(candidates.panic()).isFalse();
        assertThat(candidates.tiers())
                .singleElement()
                .satisfies(tier -> assertThat(tier.share()).isEqualTo(1));
    }

    @Test
    void drainingNodesReduceTierCapacity() {
        List<Node> nodes = List.of(
                TestClusters.node("a", 0, Map.of(), AdminState.ENABLED),
                TestClusters.node("b", 0, Map.of(), AdminState.DRAINING),
                TestClusters.node("c", 1, Map.of(), AdminState.ENABLED));
        Candidates candidates = candidates(TestClusters.cluster(nodes, nodes.size()));
        assertThat(candidates.tiers().getFirst().share()).isCloseTo(0.7, within(1e-9));
    }

    /** Builds tiers with the given total and healthy node counts. */
    private static Candidates candidates(int[] healthy, int[] sizes) {
        List<Node> up = new ArrayList<>();
        List<Node> down = new ArrayList<>();
        for (int tier = 0; tier < sizes.length; tier++) {
            for (int i = 0; i < sizes[tier]; i++) {
                Node node = TestClusters.node("t" + tier + "-" + i, tier, Map.of(), AdminState.ENABLED);
                (i < healthy[tier] ? up : down).add(node);
            }
        }
        int ups = up.size();
        up.addAll(down);
        RoutedCluster cluster = TestClusters.cluster(up, ups);
        return candidates(cluster);
    }

    private static Candidates candidates(RoutedCluster cluster) {
        return Candidates.of(
                cluster, Candidates.availableTargets(cluster.serving(), EjectedNodes.NONE), EjectedNodes.NONE);
    }
}
