package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.gateway.routing.Target;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Uses a simulation with a fake clock and known node latencies. */
class LeastRequestTest {

    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    @Test
    void avoidsBusyNodeAndRespectsWeights() {
        List<Target> targets = BalancingTest.targets(List.of(1, 1, 2));
        Random random = new Random(42);
        LeastRequest policy = new LeastRequest(
                targets,
                target -> new FakeNodeLoad(() -> target.equals(targets.getFirst()) ? 100 : 1, 0),
                () -> random,
                () -> 0);
        Map<Target, Integer> picks = new HashMap<>();
        for (int i = 0; i < 4000; i++) {
            picks.merge(policy.pick(0, target -> true), 1, Integer::sum);
        }
        assertThat(picks.getOrDefault(targets.get(0), 0)).isZero();
        assertThat(picks.get(targets.get(2))).isGreaterThan(picks.get(targets.get(1)));
        assertThat(policy.pick(0, target -> false)).isNull();
    }

    @Test
    void picksTargetWhenEligibilityChangesDuringSelection() {
        List<Target> targets = BalancingTest.targets(List.of(1, 1, 2));
        Random random = new Random(42);
        LeastRequest policy = new LeastRequest(targets, FakeNodeLoad.IDLE, () -> random, () -> 0);
        AtomicInteger calls = new AtomicInteger();
        assertThat(policy.pick(0, target -> calls.incrementAndGet() <= targets.size()))
                .isEqualTo(targets.getLast());
    }

    @SeededTest(seeds = 50)
    void nodeWithTenfoldLatencyGetsSmallShare(Generator random) {
        long seed = random.nextLong();
        int size = random.between(2, 8);
        int rate = random.between(10, 2000);
        Simulation simulation = new Simulation(seed, size, rate);
        simulation.latencies[0] = 100 * MILLI;
        simulation.send(5_000);
        // An even share would be 1 / size.
        assertThat(simulation.requestsTo(0)).isLessThan(5_000 / size / 5);
    }

    @SeededTest(seeds = 50)
    void slowNodeLosesTrafficAndRegainsItAfterRecovery(Generator random) {
        long seed = random.nextLong();
        int size = random.between(3, 8);
        Simulation simulation = new Simulation(seed, size, 500);
        simulation.send(2_000);
        int share = simulation.requestsTo(0);
        assertThat((double) share).isCloseTo(2_000.0 / size, within(600.0 / size));

        simulation.latencies[0] = 200 * MILLI;
        simulation.send(200); // Slightly longer than its first slow response takes.
        int before = simulation.requestsTo(0);
        simulation.send(2_000);
        assertThat(simulation.requestsTo(0) - before).isLessThan(2_000 / size / 10);

        simulation.latencies[0] = 10 * MILLI;
        simulation.send(30_000);
        before = simulation.requestsTo(0);
        simulation.send(2_000);
        assertThat((double) simulation.requestsTo(0) - before).isCloseTo(2_000.0 / size, within(600.0 / size));
    }

    @SeededTest(seeds = 50)
    void doesNotFloodNewNodeBeforeFirstResponse(Generator random) {
        long seed = random.nextLong();
        int size = random.between(3, 8);
        Simulation simulation = new Simulation(seed, size, 1000);
        simulation.seedLatencies(1);
        simulation.latencies[0] = 3_000 * MILLI; // The node has just started and is still JIT compiling.
        simulation.send(2_000);
        assertThat(simulation.nodes.getFirst().outstanding).isLessThanOrEqualTo(3);
    }

    @Test
    void singleSlowResponseDoesNotDivertAllTraffic() {
        Simulation simulation = new Simulation(7, 2, 2000);
        simulation.seedLatencies(0);
        simulation.nodes.getFirst().latency.record(60_000 * MILLI, 0);
        simulation.send(4_000);
        assertThat(simulation.requestsTo(0)).isGreaterThan(40);
    }

    @Test
    void distributesByWeightWhenLatenciesAreEqual() {
        Simulation simulation = new Simulation(3, 2, 50);
        simulation.weights(List.of(1, 3));
        simulation.seedLatencies(0);
        simulation.send(10_000);
        assertThat((double) simulation.requestsTo(0)).isCloseTo(2_500, within(300.0));
    }

    /** Simulates nodes with a default latency of 10 ms. */
    private static final class Simulation {

        private final Random random;
        private final long interval;
        private final long[] latencies;
        private final List<Node> nodes = new ArrayList<>();
        private final PriorityQueue<PendingResponse> responses =
                new PriorityQueue<>(Comparator.comparingLong(PendingResponse::at));
        private LeastRequest policy;
        private long now = 1;

        private record PendingResponse(long at, long latencyNanos, Node node) {}

        private static final class Node implements NodeLoad {

            private final PeakEwmaLatency latency = new PeakEwmaLatency();
            private int outstanding;
            private int picked;

            @Override
            public int outstanding() {
                return outstanding;
            }

            @Override
            public double latency(long now) {
                return latency.estimateAt(now);
            }

            @Override
            public boolean hasLastAttemptFailed() {
                return false;
            }

            @Override
            public boolean isSilent(long time) {
                return false;
            }

            @Override
            public double errorRate() {
                return 0;
            }
        }

        Simulation(long seed, int size, int requestsPerSecond) {
            random = new Random(seed);
            interval = TimeUnit.SECONDS.toNanos(1) / requestsPerSecond;
            latencies = new long[size];
            Arrays.fill(latencies, 10 * MILLI);
            for (int i = 0; i < size; i++) {
                nodes.add(new Node());
            }
            policy = policy(Collections.nCopies(size, 1));
        }

        void weights(List<Integer> weights) {
            policy = policy(weights);
        }

        private LeastRequest policy(List<Integer> weights) {
            List<Target> targets = BalancingTest.targets(weights);
            return new LeastRequest(targets, target -> nodes.get(targets.indexOf(target)), () -> random, () -> now);
        }

        /** Records one response for each node, starting at index {@code from}. */
        void seedLatencies(int from) {
            nodes.subList(from, nodes.size()).forEach(node -> node.latency.record(10 * MILLI, now));
        }

        void send(int requests) {
            for (int i = 0; i < requests; i++) {
                now += interval;
                while (!responses.isEmpty() && responses.peek().at() <= now) {
                    PendingResponse response = responses.remove();
                    response.node().outstanding--;
                    response.node().latency.record(response.latencyNanos(), response.at());
                }
                Target target = Objects.requireNonNull(policy.pick(0, any -> true));
                int index = Integer.parseInt(target.id().value().substring(1));
                Node node = nodes.get(index);
                node.outstanding++;
                node.picked++;
                // Add jitter.
                long latencyNanos = (long) (latencies[index] * (0.9 + 0.2 * random.nextDouble()));
                responses.add(new PendingResponse(now + latencyNanos, latencyNanos, node));
            }
        }

        int requestsTo(int node) {
            return nodes.get(node).picked;
        }
    }
}
