package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs DR plans, drills and the import of a control-plane snapshot on separate services and a real database. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DisasterRecoveryIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String CONTROLLER = "failover-service";
    private static final String CONTROL = "/api/v1/routing-controls/spare";

    private RunningQuickstart quickstart;
    private ControlApi control;
    private DatabaseControl database;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart = RunningQuickstart.start(directory.resolve("data"), RunningQuickstart.freePorts());
        quickstart.stopProcess("ledger");
        control = quickstart.control();
        database = quickstart.databaseControl();
        control.put("/api/v1/regions/spare", "{\"zones\": [\"a\"]}");
    }

    @BeforeEach
    void awaitHealthy() {
        database.awaitHealthy(TIMEOUT);
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    @Test
    @Order(1)
    void drillsMeasureObjectivesAndUndoRoutingChanges() throws Exception {
        control.put("/api/v1/dr-plans/drilled", """
                {"objectives": {"rto": "10m", "rpo": "1h"},
                 "steps": [
                   {"id": "promote", "switchover": {"cluster": "db"}},
                   {"id": "route", "routingControl": {"control": "spare", "state": "OFF"}},
                   {"id": "restore", "restore": {"cluster": "db", "confirm": "db"}}],
                 "drills": {"hold": "2s"}}""");
        eventually("the plan is ready")
                .until(
                        () -> control.get("/api/v1/dr-plans/drilled/readiness"),
                        readiness -> readiness.path("status").asString().matches("READY|AT_RISK"));
        long start = control.latestRevision();
        String primary = database.primaryNode();

        assertThat(drill("DRY_RUN").at("/rto/verdict").asString()).isEqualTo("INCONCLUSIVE");
        assertThat(drill("SCRATCH").at("/rto/measured").asString("")).isNotEmpty();
        assertThat(control.eventsAfter(start, "FAILOVER_STARTED|ROUTING_CONTROL_CHANGED"))
                .isEmpty();

        JsonNode live = drill("LIVE");

        assertThat(live.at("/rto/verdict").asString()).isEqualTo("MET");
        assertThat(live.at("/rpo/verdict").asString()).isEqualTo("MET");
        assertThat(database.primaryNode()).isNotEqualTo(primary);
        assertThat(control.eventsAfter(start, "ROUTING_CONTROL_CHANGED")).hasSize(2);
        assertThat(control.get(CONTROL).path("state").asString()).isEqualTo("ON");
        assertThat(control.eventsAfter(start, "RESTORE_CUTOVER_STARTED")).isEmpty();
    }

    /** The switchover names no target, so a second one would move the primary again. */
    @Test
    @Order(2)
    void planResumesAfterItsControllerIsKilledAtEachStep() throws Exception {
        List<String> keys = new CopyOnWriteArrayList<>();
        HttpServer receiver = startReceiver(keys);
        try {
            control.put("/api/v1/dr-plans/killed", """
                    {"objectives": {"rto": "10m", "rpo": "0s"},
                     "steps": [
                       {"id": "promote", "switchover": {"cluster": "db"}},
                       {"id": "approve", "approval": {"message": "Continue?"}},
                       {"id": "notify", "timeout": "5m", "http": {"url": "http://127.0.0.1:%d/"}},
                       {"id": "route", "timeout": "5m", "routingControl": {"control": "spare", "state": "OFF"}}]}""".formatted(
                            receiver.getAddress().getPort()));
            long start = control.latestRevision();
            JsonNode execution;
            try (StoreBreakpoint promoted =
                    StoreBreakpoint.beforePhase("REPOINTING", quickstart.connectToStore("holdfast"))) {
                execution = control.post("/api/v1/dr-plans/killed/executions", "{}");
                killControllerAt(promoted);
            }
            String id = execution.path("id").asString();
            String operation = "/api/v1/operations/" + id;

            eventually("the approval is pending")
                    .until(() -> control.get(operation).path("state").asString().equals("WAITING_FOR_OPERATOR"));
            quickstart.kill(CONTROLLER);
            eventually("the approval is accepted")
                    .untilAsserted(() -> control.post(operation + "/confirm", "{\"step\": \"approve\"}"));

            try (StoreBreakpoint routed =
                    StoreBreakpoint.beforeEvent("ROUTING_CONTROL_CHANGED", quickstart.connectToStore("holdfast"))) {
                eventually("the call has arrived").until(() -> !keys.isEmpty());
                quickstart.kill(CONTROLLER);
                killControllerAt(routed);
            }
            eventually("region-service has applied the request of the killed controller")
                    .until(() -> control.get(CONTROL).path("state").asString().equals("OFF"));
            // If the request were applied again, it would undo this change.
            control.put(CONTROL, "{\"state\": \"ON\"}");

            control.awaitSuccess(execution, TIMEOUT);
            assertThat(control.eventsAfter(start, "FAILOVER_STARTED")).hasSize(1);
            assertThat(control.eventsAfter(start, "OPERATION_WAITING_FOR_OPERATOR"))
                    .hasSize(1);
            assertThat(keys).containsExactly(id + "/notify", id + "/notify");
            assertThat(control.eventsAfter(start, "ROUTING_CONTROL_CHANGED")).hasSize(2);
            assertThat(control.get(CONTROL).path("state").asString()).isEqualTo("ON");
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    @Order(3)
    void staleSnapshotPromotesNothing() throws Exception {
        byte[] snapshot = control.exportSnapshot();
        String exportedPrimary = database.primaryNode();
        database.switchover();
        database.awaitPrimaryReplaced(exportedPrimary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
        String primary = database.primaryNode();
        String timeline = "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)";
        String timelineBefore = query(quickstart.database().gateway(), timeline);
        replaceStore();

        JsonNode imported = control.importSnapshot(snapshot);

        assertThat(imported.path("blockedClusters").valueStream().map(JsonNode::asString))
                .containsExactly("db");
        eventually("the primary of the snapshot has a verdict")
                .until(() -> control.nodeStatus(exportedPrimary)
                        .path("health")
                        .asString()
                        .equals("HEALTHY"));
        await("no role changes")
                .during(Duration.ofSeconds(10))
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(runningPrimaries()).containsExactly(primary));
        assertThat(database.primary().path("phase").asString()).isEqualTo("BLOCKED");

        database.acknowledgeFailovers();
        database.awaitHealthy(TIMEOUT);

        assertThat(database.primaryNode()).isEqualTo(primary);
        eventually("the gateway routes to the primary")
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> query(quickstart.database().gateway(), timeline), timelineBefore::equals);
    }

    /** Follows docs/runbooks/store-lost.md with the script of the chart's CronJob. */
    @Test
    @Order(4)
    void restoresScheduledBackupWhileTheDatabaseServes(@TempDir Path directory) throws Exception {
        Path token = Files.writeString(directory.resolve("token"), quickstart.token());
        Shell shell = new Shell(control.commandEnvironment());
        String script = "deploy/images/holdfast-store-backup $HOLDFAST_SERVER " + token + " " + directory;
        Path expired = Files.createFile(directory.resolve("20200101T000000Z-1.json.gz"));
        Files.setLastModifiedTime(expired, FileTime.fromMillis(0));
        shell.run(script);
        assertThat(expired).doesNotExist();
        String exportedPrimary = database.primaryNode();
        database.switchover();
        database.awaitPrimaryReplaced(exportedPrimary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);

        try (WriteTraffic writers = new WriteTraffic(quickstart.database(), Duration.ofMillis(50));
                Connection session = new Installation(
                                quickstart.gateway(),
                                control,
                                quickstart.database().gateway(),
                                quickstart.database().password())
                        .connect()) {
            writers.start();
            replaceStore();
            await("the gateway keeps its listener")
                    .during(Duration.ofSeconds(8))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> query(quickstart.database().gateway(), "SELECT pg_is_in_recovery()"), "f"::equals);
            assertThat(shell.attempt(script).errors()).contains("behind the snapshot");

            assertThat(shell.run("RESTORE=latest " + script)).contains("blockedClusters");
            eventually("the primary is adopted").untilAsserted(database::acknowledgeFailovers);
            database.awaitHealthy(TIMEOUT);

            assertThat(session.isValid(10)).isTrue();
            assertThat(writers.finish().lost()).isEmpty();
        }
        assertThat(control.get("/api/v1/regions/spare").has("spec")).isTrue();
        assertThat(shell.run(script)).startsWith("Exported");
    }

    private JsonNode drill(String mode) throws Exception {
        JsonNode started = control.post("/api/v1/drills", "{\"plan\": \"drilled\", \"mode\": \"" + mode + "\"}");
        control.awaitSuccess(started, TIMEOUT);
        JsonNode report = control.get("/api/v1/drills/" + started.path("id").asString());
        System.out.println(report);
        return report;
    }

    /** Records the idempotency key of each request, and never responds to the first. */
    private static HttpServer startReceiver(List<String> keys) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            if (keys.size() > 1) {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            }
        });
        server.start();
        return server;
    }

    /** The quickstart starts the controller again. */
    private void killControllerAt(StoreBreakpoint breakpoint) throws Exception {
        eventually("the breakpoint is reached")
                .pollInterval(Duration.ofMillis(50))
                .until(breakpoint::isReached);
        quickstart.kill(CONTROLLER);
    }

    /** Restarts the control services on an empty database. */
    private void replaceStore() throws Exception {
        for (String service : ControlServices.NAMES) {
            quickstart.stopProcess(service);
        }
        try (Connection connection = quickstart.connectToStore("postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE holdfast WITH (FORCE)");
            statement.execute("CREATE DATABASE holdfast OWNER holdfast");
        }
        for (String service : ControlServices.NAMES) {
            quickstart.startProcess(service);
        }
        eventually("the services use the empty store").untilAsserted(control::exportSnapshot);
    }

    private List<String> runningPrimaries() throws SQLException {
        List<String> primaries = new ArrayList<>();
        for (var server : quickstart.database().servers().entrySet()) {
            if (query(server.getValue().address(), "SELECT pg_is_in_recovery()").equals("f")) {
                primaries.add(server.getKey());
            }
        }
        return primaries;
    }

    private String query(InetSocketAddress address, String sql) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + address.getPort() + "/postgres?loginTimeout=10&socketTimeout=20";
        try (Connection connection = DriverManager.getConnection(
                        url, "holdfast", quickstart.database().password());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    private static ConditionFactory eventually(String description) {
        return await(description)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class);
    }
}
