package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Compares the outages that Holdfast reports with those that clients measure. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AvailabilityIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ROLE_CHANGES = Integer.getInteger("holdfast.availability.rounds", 20);

    @AutoClose
    private RunningQuickstart quickstart;

    private ControlApi control;
    private DatabaseControl database;

    /** An outage as clients measured it, and the incidents that Holdfast recorded meanwhile. */
    private record Outage(Duration measured, List<JsonNode> incidents) {

        Duration reported() {
            return incidents.stream()
                    .map(incident -> durationOf(incident, "outage"))
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }
    }

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart = RunningQuickstart.startDefault(directory, RunningQuickstart.freePorts(), "--no-caches");
        control = quickstart.control();
        database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        assertThat(incidents("db")).as("incidents of a new cluster").isEmpty();
    }

    @Test
    void reportsTheWriteOutageOfFailoversAndSwitchovers() throws Throwable {
        List<Long> errors = new ArrayList<>();
        for (int round = 0; round < ROLE_CHANGES; round++) {
            String primary = database.primaryNode();
            int kind = round % 4;
            Outage outage = measureWrites(
                    List.of("switchover", "crash", "switchover", "postmaster").get(kind), () -> {
                        switch (kind) {
                            case 1 -> quickstart.databaseNode(primary).crash();
                            case 3 -> quickstart.databaseNode(primary).killPostmaster();
                            default -> database.switchover();
                        }
                        database.awaitPrimaryReplaced(primary, TIMEOUT);
                    });
            JsonNode report = database.latestReport();
            assertThat(outage.incidents())
                    .anyMatch(incident -> incident.path("id").equals(report.path("incident")));
            if (kind % 2 == 0) {
                assertThat(outage.incidents())
                        .allMatch(incident -> incident.path("cause").asString().startsWith("Switchover from"));
            }
            errors.add(
                    durationOf(report, "outage").minus(outage.measured()).abs().toMillis());
        }
        Collections.sort(errors);
        System.out.println("errors of the reported outage in ms: " + errors);
        assertThat(errors.get(errors.size() / 2)).as("median error in ms").isLessThanOrEqualTo(200);
    }

    @Test
    void recordsAnOutageWithoutAFailoverAndAlertsOnTheBurnRate() throws Throwable {
        control.patch(
                DatabaseControl.CLUSTER, "{\"availability\": {\"target\": 99.99}, \"labels\": {\"team\": \"shop\"}}");

        new HoldfastCommand(quickstart).run("pause --all --reason test");
        new HoldfastCommand(quickstart).run("resume --all");

        Outage outage = measureWrites("frozen standbys", () -> freeze(standbys(), Duration.ofSeconds(12)));

        assertThat(outage.incidents()).hasSize(1);
        assertThat(outage.reported())
                .isCloseTo(outage.measured(), outage.measured().dividedBy(10));
        assertThat(new HoldfastCommand(quickstart)
                        .run("postmortem "
                                + outage.incidents().getFirst().path("id").asString()))
                .contains(
                        "Commits waited for a synchronous standby: db-",
                        "| Failovers | None |",
                        "resumed automatic failover in all clusters",
                        "check failed");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(control.get("/api/v1/alerts?rule=ERROR_BUDGET_FAST_BURN")
                                .at("/items/0/clusterLabels/team")
                                .asString(""))
                        .isEqualTo("shop"));
        assertThat(new HoldfastCommand(quickstart).run("status db"))
                .containsPattern(
                        "Availability: \\d+\\.\\d{3}% in the first \\w+, objective 99.99%, error budget exhausted");
    }

    @Test
    void recordsAnOutageThatEndedWhileTheControlPlaneWasDown() throws Throwable {
        Outage outage = measureWrites("frozen control plane", () -> {
            List<DatabaseNode> standbys = standbys();
            int known = incidents("db").size();
            quickstart.freeze("control-plane");
            try {
                freeze(standbys, Duration.ofSeconds(4));
                TimeUnit.SECONDS.sleep(2);
            } finally {
                quickstart.thaw("control-plane");
            }
            await().atMost(Duration.ofSeconds(30)).until(() -> incidents("db").size() > known);
        });

        assertThat(outage.incidents()).hasSize(1);
        assertThat(outage.reported()).isCloseTo(Duration.ofSeconds(4), Duration.ofSeconds(1));
    }

    @Test
    void countsTheRequestsThatClientsSawFail() throws Exception {
        long badBefore =
                control.get("/api/v1/clusters/sample/availability").path("bad").asLong();
        LoadReport report;
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart.gateway(), 50)) {
            load.runFor(Duration.ofSeconds(5));
            List<String> nodes = List.of("node-1", "node-2", "node-3");
            for (String node : nodes) {
                quickstart.stopProcess(node);
            }
            load.runFor(Duration.ofSeconds(10));
            for (String node : nodes) {
                quickstart.startProcess(node);
            }
            for (String node : nodes) {
                await().atMost(TIMEOUT).until(() -> control.isInRotation(node));
            }
            report = load.runFor(Duration.ofSeconds(3)).stop();
        }

        List<OpenLoopLoad.Outcome> errors = report.errors();
        Duration measured = Duration.ofMillis(errors.size() * 1000L / 50);
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(control.get("/api/v1/clusters/sample/availability")
                                    .path("bad")
                                    .asLong()
                            - badBefore)
                    .isEqualTo(errors.size());
            assertThat(incidents("sample")).singleElement().matches(incident -> incident.has("endedAt"));
        });
        assertThat(incidents("sample").getFirst().path("cause").asString()).contains("connection refused");
        System.out.println("HTTP: measured " + measured.toMillis() + " ms, reported " + incidents("sample"));
        assertThat(new Outage(measured, incidents("sample")).reported()).isCloseTo(measured, measured.dividedBy(10));
    }

    private List<DatabaseNode> standbys() throws IOException, InterruptedException {
        String primary = database.primaryNode();
        return Stream.of("db-1", "db-2", "db-3")
                .filter(node -> !node.equals(primary))
                .map(quickstart::databaseNode)
                .toList();
    }

    private static void freeze(List<DatabaseNode> nodes, Duration duration) throws IOException, InterruptedException {
        for (DatabaseNode node : nodes) {
            node.freeze();
        }
        Thread.sleep(duration);
        for (DatabaseNode node : nodes) {
            node.thaw();
        }
    }

    private Outage measureWrites(String name, Executable fault) throws Throwable {
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
        Instant start;
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            TimeUnit.SECONDS.sleep(1);
            start = Instant.now().minusMillis(500);
            fault.execute();
            database.awaitHealthy(TIMEOUT);
            traffic.awaitRows(50, TIMEOUT);
            result = traffic.finish();
        }
        await().atMost(TIMEOUT).until(() -> incidents("db").stream().allMatch(incident -> incident.has("endedAt")));
        List<JsonNode> incidents = incidents("db").stream()
                .filter(incident ->
                        Instant.parse(incident.path("startedAt").asString()).isAfter(start))
                .toList();
        System.out.println(
                name + ": measured " + result.longestWriteOutage().toMillis() + " ms, reported " + incidents);
        return new Outage(result.longestWriteOutage(), incidents);
    }

    private List<JsonNode> incidents(String cluster) throws IOException, InterruptedException {
        return control.get("/api/v1/incidents?cluster=" + cluster)
                .path("items")
                .valueStream()
                .toList();
    }

    private static Duration durationOf(JsonNode resource, String field) {
        String text = resource.path(field).asString();
        return Duration.ofMillis(Long.parseLong(text.replaceAll("\\D", "")) * (text.endsWith("ms") ? 1 : 1000));
    }
}
