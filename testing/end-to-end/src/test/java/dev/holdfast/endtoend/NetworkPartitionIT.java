package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Partitions observers from the network. Their processes keep running, and their packets are dropped silently. */
@Tag("system")
@ExtendWith({NetworkNamespaceCondition.class, SharedDistributedSuite.class})
class NetworkPartitionIT {

    private static final String TRANSITIONS = "NODE_BECAME_.*|NODE_HEALTH_.*";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final DistributedSuite suite;
    private final ControlApi control;

    NetworkPartitionIT(DistributedSuite suite) throws IOException {
        this.suite = suite;
        this.control = suite.control();
    }

    @BeforeEach
    void awaitHealthy() {
        awaitAll("HEALTHY", DistributedSuite.NODES);
        awaitVoting(List.of("health-1", "health-2", "health-3"));
    }

    @Test
    void partitioningOneOfThreeObserversChangesNoVerdict() throws Exception {
        long before = control.latestRevision();
        try (OpenLoopLoad load = suite.startLoad()) {
            suite.network(3).partition();
            load.runFor(Duration.ofSeconds(20));
            awaitVoting(List.of("health-1", "health-2"));
            assertThat(sampleEvents(before, TRANSITIONS)).isEmpty();
            suite.network(3).heal();
            awaitVoting(List.of("health-1", "health-2", "health-3"));
            load.runFor(Duration.ofSeconds(5));
            LoadReport report = load.stop();
            System.out.println("one observer partitioned and reconnected: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(sampleEvents(before, TRANSITIONS)).isEmpty();
        }
    }

    @Test
    void twoObserversDecideWhileThirdIsPartitioned() throws Exception {
        suite.network(1).partition();
        awaitVoting(List.of("health-2", "health-3"));
        suite.stopNode("node-2");
        awaitAll("UNHEALTHY", List.of("node-2"));
        suite.resumeNode("node-2");
        awaitAll("HEALTHY", List.of("node-2"));
        suite.network(1).heal();
    }

    @Test
    void partitioningTwoOfThreeObserversMakesVerdictsUnknownWithoutChangingRouting() throws Exception {
        long before = control.latestRevision();
        try (OpenLoopLoad load = suite.startLoad()) {
            suite.network(2).partition();
            suite.network(3).partition();
            awaitAll("UNKNOWN", DistributedSuite.NODES);
            load.runFor(Duration.ofSeconds(3));
            for (String node : DistributedSuite.NODES) {
                assertThat(control.isInRotation(node)).isTrue();
            }
            suite.network(2).heal();
            suite.network(3).heal();
            awaitAll("HEALTHY", DistributedSuite.NODES);
            LoadReport report = load.stop();
            System.out.println("two observers partitioned and reconnected: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.responsesByNode().keySet()).containsExactlyElementsOf(DistributedSuite.NODES);
            assertThat(sampleEvents(before, "NODE_BECAME_UNHEALTHY")).isEmpty();
        }
    }

    /** Ignores the stopped nodes that other test classes leave in the shared installation. */
    private List<JsonNode> sampleEvents(long after, String type) throws IOException, InterruptedException {
        return control.eventsAfter(after, type).stream()
                .filter(event ->
                        DistributedSuite.NODES.contains(event.required("node").asString()))
                .toList();
    }

    private void awaitAll(String status, List<String> nodes) {
        await(nodes + " are " + status)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    for (String node : nodes) {
                        if (!control.nodeStatus(node).path("health").asString().equals(status)) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    private void awaitVoting(List<String> observers) {
        await("the voting observers are " + observers)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> control.votingObservers().equals(observers));
    }
}
