package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.quickstart.port.PortCheck;
import dev.holdfast.quickstart.port.Ports;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A new default quickstart, and {@code ./quickstart demo}. */
@Tag("system")
class QuickstartDemoIT {

    /** Covers two reports of the services, and one write of the availability history. */
    private static final Duration OBSERVATION = Duration.ofSeconds(20);

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir(factory = InMemoryTempDirFactory.class)
    private Path directory;

    @Test
    void startsWithoutRiskOrIncidentAndWouldSurviveTheLossOfAnyZone() throws Exception {
        try (RunningQuickstart quickstart = start()) {
            ControlApi control = quickstart.control();
            // Awaitility's "during" would start over after a risk.
            long end = System.nanoTime() + OBSERVATION.toNanos();
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        assertNoRisks(control);
                        return System.nanoTime() - end > 0;
                    });

            assertThat(control.get("/api/v1/incidents").required("items")).isEmpty();
            assertThat(control.eventsAfter(0, "NODE_RESTART_REQUESTED")).isEmpty();
            assertThat(quickstart.closingMessage()).hasSizeLessThanOrEqualTo(15);
            assertThat(control.get("/api/v1/clusters/sample").at("/status/nodes"))
                    .extracting(node -> node.at("/spec/zone").asString())
                    .containsExactlyInAnyOrder("a", "b", "c");
            List<JsonNode> zones = control.get(DatabaseControl.CLUSTER + "/readiness")
                    .path("failureDomains")
                    .valueStream()
                    .filter(loss -> loss.hasNonNull("zone"))
                    .toList();
            assertThat(zones).hasSize(3).allSatisfy(loss -> {
                assertThat(loss.path("writes").asString()).isIn("CONTINUE", "RESUME");
                assertThat(loss.path("dataLoss").asString()).isEqualTo("NONE");
            });
        }
    }

    /** Three failovers reach the limit for flapping, which would be a risk. */
    @Test
    void demoCanBeRepeatedAndFailsIfRowsAreLost() throws Exception {
        try (RunningQuickstart quickstart = start()) {
            for (int run = 0; run < 2; run++) {
                assertLostNothing(demo(""));
            }

            FutureTask<Shell.Result> demo = new FutureTask<>(() -> demo(""));
            Thread.ofPlatform().start(demo);
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptionsInstanceOf(SQLException.class) // During the failover.
                    .until(() -> {
                        deleteLedgerRows(quickstart);
                        return demo.isDone();
                    });

            assertThat(demo.get().output()).containsPattern("FAILED. Failed requests: 0. Lost rows: [1-9]");
            assertThat(demo.get().status()).isEqualTo(1);
            assertNoRisks(quickstart.control());
        }
    }

    @Test
    void demoStartsAndStopsAQuickstartIfNoneIsRunning() throws Exception {
        Ports ports = RunningQuickstart.freePorts();

        assertLostNothing(demo("--no-caches --port-offset " + ports.offset()));

        assertThat(directory.resolve("control-url")).doesNotExist();
        assertThat(PortCheck.findBusy(ports)).isEmpty();
    }

    private RunningQuickstart start() throws Exception {
        return RunningQuickstart.startDefault(directory, RunningQuickstart.freePorts(), "--no-caches");
    }

    private Shell.Result demo(String options) throws Exception {
        Shell.Result result = new Shell(Map.of(), TIMEOUT)
                .attempt(
                        "./quickstart demo --no-build --data-dir " + Shell.quote(directory.toString()) + " " + options);
        System.out.println(result.errors() + result.output());
        return result;
    }

    private static void assertLostNothing(Shell.Result demo) {
        assertThat(demo.status()).as("%s", demo).isZero();
        assertThat(demo.output())
                .containsPattern("Requests: \\d{3,} sent, 0 failed")
                .containsPattern("They paused for \\d+ ms. Acknowledged rows lost: 0")
                .contains("Rows restored: 1000 of 1000", "there is no risk");
    }

    private static void assertNoRisks(ControlApi control) throws Exception {
        assertThat(control.get("/api/v1/diagnosis").required("items"))
                .allMatch(finding -> finding.path("severity").asString().equals("NOTE"), "is a note");
    }

    private static void deleteLedgerRows(RunningQuickstart quickstart) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + quickstart.ports().databaseReadWrite() + "/app";
        try (Connection connection = DriverManager.getConnection(url, "app", quickstart.secret("database-app"));
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM sample_ledger");
        }
    }
}
