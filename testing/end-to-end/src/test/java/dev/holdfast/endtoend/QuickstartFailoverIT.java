package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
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
                .containsOnlyKeys(
                        "postgres",
                        "control-plane",
                        "gateway-service",
                        "node-1",
                        "node-2",
                        "node-3",
                        "db-1",
                        "db-2",
                        "db-3",
                        "ledger");
    }

    @Test
    void killingAnHttpNodeFailsNoRequestAndActivatesASpare() throws Exception {
        ControlApi control = quickstart.control();
        long before = control.latestRevision();
        declareClusterWithSpare();
        awaitBothNodesInRotation();
        awaitOnlyInRotation("reserve-1", "reserve-2");
        for (int request = 0; request < WARM_UP_REQUESTS; request++) {
            Http.get(quickstart.gateway());
        }
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart)) {
            awaitResponses(load, "node-1");

            quickstart.kill("node-1");

            await("node-1 is unhealthy")
                    .atMost(TIMEOUT)
                    .until(() -> control.nodeStatus("node-1")
                            .path("health")
                            .asString()
                            .equals("UNHEALTHY"));
            awaitResponses(load, "node-2");
            assertThat(load.stop().errors()).isEmpty();
            awaitOnlyInRotation("reserve-2", "reserve-1");
        } finally {
            quickstart.startProcess("node-1");
        }
        awaitBothNodesInRotation();
        awaitOnlyInRotation("reserve-1", "reserve-2");
        assertThat(control.eventsAfter(before, "SPARE_.*"))
                .extracting(event -> event.path("type").asString())
                .containsSubsequence("SPARE_ACTIVATED", "SPARE_RELEASED");

        // The spare takes the place of the last serving node, so this needs no force.
        control.awaitSuccess(control.post("/api/v1/nodes/reserve-1/drain"), TIMEOUT);
        control.deleteConfirmed("/api/v1/clusters/reserve");
    }

    /** Declares an N+1 cluster on the processes of the sample cluster, with node-2 as the spare. */
    private void declareClusterWithSpare() throws Exception {
        quickstart.control().put("/api/v1/clusters/reserve", """
                {"routes": [{"host": "reserve.example.com"}], "spares": {"stabilization": "0s"},
                 "check": {"path": "/health", "interval": "500ms", "timeout": "300ms"},
                 "nodes": [{"id": "reserve-1", "region": "local", "zone": "a", "address": "%s"},
                           {"id": "reserve-2", "region": "local", "zone": "b", "address": "%s", "spare": true}]}""".formatted(
                        URI.create(quickstart.node("node-1")).getAuthority(),
                        URI.create(quickstart.node("node-2")).getAuthority()));
    }

    private void awaitOnlyInRotation(String serving, String idle) {
        ControlApi control = quickstart.control();
        await(serving + " is in rotation instead of " + idle)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class) // The gateway may not know the cluster yet.
                .until(() -> control.isInRotation(serving) && !control.isInRotation(idle));
    }

    @Test
    void killingThePrimaryLosesNoAcknowledgedRow() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        String formerPrimary = database.primaryNode();
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            traffic.awaitRows(200, TIMEOUT);

            quickstart.databaseNode(formerPrimary).killPostmaster();

            database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
            traffic.awaitRows(200, TIMEOUT);
            database.awaitHealthy(TIMEOUT);
            result = traffic.finish();
        }
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        JsonNode report = database.latestReport();
        assertThat(report.path("kind").asString()).isEqualTo("AUTOMATIC_FAILOVER");
        assertThat(report.path("state").asString()).isEqualTo("COMPLETED");
        assertThat(report.path("formerPrimary").asString()).isEqualTo(formerPrimary);
        assertDeclaredRoleReadsTheLedger();
    }

    private void assertDeclaredRoleReadsTheLedger() throws Exception {
        ControlApi control = quickstart.control();
        control.patch(DatabaseControl.CLUSTER, """
                {"type": "POSTGRESQL", "roles": {"reports": {"password": "secret", "memberOf": ["app"]}}}""");
        await("the objects are applied")
                .atMost(TIMEOUT)
                .until(() -> control.get(DatabaseControl.CLUSTER)
                        .at("/status/conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asString().equals("OBJECTS_APPLIED")
                                && condition.path("status").asString().equals("TRUE")));

        String url =
                "jdbc:postgresql://127.0.0.1:" + quickstart.database().gateway().getPort() + "/app";
        try (Connection connection = DriverManager.getConnection(url, "reports", "secret");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT count(*) > 0 AND NOT (SELECT rolsuper FROM pg_roles WHERE rolname = 'app') FROM sample_ledger")) {
            assertThat(row.next() && row.getBoolean(1)).isTrue();
        }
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
}
