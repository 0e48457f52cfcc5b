package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The default quickstart with a third of a core for all of its processes. */
@Tag("system")
@ExtendWith(CpuLimitCondition.class)
class CpuShortageIT {

    private static final double CORES = 1.0 / 3;
    private static final int ROUTES = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The servers of the writers share the limit, and the quickstart's ledger writes as well. */
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(200);

    @TempDir(factory = InMemoryTempDirFactory.class, cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void startsAcceptsManyRoutesAndReplacesItsPrimaryTwice() throws Throwable {
        try (CpuLimit limit = CpuLimit.of(CORES);
                RunningQuickstart quickstart = RunningQuickstart.startIn(limit, directory)) {
            DatabaseControl database = quickstart.databaseControl();
            // The first rollout restarts the standbys, and a switchover needs one that runs.
            await("the parameters are rolled out")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> !quickstart
                            .control()
                            .eventsAfter(0, "PARAMETERS_ROLLED_OUT")
                            .isEmpty());
            database.awaitHealthy(TIMEOUT);

            declareRoutes(quickstart);
            String first = database.primaryNode();
            replacePrimaryUnderLoad(quickstart, database::switchover);
            String second = database.primaryNode();
            replacePrimaryUnderLoad(
                    quickstart, () -> quickstart.databaseNode(second).killPostmaster());

            assertThat(failovers(quickstart.control()))
                    .containsExactly(
                            "AUTOMATIC_FAILOVER of " + second + ": COMPLETED",
                            "SWITCHOVER of " + first + ": COMPLETED");
            assertThat(limit.throttledPeriods()).isPositive();
        }
    }

    private static void declareRoutes(RunningQuickstart quickstart) throws IOException, InterruptedException {
        String routes = IntStream.range(0, ROUTES)
                .mapToObj(number -> """
                        {"pathPrefix": "/shop-%1$d", "predicates": ["Method=GET,HEAD"],
                         "filters": ["RewritePath=^/shop-%1$d(.*), /$1", "AddResponseHeader=X-Shop, %1$d"]}""".formatted(number))
                .collect(Collectors.joining(","));
        JsonNode cluster = quickstart.control().put("/api/v1/clusters/shops", """
                {"routes": [%s], "check": {"path": "/"},
                 "nodes": [{"id": "shops-1", "region": "local", "zone": "a", "address": "127.0.0.1:%d"}]}""".formatted(
                        routes, quickstart.ports().node(1)));

        assertThat(cluster.at("/spec/routes")).hasSize(ROUTES);
        String last = Integer.toString(ROUTES - 1);
        HttpRequest request = HttpRequest.newBuilder(URI.create(quickstart.gateway() + "/shop-" + last))
                .timeout(TIMEOUT)
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            await("the gateway serves the last route")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        HttpResponse<Void> response = client.send(request, BodyHandlers.discarding());
                        assertThat(response.statusCode()).isEqualTo(200);
                        assertThat(response.headers().firstValue("X-Shop")).contains(last);
                    });
        }
    }

    /** Each replacement has its own writers, which would take the return of a former primary for a split brain. */
    private static void replacePrimaryUnderLoad(RunningQuickstart quickstart, Executable cause) throws Throwable {
        DatabaseControl database = quickstart.databaseControl();
        String formerPrimary = database.primaryNode();
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database(), WRITE_INTERVAL)) {
            traffic.start();
            traffic.awaitRows(100, TIMEOUT);
            cause.execute();
            database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
            traffic.awaitRows(100, TIMEOUT);
            database.awaitHealthy(TIMEOUT);
            result = traffic.finish();
        }
        System.out.println("replaced " + formerPrimary + ": " + result);

        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
    }

    /** Describes every failover and switchover, newest first. */
    private static List<String> failovers(ControlApi control) throws IOException, InterruptedException {
        return control.get("/api/v1/failovers?cluster=db")
                .path("items")
                .valueStream()
                .map(report -> "%s of %s: %s"
                        .formatted(
                                report.path("kind").asString(),
                                report.path("formerPrimary").asString(),
                                report.path("state").asString()))
                .toList();
    }
}
