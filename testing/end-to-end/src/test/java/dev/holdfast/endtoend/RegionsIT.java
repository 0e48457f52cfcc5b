package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.store.postgres.FolderInMemory;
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

/** Two regions behind a global gateway, with users and writers into a database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class RegionsIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** From the loss of a region on, until nobody notices it any more. */
    private static final Duration NOTICED = Duration.ofSeconds(2);

    // With three new gateways, the default load saturates two cores and queues requests for seconds before any fault.
    private static final int REQUESTS_PER_SECOND = 100;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);

    private RunningQuickstart quickstart;
    private ControlApi control;
    private DeploymentControl deployments;

    @BeforeAll
    void start(@TempDir(factory = FolderInMemory.class) Path folder) throws Exception {
        quickstart = RunningQuickstart.startTwoRegions(folder.resolve("data"));
        control = quickstart.control();
        deployments = new DeploymentControl(control);
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    /** Gateways answer slowly at first, because they compile as they go; here three of them do. */
    private void warmUp() throws Exception {
        for (int request = 0; request < 5_000; request++) {
            Http.get(quickstart.gateway());
        }
    }

    private void bringBack(String region) throws Exception {
        await(region + " is fit")
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> control.get("/api/v1/regions/" + region + "/health")
                                .path("down")
                                .asInt()
                        == 0);
        JsonNode away = deployments.awaitEvacuation(region, "AWAY");
        control.post("/api/v1/evacuations/" + away.path("id").asString() + "/return", "{}");
    }

    private Set<String> servingAfter(LoadReport report, Instant from) throws Exception {
        Map<String, String> regions = control.get("/api/v1/clusters/sample")
                .path("nodes")
                .valueStream()
                .collect(Collectors.toMap(
                        node -> node.path("id").asString(),
                        node -> node.path("region").asString()));
        return report.outcomes().stream()
                .filter(outcome -> outcome.dueAt().isAfter(from))
                .map(outcome -> regions.getOrDefault(outcome.servedBy(), outcome.servedBy()))
                .collect(Collectors.toSet());
    }

    @Test
    void usersAndWritersOutliveTheLossOfARegionAndNoticeNoEvacuation() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitWhole(LIMIT);
        assertThat(database.primaryNode()).isEqualTo("db-1");
        warmUp();
        LedgerTraffic.Result written;
        try (OpenLoopLoad users = OpenLoopLoad.start(quickstart.gateway(), REQUESTS_PER_SECOND);
                LedgerTraffic writers = new LedgerTraffic(quickstart.database(), WRITE_INTERVAL)) {
            writers.start();
            users.runFor(Duration.ofSeconds(3));
            Instant lost = Instant.now();
            quickstart.killRegion("east");
            database.awaitReplaced("db-1", LIMIT);
            deployments.awaitEvacuation("east", "AWAY");
            users.runFor(Duration.ofSeconds(3));
            written = writers.finish();
            LoadReport report = users.stop();
            System.out.println("a region is lost: " + report + "; " + written);
            assertThat(report.errorShare()).isLessThan(0.002);
            assertThat(report.errors()).noneMatch(error -> error.dueAt().isAfter(lost.plus(NOTICED)));
            assertThat(servingAfter(report, lost.plus(NOTICED))).containsExactly("west");
        }
        assertThat(written.lost()).isEmpty();
        assertThat(written.splitBrain()).isEmpty();

        quickstart.bringRegionBack("east");
        database.awaitWhole(LIMIT);
        try (OpenLoopLoad users = OpenLoopLoad.start(quickstart.gateway(), REQUESTS_PER_SECOND)) {
            bringBack("east");
            users.runFor(Duration.ofSeconds(3));
            // All at once, as a stage of that lasts a minute.
            control.put("/api/v1/routing-controls/east", "{\"state\": \"ON\"}");
            deployments.awaitEvacuation("east", "ENDED");
            control.post("/api/v1/regions/west/evacuations", "{\"plan\": {\"hold\": \"1s\"}}");
            deployments.awaitEvacuation("west", "AWAY");
            Instant moved = Instant.now();
            users.runFor(Duration.ofSeconds(2));
            LoadReport report = users.stop();
            System.out.println("a region is evacuated: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(servingAfter(report, moved)).containsExactly("east");
            assertThat(database.primaryNode()).isEqualTo("db-1");
        }
    }
}
