package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** The two failures that the default quickstart demonstrates, with real processes under load. */
@ExtendWith(DefaultQuickstart.class)
class QuickstartFailoverIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The default topology skips the gateway's warm-up, and an open-loop load does not wait for the JIT compiler. */
    private static final int WARM_UP_REQUESTS = 500;

    private final RunningQuickstart quickstart;

    QuickstartFailoverIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
    }

    @Test
    void runsAllServicesInOneProcessAndEachNodeInItsOwn() {
        assertThat(quickstart.processes())
                .containsOnlyKeys("postgres", "services", "node-1", "node-2", "db-1", "db-2", "db-3", "ledger");
    }

    @Test
    void killingAnHttpNodeFailsNoRequest() throws Exception {
        ControlApi control = quickstart.control();
        awaitBothNodesInRotation();
        for (int request = 0; request < WARM_UP_REQUESTS; request++) {
            Http.get(quickstart.gateway());
        }
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart)) {
            awaitResponses(load, "node-1");

            quickstart.kill("node-1");

            await("node-1 is unhealthy")
                    .atMost(TIMEOUT)
                    .until(() -> control.get("/api/v1/nodes/node-1")
                            .path("health")
                            .asString()
                            .equals("UNHEALTHY"));
            awaitResponses(load, "node-2");
            assertThat(load.stop().errors()).isEmpty();
        } finally {
            quickstart.startProcess("node-1");
        }
        awaitBothNodesInRotation();
    }

    @Test
    void killingThePrimaryLosesNoAcknowledgedRow() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        String formerPrimary = database.primaryNode();
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            awaitWrites(traffic);

            quickstart.databaseNode(formerPrimary).killPostmaster();

            database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
            awaitWrites(traffic);
            database.awaitHealthy(TIMEOUT);
            result = traffic.finish();
        }
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        JsonNode report = database.latestReport();
        assertThat(report.path("kind").asString()).isEqualTo("AUTOMATIC_FAILOVER");
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(formerPrimary);
    }

    private void awaitBothNodesInRotation() {
        ControlApi control = quickstart.control();
        await("both nodes are in rotation")
                .atMost(TIMEOUT)
                .until(() -> control.isInRotation("node-1") && control.isInRotation("node-2"));
    }

    private static void awaitResponses(OpenLoopLoad load, String node) {
        Instant from = Instant.now();
        await(node + " serves requests")
                .atMost(TIMEOUT)
                .until(() -> load.currentReport().countServedBy(node, from, Instant.MAX) >= 200);
    }

    private static void awaitWrites(WriteTraffic traffic) {
        int before = traffic.acknowledgedRows();
        await("writes are acknowledged").atMost(TIMEOUT).until(() -> traffic.acknowledgedRows() >= before + 200);
    }
}
