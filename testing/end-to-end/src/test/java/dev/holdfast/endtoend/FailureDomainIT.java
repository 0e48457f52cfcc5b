package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Loses each zone of a cluster under load. {@code db-3} is moved to the zone of {@code db-1}, which leaves two. */
@Tag("system")
@ExtendWith({DefaultQuickstart.class, DefaultQuickstart.DiscardAfterAll.class})
class FailureDomainIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final DatabaseControl database;

    FailureDomainIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.control = quickstart.control();
        this.database = quickstart.databaseControl();
    }

    @Test
    void survivesRollingRestartAndLossOfEitherZone() throws Exception {
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
        awaitReady();
        control.patch("/api/v1/nodes/db-3", "{\"zone\": \"a\"}");
        control.patch(
                DatabaseControl.CLUSTER,
                "{\"type\": \"POSTGRESQL\", \"failover\": {\"failureDomain\": \"ZONE\", \"onStandbyLoss\": \"DEGRADE\"}}");
        control.patch("/api/v1/nodes/db-2", "{\"priority\": 1}");
        awaitReady();

        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            String operation = control.post(DatabaseControl.CLUSTER + "/rolling-restart", "{}")
                    .path("id")
                    .asString();
            await().untilAsserted(() -> assertThat(control.get("/api/v1/operations/" + operation)
                            .path("state")
                            .asString())
                    .isEqualTo("SUCCEEDED"));
            awaitReady();
            assertThat(database.primary().at("/guaranteed/standbys"))
                    .extracting(JsonNode::asString)
                    .containsExactly("db-2");

            control.put("/api/v1/alert-rules/DURABILITY_WEAKENED", "{\"pendingPeriod\": \"1s\"}");
            quickstart.databaseNode("db-2").freeze();
            await().untilAsserted(() ->
                    assertThat(control.get("/api/v1/alerts").toString()).contains("may exist only in zone local/a"));
            traffic.awaitRows(100, TIMEOUT);
            quickstart.databaseNode("db-2").thaw();
            awaitReady();

            // The launcher would restart killed nodes.
            List<String> zone = List.of("db-1", "db-3");
            for (String node : zone) {
                quickstart.databaseNode(node).freeze();
            }
            await().until(() -> database.primaryNode().equals("db-2"));
            traffic.awaitRows(100, TIMEOUT);
            for (String node : zone) {
                quickstart.databaseNode(node).thaw();
            }
            database.awaitHealthy(TIMEOUT);
            result = traffic.finish();
        }
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
    }

    private void awaitReady() {
        await().untilAsserted(() -> assertThat(
                        control.get(DatabaseControl.CLUSTER + "/readiness").path("conditions"))
                .isEmpty());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500));
    }
}
