package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.quickstart.node.SampleNodes;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedQuickstart.class)
@Tag("system")
class ObserverLossIT {

    private static final String TRANSITIONS = "NODE_BECAME_.*|NODE_HEALTH_.*";

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(60);

    private final RunningQuickstart quickstart;
    private final ControlApi control;

    ObserverLossIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.control = quickstart.control();
    }

    @Test
    void losingOneOfThreeObserversChangesNoVerdict() throws Exception {
        awaitStatus("HEALTHY");
        long before = control.latestRevision();
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart)) {
            quickstart.freeze("health-service-3");
            load.runFor(Duration.ofSeconds(15));
            quickstart.thaw("health-service-3");
            load.runFor(Duration.ofSeconds(5));
            LoadReport report = load.stop();
            System.out.println("one observer frozen and thawed: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(control.eventsAfter(before, TRANSITIONS)).isEmpty();
        }
    }

    @Test
    void losingTwoOfThreeObserversMakesVerdictsUnknownWithoutChangingRouting() throws Exception {
        awaitStatus("HEALTHY");
        long before = control.latestRevision();
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart)) {
            quickstart.stopProcess("health-service-2");
            quickstart.stopProcess("health-service-3");
            awaitStatus("UNKNOWN");
            load.runFor(Duration.ofSeconds(3));
            for (String node : SampleNodes.names()) {
                assertThat(control.isInRotation(node)).isTrue();
            }
            quickstart.startProcess("health-service-2");
            quickstart.startProcess("health-service-3");
            awaitStatus("HEALTHY");
            LoadReport report = load.stop();
            System.out.println("two observers stopped: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.responsesByNode().keySet()).containsExactlyElementsOf(SampleNodes.names());
            assertThat(control.eventsAfter(before, "NODE_BECAME_UNHEALTHY")).isEmpty();
        }
    }

    private void awaitStatus(String status) {
        await("every node's health is " + status)
                .atMost(STATUS_TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    for (String node : SampleNodes.names()) {
                        if (!control.nodeStatus(node).path("health").asString().equals(status)) {
                            return false;
                        }
                    }
                    return true;
                });
    }
}
