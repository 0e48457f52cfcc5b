package dev.holdfast.gateway.balancing.ejection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdfast.gateway.balancing.retry.HedgeDelayEstimator;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates services behind round robin, on a virtual clock. The seed of a run is its index. */
class StallDetectorTest {

    private static final long MILLIS = 1_000_000;
    private static final int SEEDS = 10;
    private static final NodeId SLOWER = new NodeId("slower");
    private static final NodeId PEER = new NodeId("peer");

    private static double fast(RandomGenerator random) {
        return 2 + 8 * random.nextDouble();
    }

    private static final class Service {

        private record Response(NodeId node, long sentAt, long at) {}

        private final RandomGenerator random;
        private final int rate;
        private final List<NodeId> nodes;
        private final StallDetector detector = new StallDetector(0);
        private final HedgeDelayEstimator estimator = new HedgeDelayEstimator();
        private final Queue<Response> responses = new PriorityQueue<>(Comparator.comparingLong(Response::at));
        private final Set<NodeId> hanging = new HashSet<>();
        private final List<NodeId> stalled = new ArrayList<>();
        private final Map<NodeId, Long> hangingSince = new HashMap<>();
        private double jitter = 1;
        private long longestWait;
        private long now;
        private long nextRequestAt;
        private int turn;

        Service(int size, int rate, int seed) {
            this.random = new SplittableRandom(seed);
            this.rate = rate;
            this.nodes = new ArrayList<>(
                    IntStream.range(0, size).mapToObj(i -> new NodeId("n" + i)).toList());
        }

        void run(int seconds, ToDoubleFunction<RandomGenerator> latencyMillis) {
            for (long end = now + seconds * 1000L * MILLIS; now < end; now += 5 * MILLIS) {
                while (!responses.isEmpty() && responses.peek().at() <= now) {
                    Response response = responses.remove();
                    detector.recordResponse(response.node(), response.sentAt(), now, true);
                    estimator.recordLatency(now - response.sentAt());
                }
                if (detector.tryBeginCheck(now)) {
                    List<NodeId> found = detector.check(
                                    now, estimator.meanNanos(), nodes::contains, _ -> true, EjectedNodes.NONE)
                            .stalled();
                    found.forEach(
                            node -> longestWait = Math.max(longestWait, now - hangingSince.getOrDefault(node, now)));
                    stalled.addAll(found);
                    nodes.removeAll(found);
                }
                for (;
                        nextRequestAt <= now;
                        nextRequestAt += (long) ((1 + jitter * (random.nextDouble() - 0.5)) * 1000 * MILLIS / rate)) {
                    NodeId trial = detector.takeTrial();
                    NodeId node = trial != null ? trial : nodes.get(turn++ % nodes.size());
                    detector.recordSent(node, 0, now);
                    if (hanging.contains(node)) {
                        hangingSince.putIfAbsent(node, now);
                    } else {
                        responses.add(
                                new Response(node, now, now + (long) (latencyMillis.applyAsDouble(random) * MILLIS)));
                    }
                }
            }
        }
    }

