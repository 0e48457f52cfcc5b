package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancingTest {

    @SeededTest(seeds = 200)
    void roundRobinMatchesWeightsInEveryRound(Generator random) {
        List<Integer> weights = random.listOf(1, 8, () -> random.between(1, 9));
        List<Target> targets = targets(weights);
        WeightedRoundRobin policy = new WeightedRoundRobin(targets, null);
        int round = weights.stream().mapToInt(Integer::intValue).sum();
        for (int i = 0; i < 3; i++) {
            Map<Target, Integer> picks = new HashMap<>();
            for (int pick = 0; pick < round; pick++) {
                picks.merge(policy.pick(0, target -> true), 1, Integer::sum);
            }
            assertThat(targets)
                    .allSatisfy(target -> assertThat(picks.get(target)).isEqualTo(target.weight()));
        }
    }

    @SeededTest(seeds = 200)
    void roundRobinSpreadsPicksEvenly(Generator random) {
        List<Integer> weights = random.listOf(2, 8, () -> random.between(1, 9));
        List<Target> targets = targets(weights);
        WeightedRoundRobin policy = new WeightedRoundRobin(targets, null);
        double sum = weights.stream().mapToInt(Integer::intValue).sum();
        Map<Target, Integer> picks = new HashMap<>();
        for (int pick = 1; pick <= 2 * sum; pick++) {
            picks.merge(policy.pick(0, target -> true), 1, Integer::sum);
            for (Target target : targets) {
                double share = pick * target.weight() / sum;
                assertThat(picks.getOrDefault(target, 0)).isLessThanOrEqualTo((int) Math.ceil(share) + targets.size());
            }
        }
    }

    @Test
    void roundRobinKeepsPositionWhenTargetIsRemoved() {
        List<Target> three = targets(List.of(1, 1, 1));
        WeightedRoundRobin before = new WeightedRoundRobin(three, null);
        Target first = before.pick(0, target -> true);
        WeightedRoundRobin after = new WeightedRoundRobin(three.subList(0, 2), before);
        assertThat(after.pick(0, target -> true)).isNotEqualTo(first);
    }

    @Test
    void consistentHashRemapsOnlyKeysOfRemovedNode() {
        List<Target> four = targets(List.of(1, 1, 1, 2));
        ConsistentHash before = new ConsistentHash(four, FakeNodeLoad.IDLE, Optional.empty());
        ConsistentHash after = new ConsistentHash(four.subList(1, 4), FakeNodeLoad.IDLE, Optional.empty());
        Map<Target, Integer> picks = new HashMap<>();
        for (long key = 0; key < 10_000; key++) {
            Target target = Objects.requireNonNull(before.pick(key, any -> true));
            picks.merge(target, 1, Integer::sum);
            if (!target.equals(four.getFirst())) {
                assertThat(after.pick(key, any -> true)).isEqualTo(target);
            }
        }
        assertThat(four.subList(0, 3))
                .allSatisfy(target -> assertThat(picks.get(target)).isBetween(1800, 2200));
        assertThat(picks.get(four.getLast())).isBetween(3800, 4200);
        assertThat(before.pick(7, any -> false)).isNull();
    }

    @SeededTest(seeds = 500)
    void consistentHashBoundsLoadOfHotKey(Generator random) {
        long key = random.anyLong();
        List<Integer> weights = random.listOf(1, 8, () -> random.between(1, 9));
        List<Target> targets = targets(weights);
        Map<NodeId, Integer> outstanding = new HashMap<>();
        ConsistentHash policy = new ConsistentHash(
                targets,
                target -> new FakeNodeLoad(() -> outstanding.getOrDefault(target.id(), 0), 0),
                Optional.of(125));
        double sum = weights.stream().mapToInt(Integer::intValue).sum();
        for (int request = 1; request <= 200; request++) {
            Target target = Objects.requireNonNull(policy.pick(key, any -> true));
            int load = outstanding.merge(target.id(), 1, Integer::sum);
            int share = (int) Math.ceil(1.25 * request * target.weight() / sum);
            assertThat(load).isLessThanOrEqualTo(Math.max(ConsistentHash.MIN_LOAD_BOUND, share));
        }
    }

    @SeededTest(seeds = 500)
    void panicsExactlyBelowTheThreshold(Generator random) {
        int size = random.between(0, 10);
        int healthy = random.between(0, 10);
        int threshold = random.between(0, 100);
        RoutedCluster cluster = TestClusters.cluster(
                TestClusters.settings(
                        new Balancing(BalancingPolicy.WEIGHTED_ROUND_ROBIN, Optional.empty(), threshold),
                        Ejection.DEFAULT),
                size,
                Math.min(size, healthy));
        Candidates candidates = Candidates.of(
                cluster, Candidates.availableTargets(cluster.serving(), EjectedNodes.NONE), EjectedNodes.NONE);
        int available = Math.min(size, healthy);
        assertThat(candidates.panic()).isEqualTo(available * 100 < threshold * size);
        List<Target> targets = candidates.tiers().stream()
                .flatMap(tier -> tier.targets().stream())
                .toList();
        assertThat(targets).hasSize(candidates.panic() ? size : available);
        if (!candidates.panic()) {
            assertThat(targets).allMatch(Target::healthy);
        }
    }

    static List<Target> targets(List<Integer> weights) {
        return IntStream.range(0, weights.size())
                .mapToObj(i -> new Target(
                        new NodeId("t" + i),
                        new RegionId("r"),
                        new ZoneId("z" + i % 2),
                        new Endpoint("127.0.0.1", 1 + i),
                        weights.get(i),
                        true,
                        0,
                        Map.of()))
                .toList();
    }
}
