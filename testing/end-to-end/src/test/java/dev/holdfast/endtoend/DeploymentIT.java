package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Deploys releases of the sample node to two hosts under load. */
@ExtendWith(SharedQuickstart.class)
@Tag("system")
class DeploymentIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String CLUSTER = """
            {"routes": [{"pathPrefix": "/shop"}, {"pathPrefix": "/preview", "nodes": {"release": "newest"}}], "drainTimeout": "10s",
             "check": {"type": "HTTP", "path": "/health", "interval": "500ms", "timeout": "300ms"}}""";

    private static final String SHOP = "/api/v1/applications/shop";

    private static final String WITHOUT_TRAFFIC = """
            {"bakeTime": "0s", "strategy": {"analysis": {"requireTraffic": false}}}""";

    private static final String QUICK_ROLLING = """
            {"bakeTime": "1s", "strategy": {"minReadyTime": "1s"}}""";

    private final RunningQuickstart quickstart;
    private final ControlApi control;
    private final DeploymentControl deployments;

    @TempDir
    private Path directory;

    private HostAgents hosts;

    DeploymentIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.control = quickstart.control();
        this.deployments = new DeploymentControl(control);
    }

    @BeforeEach
    void declare() throws Exception {
        hosts = new HostAgents(quickstart, RunningQuickstart.home(), directory);
        for (String host : List.of("host-1", "host-2")) {
            control.put(
                    "/api/v1/hosts/" + host, """
                    {"region": "local", "zone": "a", "agent": "127.0.0.1:%d", "firstPort": %d}""".formatted(hosts.start(host), host.equals("host-1") ? 25_100 : 25_200));
        }
        control.put("/api/v1/clusters/shop", CLUSTER);
        control.put(SHOP, "{\"regions\": {\"local\": {\"nodes\": 2}}}");
    }

    @AfterEach
    void cleanUp() throws Exception {
        control.deleteConfirmed(SHOP);
        await("all instances have terminated").atMost(TIMEOUT).until(this::hasNoInstances);
        control.deleteConfirmed("/api/v1/clusters/shop");
        control.delete("/api/v1/hosts/host-1");
        control.delete("/api/v1/hosts/host-2");
        hosts.close();
    }

    private boolean hasNoInstances() throws IOException, InterruptedException {
        return control.get("/api/v1/hosts")
                .path("items")
                .valueStream()
                .allMatch(host -> host.requiredAt("/status/instances").asInt() == 0);
    }

    private String deploy(String release, String rollout) throws IOException, InterruptedException {
        return deployments.deploy("shop", release, rollout);
    }

    private static Set<String> releases(LoadReport report, Instant from) {
        return report.outcomes().stream()
                .filter(outcome -> !outcome.scheduledAt().isBefore(from))
                .map(outcome -> outcome.servedBy().replaceAll("^shop-(\\d+)-.*", "$1"))
                .collect(Collectors.toSet());
    }

    @Test
    void deploysReleasesWithoutErrorsAndRollsBackBadCanary() throws Exception {
        deployments.awaitState(deploy(hosts.release("1.0", 200), WITHOUT_TRAFFIC), "SUCCEEDED");
        try (OpenLoopLoad load =
                OpenLoopLoad.start(quickstart.gateway() + "/shop").runFor(Duration.ofSeconds(1))) {
            deployments.awaitState(deploy(hosts.release("1.1", 200), QUICK_ROLLING), "SUCCEEDED");
            Instant rolled = Instant.now();
            load.runFor(Duration.ofSeconds(1));
            assertThat(releases(load.currentReport(), rolled)).containsExactly("2");

            String green = deploy(hosts.release("1.2", 200), """
                    {"bakeTime": "1m", "strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "5s",
                                  "steps": [{"share": 0, "hold": "3s"}, {"share": 100, "hold": "0s"}]}}""");
            await("the preview route serves the new release")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> Http.get(quickstart.gateway() + "/preview")
                            .headers()
                            .firstValue("x-served-by")
                            .orElse("")
                            .startsWith("shop-3-"));
            assertThat(load.currentReport().outcomes())
                    .as("user traffic has not reached the new release")
                    .noneMatch(outcome -> outcome.servedBy().startsWith("shop-3-"));
            deployments.awaitPhase(green, "local", "BAKING");
            load.runFor(Duration.ofSeconds(1));
            deployments.sendAction(green, "abort");
            Instant aborted = Instant.now();
            deployments.awaitState(green, "ABORTED");
            Optional<Instant> lastGreen = load.currentReport().outcomes().stream()
                    .filter(outcome -> outcome.servedBy().startsWith("shop-3-"))
                    .map(OpenLoopLoad.Outcome::scheduledAt)
                    .max(Instant::compareTo);
            LoadReport good = load.stop();
            System.out.println("rolling and blue-green: rolled back after "
                    + Duration.between(aborted, lastGreen.orElseThrow()).toMillis() + " ms; " + good);
            assertThat(good.errors()).isEmpty();
        }

        try (OpenLoopLoad load =
                OpenLoopLoad.start(quickstart.gateway() + "/shop").runFor(Duration.ofSeconds(1))) {
            String bad = deploy(hosts.release("2.0", 500), """
                    {"strategy": {"type": "CANARY", "scaleDownDelay": "1s",
                                  "steps": [{"share": 10, "hold": "1m"}, {"share": 100}]}}""");
            JsonNode failed = deployments.awaitState(bad, "FAILED");
            LoadReport report = load.stop();
            System.out.println("a bad canary: " + failed.path("outcome").asString() + "; " + report);
            assertThat(failed.path("outcome").asString()).contains("responses were errors");
            // A tenth of the requests fail until the errors are detected.
            assertThat(report.errors()).hasSizeLessThan(OpenLoopLoad.RATE);
        }
    }

    @Test
    void commandLineDeploysUndoesAndReportsFailure() throws Exception {
        HoldfastCommand holdfast = new HoldfastCommand(quickstart);
        control.put(SHOP, """
        {"regions": {"local": {"nodes": 2}},
         "rollout": {"bakeTime": "0s", "strategy": {"analysis": {"requireTraffic": false, "warmUp": "0s"}}}}""");
        holdfast.run("deploy shop -f -", "{\"release\": " + hosts.release("1.0", 200) + "}", 0);
        assertThat(holdfast.run("deploy shop --version 1.1")).contains("(version 1.1) SUCCEEDED");
        assertThat(holdfast.run("rollout undo shop")).contains("(version 1.0) SUCCEEDED");

        try (OpenLoopLoad load =
                OpenLoopLoad.start(quickstart.gateway() + "/shop").runFor(Duration.ofSeconds(1))) {
            String bad = "{\"release\": " + hosts.release("2.0", 500) + "}";
            assertThat(holdfast.run("deploy shop -f - --strategy canary", bad, 7)
                            .err())
                    .contains("analysis FAILED");
            load.stop();
        }
        assertThat(holdfast.run("rollout undo shop")).contains("already rolled back");
        await("the failure raises an alert")
                .atMost(TIMEOUT)
                .until(() -> !control.get("/api/v1/alerts?rule=DEPLOYMENT_FAILED")
                        .path("items")
                        .isEmpty());
    }

    @Test
    void releaseThatFailsInPreviewReceivesNoUserTraffic() throws Exception {
        deployments.awaitState(deploy(hosts.release("1.0", 200), WITHOUT_TRAFFIC), "SUCCEEDED");
        try (OpenLoopLoad load =
                OpenLoopLoad.start(quickstart.gateway() + "/shop").runFor(Duration.ofSeconds(1))) {
            String bad = deploy(hosts.release("2.0", 500), """
                    {"strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "1s",
                                  "steps": [{"share": 0, "hold": "2m"}, {"share": 100}]}}""");
            await("errors on the preview route fail the deployment")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> {
                        Http.get(quickstart.gateway() + "/preview");
                        return deployments
                                .deployment(bad)
                                .path("state")
                                .asString()
                                .equals("FAILED");
                    });
            LoadReport report = load.stop();
            System.out.println("release that fails in preview: " + report);
            assertThat(report.errors()).isEmpty();
        }
    }

    private ObjectNode release(String version) throws IOException {
        return (ObjectNode) JsonMapper.shared().readTree(hosts.release(version, 200));
    }

    private void assertFails(ObjectNode release, String rollout, String reason) throws Exception {
        JsonNode failed = deployments.awaitState(deploy(release.toString(), rollout), "FAILED");

        assertThat(failed.path("outcome").asString()).contains(reason);
        assertThat(failed.at("/regions/local/analysis/result").asString()).isEqualTo("FAILED");
        assertThat(failed.at("/regions/local/share").asInt()).isZero();
    }

    @Test
    void rollsBackSlowReleaseAndReleaseThatExits() throws Exception {
        deployments.awaitState(deploy(hosts.release("1.0", 200), WITHOUT_TRAFFIC), "SUCCEEDED");
        try (OpenLoopLoad _ =
                OpenLoopLoad.start(quickstart.gateway() + "/shop", 50).runFor(Duration.ofSeconds(3))) {
            ObjectNode slow = release("slow");
            slow.withObjectProperty("environment").put("DELAY_MILLIS", "2000");
            assertFails(slow, "{\"strategy\": {\"analysis\": {\"warmUp\": \"2s\"}}}", "latency was");

            ObjectNode exiting = release("exiting");
            exiting.withArrayProperty("command").insert(0, "20").insert(0, "timeout");
            assertFails(exiting, "{\"strategy\": {\"minReadyTime\": \"1s\"}}", "restarted");
        }
    }

    @Test
    void canaryWithoutTrafficWaitsUntilFixSupersedesIt() throws Exception {
        deployments.awaitState(deploy(hosts.release("1.0", 200), WITHOUT_TRAFFIC), "SUCCEEDED");
        String bad = deploy(hosts.release("2.0", 500), """
                {"strategy": {"type": "CANARY", "steps": [{"share": 10, "hold": "1s"}, {"share": 100}]}}""");
        await("the canary waits for requests").atMost(TIMEOUT).untilAsserted(() -> {
            JsonNode region = deployments.deployment(bad).at("/regions/local");
            assertThat(region.path("waitingFor").asString("")).isEqualTo("ANALYSIS");
            assertThat(region.at("/analysis/message").asString()).contains("0 of the required 100 requests");
        });

        String fix = deploy(hosts.release("2.1", 200), "{}");
        deployments.sendAction(fix, "promote?full=true");

        deployments.awaitState(fix, "SUCCEEDED");
        deployments.awaitState(bad, "SUPERSEDED");
        assertThat(Http.get(quickstart.gateway() + "/shop").body()).contains("shop-3-");
    }
}
