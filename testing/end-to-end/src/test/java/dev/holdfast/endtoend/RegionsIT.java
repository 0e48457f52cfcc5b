package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests two regions behind a global gateway, under HTTP load and database writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class RegionsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Maximum time for which clients may notice the loss of a region. */
    private static final Duration MAX_DISRUPTION = Duration.ofSeconds(2);

    // With three new gateways, the default load saturates two cores and queues requests for seconds before any fault.
    private static final int REQUESTS_PER_SECOND = 100;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);

    private RunningQuickstart quickstart;
    private ControlApi control;
    private DeploymentControl deployments;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path directory) throws Exception {
        quickstart =
                RunningQuickstart.start(directory.resolve("data"), RunningQuickstart.freePorts(), "--regions", "2");
        control = quickstart.control();
        deployments = new DeploymentControl(control);
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    /** Warms up the three gateways, which respond slowly until the JIT compiler has run. */
    private void warmUp() throws Exception {
        for (int request = 0; request < 5_000; request++) {
            Http.get(quickstart.gateway());
        }
    }

    private void failBack(String region) throws Exception {
        await(region + " is healthy")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> control.get("/api/v1/regions/" + region + "/health")
                                .path("down")
                                .asInt()
                        == 0);
        JsonNode evacuation = deployments.awaitEvacuation(region, "EVACUATED");
        control.post("/api/v1/evacuations/" + evacuation.path("id").asString() + "/failback", "{}");
    }

    private Set<String> regionsServingAfter(LoadReport report, Instant from) throws Exception {
        Map<String, String> regions = control.get("/api/v1/clusters/sample")
                .requiredAt("/status/nodes")
                .valueStream()
                .collect(Collectors.toMap(
                        node -> node.path("id").asString(),
                        node -> node.requiredAt("/spec/region").asString()));
        return report.outcomes().stream()
                .filter(outcome -> outcome.scheduledAt().isAfter(from))
                .map(outcome -> regions.getOrDefault(outcome.servedBy(), outcome.servedBy()))
                .collect(Collectors.toSet());
    }

    @Test
    void trafficSurvivesRegionLossAndEvacuation() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        assertThat(database.primaryNode()).isEqualTo("db-1");
        warmUp();
        WriteTraffic.Result written;
        try (OpenLoopLoad users = OpenLoopLoad.start(quickstart.gateway(), REQUESTS_PER_SECOND);
                WriteTraffic writers = new WriteTraffic(quickstart.database(), WRITE_INTERVAL)) {
            writers.start();
            users.runFor(Duration.ofSeconds(3));
            Instant lost = Instant.now();
            quickstart.killRegion("east");
            database.awaitPrimaryReplaced("db-1", TIMEOUT);
            deployments.awaitEvacuation("east", "EVACUATED");
            users.runFor(Duration.ofSeconds(3));
            written = writers.finish();
            LoadReport report = users.stop();
            System.out.println("a region is lost: " + report + "; " + written);
            assertThat(report.errorRate()).isLessThan(0.002);
            assertThat(report.errors()).noneMatch(error -> error.scheduledAt().isAfter(lost.plus(MAX_DISRUPTION)));
            assertThat(regionsServingAfter(report, lost.plus(MAX_DISRUPTION))).containsExactly("west");
        }
        assertThat(written.lost()).isEmpty();
        assertThat(written.splitBrain()).isEmpty();

        quickstart.startRegion("east");
        database.awaitHealthy(TIMEOUT);
        try (OpenLoopLoad users = OpenLoopLoad.start(quickstart.gateway(), REQUESTS_PER_SECOND)) {
            failBack("east");
            users.runFor(Duration.ofSeconds(3));
            // Restore all traffic at once, because each failback stage lasts a minute.
            control.put("/api/v1/routing-controls/east", "{\"state\": \"ON\"}");
            deployments.awaitEvacuation("east", "ENDED");
            control.post("/api/v1/regions/west/evacuations", "{\"plan\": {\"hold\": \"1s\"}}");
            deployments.awaitEvacuation("west", "EVACUATED");
            Instant moved = Instant.now();
            users.runFor(Duration.ofSeconds(2));
            LoadReport report = users.stop();
            System.out.println("a region is evacuated: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(regionsServingAfter(report, moved)).containsExactly("east");
            assertThat(database.primaryNode()).isEqualTo("db-1");
        }
    }
}
