package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(SharedQuickstart.class)
@Tag("system")
class NodeFailureIT {

    /** From the sample cluster's declaration: fall 3 × interval 500 ms + timeout 300 ms. */
    private static final Duration VERDICT_BOUND = Duration.ofMillis(1800);

    private static final Duration TABLE_BOUND = Duration.ofMillis(500);

    /**
     * Other load on the machine can distort a measurement, so there are several. Each uses a different node, because a
     * node that fails repeatedly needs a longer recovery period.
     */
    private static final List<String> KILLED = List.of("node-1", "node-2", "node-3");

    private static final List<String> FROZEN = List.of("node-2", "node-4");

    /** Long enough that the node is out of rotation for most of it. Override with {@code -Dholdfast.freeze=60}. */
    private static final Duration FREEZE = Duration.ofSeconds(Integer.getInteger("holdfast.freeze", 15));

    /** Extra time that a busy machine may need before a frozen node serves no more requests. */
    private static final Duration SCHEDULING_MARGIN = Duration.ofSeconds(2);

    private static final Duration EJECTION_BOUND = Duration.ofSeconds(2);

    private final RunningQuickstart quickstart;
    private final ControlApi control;

    NodeFailureIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.control = quickstart.control();
    }

    @Test
    void killingOneOfFourNodesFailsNoRequest() throws Exception {
        List<Duration> verdicts = new ArrayList<>();
        List<Duration> tables = new ArrayList<>();
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(3))) {
            for (String node : KILLED) {
                long before = control.latestRevision();
                quickstart.kill(node);
                Instant killed = Instant.now();
                Instant outOfTable = awaitOutOfTable(node);
                load.runFor(Duration.ofSeconds(2));
                Instant verdict = verdictTimeAfter(before, node);
                verdicts.add(Duration.between(killed, verdict));
                tables.add(Duration.between(verdict, outOfTable));
                assertThat(load.currentReport().countServedBy(node, killed.plusMillis(50), Instant.MAX))
                        .isZero();
                quickstart.startProcess(node);
                awaitInRotation(node);
            }
            LoadReport report = load.stop();
            System.out.println("killed " + KILLED.size() + " times: verdict after " + formatMillis(verdicts)
                    + ", in the gateway's table " + formatMillis(tables) + " later; " + report);
            assertThat(report.errors()).isEmpty();
        }
        assertFastestWithin(verdicts, VERDICT_BOUND);
        assertFastestWithin(tables, TABLE_BOUND);
    }

    @Test
    void freezingOneOfFourNodesFailsAtMostOneRequestInAThousand() throws Exception {
        List<Duration> ejectionTimes = new ArrayList<>();
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(3))) {
            ejectionTimes.add(freezeFor(FREEZE, FROZEN.getFirst(), load));
            LoadReport first = load.currentReport();
            assertThat(first.errorRate()).isLessThanOrEqualTo(0.001);
            awaitInRotation(FROZEN.getFirst());
            ejectionTimes.add(freezeFor(Duration.ofSeconds(5), FROZEN.getLast(), load));
            LoadReport report = load.stop();
            System.out.println(
                    "frozen " + FROZEN.size() + " times: out of rotation after " + formatMillis(ejectionTimes)
                            + "; first " + FREEZE.toSeconds() + " s: " + first + "; total: " + report);
            assertThat(report.errorRate()).isLessThanOrEqualTo(0.001);
        }
        assertFastestWithin(ejectionTimes, EJECTION_BOUND);
    }

    /** Returns how long it took until the node was out of rotation. */
    private Duration freezeFor(Duration duration, String node, OpenLoopLoad load)
            throws IOException, InterruptedException {
        quickstart.freeze(node);
        Instant frozen = Instant.now();
        Instant out = awaitOutOfRotation(node);
        load.runFor(duration.minus(Duration.between(frozen, Instant.now())));
        Instant thawed = Instant.now();
        quickstart.thaw(node);
        load.runFor(Duration.ofSeconds(1));
        assertThat(load.currentReport()
                        .countServedBy(node, frozen.plus(EJECTION_BOUND).plus(SCHEDULING_MARGIN), thawed))
                .isZero();
        return Duration.between(frozen, out);
    }

    @Test
    void ejectsHealthyNodeAfterFive503Responses() throws Exception {
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(2))) {
            Http.post(quickstart.node("node-3") + "/faults?status=503");
            awaitOutOfRotation("node-3");
            load.runFor(Duration.ofSeconds(3));
            long responses503 = faultyResponses("node-3");
            String health = control.nodeStatus("node-3").path("health").asString();
            LoadReport report = load.stop();
            System.out.println("node returning 503: ejected after " + responses503 + " such responses; " + report);
            assertThat(responses503).isBetween(5L, 5 + maxInFlight());
            assertThat(health).isEqualTo("HEALTHY");
            assertThat(report.errors()).isEmpty();
        }
    }

    /** Returns how many requests can already be in flight when the fifth failure arrives. */
    private static long maxInFlight() {
        return 10;
    }

    /** Checks the fastest measurement, because the others include noise from the machine. All of them are printed. */
    private static void assertFastestWithin(List<Duration> measured, Duration bound) {
        assertThat(Collections.min(measured)).isLessThanOrEqualTo(bound);
    }

    private static String formatMillis(List<Duration> measured) {
        return measured.stream().sorted().map(Duration::toMillis).toList() + " ms";
    }

    private Instant awaitOutOfTable(String node) {
        await(node + " is removed from the routing table")
                .atMost(Duration.ofSeconds(20))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !control.gatewayNode(node).path("takesTraffic").asBoolean());
        return Instant.now();
    }

    private Instant awaitOutOfRotation(String node) {
        await(node + " is out of rotation")
                .atMost(Duration.ofSeconds(20))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !control.isInRotation(node));
        return Instant.now();
    }

    private void awaitInRotation(String node) {
        await(node + " is back in rotation").atMost(Duration.ofMinutes(1)).until(() -> control.isInRotation(node));
    }

    /** Returns when the verdict was committed, by the store's clock, which is this machine's clock. */
    private Instant verdictTimeAfter(long revision, String node) throws IOException, InterruptedException {
        List<JsonNode> verdicts = control.eventsAfter(revision, "NODE_BECAME_UNHEALTHY");
        assertThat(verdicts).hasSize(1);
        assertThat(verdicts.getFirst().path("node").asString()).isEqualTo(node);
        return Instant.parse(verdicts.getFirst().path("at").asString());
    }

    private long faultyResponses(String node) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(Http.get(quickstart.node(node) + "/faults").body())
                .path("faultyResponses")
                .asLong();
    }
}