    static Stream<Arguments> clusters() {
        return Stream.of(2, 4, 8).flatMap(size -> Stream.of(2, 20, 300).map(rate -> Arguments.of(size, rate)));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void findsExactlyTheHangingNodes(int size, int rate) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Service service = new Service(size, rate, seed);
            service.run(10, StallDetectorTest::fast);
            service.hanging.addAll(service.nodes.subList(0, 1 + seed % (size - 1)));

            // Each node must get a request, and the first one to stall two more.
            service.run(2 + (size + 4) / rate, StallDetectorTest::fast);

            assertThat(service.stalled).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(service.hanging);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void findsSevenHangingNodesOfEightBeforeTheClientsOfAQuietServiceGiveUp(int working) {
        Service service = new Service(8, 2, 0);
        service.jitter = 0;
        service.run(10, StallDetectorTest::fast);
        service.hanging.addAll(service.nodes);
        service.hanging.remove(service.nodes.get(working));

        service.run(15, StallDetectorTest::fast);

        assertThat(service.stalled).containsExactlyInAnyOrderElementsOf(service.hanging);
        assertThat(service.longestWait).isLessThan(4000 * MILLIS);
    }

    @Test
    void findsNoNodeWhenAllResumeTogether() {
        StallDetector detector = new StallDetector(0);
        IntStream.of(0, 1000, 2000).forEach(at -> detector.recordSent(SLOWER, 0, at * MILLIS));
        detector.recordSent(PEER, 0, 3000 * MILLIS);
        detector.recordResponse(PEER, 3000 * MILLIS, 3010 * MILLIS, true);

        assertThat(detector.check(3011 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE))
                .isEqualTo(StallDetector.Findings.NONE);
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void findsNoNodeWhenAllBecomeSlow(int size, int rate) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Service service = new Service(size, rate, seed);
            service.run(10, StallDetectorTest::fast);
            service.run(60, random -> 1000 + 4000 * random.nextDouble());
            service.run(10, StallDetectorTest::fast);

            assertThat(service.stalled).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void waitsLongerForANodeAfterEachStall() {
        StallDetector detector = new StallDetector(0);
        EjectedNodes halfOpen = halfOpen(SLOWER);
        List<Boolean> stalled = new ArrayList<>();
        for (long start = 0; start < 300_000 * MILLIS; start += 60_000 * MILLIS) {
            detector.recordSent(SLOWER, 0, start);
            stalled.add(!detector.check(start + 600 * MILLIS, 0, _ -> true, _ -> true, halfOpen)
                    .stalled()
                    .isEmpty());
            detector.recordResponse(SLOWER, start, start + 600 * MILLIS, true);
            detector.recordResponse(PEER, start + 700 * MILLIS, start + 710 * MILLIS, true);
        }

        assertThat(stalled).containsExactly(true, false, false, false, false);
    }

    @Test
    void findsAHalfOpenNodeWithTheFewRequestsThatItGets() {
        StallDetector detector = new StallDetector(0);
        detector.recordSent(PEER, 0, 0);
        detector.recordResponse(PEER, 990 * MILLIS, 1000 * MILLIS, true);
        IntStream.range(0, 3).forEach(_ -> detector.recordSent(SLOWER, 0, 2000 * MILLIS));

        assertThat(detector.check(3000 * MILLIS, 0, _ -> true, _ -> true, halfOpen(SLOWER))
                        .stalled())
                .containsExactly(SLOWER);
    }

    @Test
    void countsAnOutageOfOnePinnedClientAndDoesNotLearnFromIt() {
        StallDetector detector = new StallDetector(0);
        for (long at = 0; at < 6000 * MILLIS; at += 2000 * MILLIS) {
            detector.recordSent(SLOWER, 42, at);
            detector.recordAbandoned(SLOWER, at);
        }
        assertThat(detector.check(6000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                        .failedRequests())
                .containsOnly(entry(SLOWER, 3));
        detector.recordResponse(SLOWER, 7000 * MILLIS, 7010 * MILLIS, true);
        assertThat(detector.check(8000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE))
                .isEqualTo(StallDetector.Findings.NONE);

        IntStream.of(8000, 8100, 8200).forEach(at -> detector.recordSent(SLOWER, 0, at * MILLIS));
        detector.recordResponse(PEER, 8300 * MILLIS, 8310 * MILLIS, true);

        assertThat(detector.check(9000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                        .stalled())
                .containsExactly(SLOWER);
    }

    /** Sends three requests to a node and then one that its peer serves, and returns the stalled nodes. */
    private static List<NodeId> hangFor3Requests(StallDetector detector, long startMillis) {
        IntStream.of(0, 100, 200).forEach(at -> detector.recordSent(SLOWER, 0, (startMillis + at) * MILLIS));
        detector.recordResponse(PEER, (startMillis + 300) * MILLIS, (startMillis + 310) * MILLIS, true);
        return detector.check((startMillis + 1000) * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                .stalled();
    }

    /** Lets a quick response overtake a request that was sent at 0. */
    private static StallDetector overtaken(Consumer<StallDetector> before) {
        StallDetector detector = new StallDetector(0);
        detector.recordSent(SLOWER, 0, 0);
        before.accept(detector);
        detector.recordSent(SLOWER, 0, 1000 * MILLIS);
        detector.recordResponse(SLOWER, 1000 * MILLIS, 1010 * MILLIS, true);
        return detector;
    }

    private static boolean needsLongerRun(StallDetector detector) {
        assertThat(detector.check(2000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE))
                .isEqualTo(StallDetector.Findings.NONE);
        return hangFor3Requests(detector, 3000).isEmpty();
    }

    @Test
    void learnsFromASlowRequestOfAWorkingNode() {
        assertThat(needsLongerRun(overtaken(_ -> {}))).isTrue();
    }

    @Test
    void learnsNothingFromAPause() {
        StallDetector detector = overtaken(_ -> {});
        detector.recordResponse(SLOWER, 0, 1011 * MILLIS, true);

        assertThat(needsLongerRun(detector)).isFalse();
    }

    @Test
    void learnsNothingFromARequestThatLeftAFrozenNode() {
        assertThat(needsLongerRun(overtaken(detector -> detector.recordAtFault(SLOWER, 0))))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void needsMoreRequestsAfterABurstOnAPeerUnlessTheGatewayCausedIt(boolean moved) {
        StallDetector detector = new StallDetector(0);
        IntStream.of(0, 100, 200).forEach(at -> detector.recordSent(SLOWER, 0, at * MILLIS));
        for (int i = 0; i < 8; i++) {
            detector.recordSent(PEER, 0, 300 * MILLIS);
            if (moved) {
                detector.recordMoved(PEER);
            }
        }
        detector.recordResponse(PEER, 300 * MILLIS, 310 * MILLIS, true);

        assertThat(detector.check(1000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                        .stalled())
                .isEqualTo(moved ? List.of(SLOWER) : List.of());
    }

    @Test
    void findsAnEjectedNodeWithTheLastRequestThatItGot() {
        StallDetector detector = new StallDetector(0);
        detector.recordSent(SLOWER, 0, 0);
        detector.recordResponse(PEER, 100 * MILLIS, 110 * MILLIS, true);
        EjectedNodes ejected = EjectedNodes.NONE.with(SLOWER, new EjectedNodes.Expiry(10_000 * MILLIS, Instant.EPOCH));

        assertThat(detector.check(1000 * MILLIS, 0, _ -> true, _ -> true, ejected)
                        .stalled())
                .containsExactly(SLOWER);
    }

    /** Otherwise the ejections of a cluster in which most nodes hang would end again and again. */
    @Test
    void triesTheNodeThatServedLastBeforeItFindsAllSilent() {
        StallDetector detector = new StallDetector(0);
        detector.recordSent(PEER, 0, 0);
        detector.recordResponse(PEER, 0, 10 * MILLIS, true);
        IntStream.of(100, 200, 300).forEach(at -> detector.recordSent(SLOWER, 0, at * MILLIS));

        assertThat(detector.check(1000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                        .allSilent())
                .isFalse();
        assertThat(detector.takeTrial()).isEqualTo(PEER);

        detector.recordSent(PEER, 0, 1000 * MILLIS);

        assertThat(detector.check(2000 * MILLIS, 0, _ -> true, _ -> true, EjectedNodes.NONE)
                        .allSilent())
                .isTrue();
    }

    private static EjectedNodes halfOpen(NodeId node) {
        return EjectedNodes.NONE
                .with(node, new EjectedNodes.Expiry(0, Instant.EPOCH))
                .withoutExpired(0, 1);
    }

    /** While the first slow requests of a service wait, three in a row on one node look like a stall. */
    @ParameterizedTest
    @MethodSource("clusters")
    void rarelyMistakesAMixOfSlowAndFastRequests(int size, int rate) {
        int mistakes = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (double share : List.of(0.02, 0.1, 0.5, 0.9)) {
                Service service = new Service(size, rate, seed);
                service.run(10, StallDetectorTest::fast);
                service.run(60, random -> random.nextDouble() < share ? 3000 : fast(random));
                mistakes += service.stalled.isEmpty() ? 0 : 1;
            }
        }

        assertThat(mistakes).as("of %d services", 4 * SEEDS).isLessThanOrEqualTo(SEEDS / 2);
    }
}
