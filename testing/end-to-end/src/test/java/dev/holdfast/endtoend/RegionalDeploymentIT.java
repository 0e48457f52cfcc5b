package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.postgres.InMemoryTempDirFactory;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests deployments and evacuations across two regions, with load on the global gateway. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegionalDeploymentIT {

    private static final List<String> REGIONS = List.of("east", "west");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(5);

    private static final String BLUE_GREEN = """
            {"bakeTime": "%1$s", "strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "%1$s",
                          "steps": [{"share": 0, "hold": "1s"}, {"share": 100, "hold": "0s"}]}}""";

    private Path directory;
    private RunningQuickstart quickstart;
    private ControlApi control;
    private DeploymentControl deployments;

    @BeforeAll
    void start(@TempDir(factory = InMemoryTempDirFactory.class) Path tempDirectory) throws Exception {
        directory = tempDirectory;
        quickstart = RunningQuickstart.start(
                directory.resolve("data"), RunningQuickstart.freePorts(), "--regions", "2", "--no-database");
        control = quickstart.control();
        deployments = new DeploymentControl(control);
        // A run in which the client itself falls behind is invalid, and also means that the machine is still busy.
        await("the gateways keep up with the load")
                .atMost(WARM_UP_TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .until(this::keepsUpWithLoad);
    }

    /** Three gateways that are still compiling overload a small machine. A load also speeds up their compilation. */
    private boolean keepsUpWithLoad() throws InterruptedException {
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(5))) {
            LoadReport report = load.stop();
            System.out.println("warm-up: " + report.percentile(99).toMillis() + " ms at p99");
            return report.percentile(99).toMillis() < 250;
        }
    }

    /** At the default rate, starting JVMs saturate two cores and requests queue for seconds. */
    private OpenLoopLoad startLightLoad() {
        return OpenLoopLoad.start(quickstart.gateway(), 100);
    }

    @AfterAll
    void stop() {
        quickstart.close();
    }

    @BeforeEach
    void awaitHealthy() throws Exception {
        for (String region : REGIONS) {
            control.put("/api/v1/routing-controls/" + region, "{\"state\": \"ON\"}");
        }
        await("no evacuation is in progress")
                .atMost(TIMEOUT)
                .until(() -> control.get("/api/v1/evacuations")
                        .path("items")
                        .valueStream()
                        .allMatch(evacuation ->
                                evacuation.path("phase").asString().equals("ENDED")));
        await("two nodes serve in each region")
                .atMost(TIMEOUT)
                .until(() -> servingRegions().equals(List.of("east", "east", "west", "west")));
    }

    private List<String> servingRegions() throws IOException, InterruptedException {
        return control.get("/api/v1/clusters/sample")
                .requiredAt("/status/nodes")
                .valueStream()
                .filter(node -> node.requiredAt("/status/takesTraffic").asBoolean())
                .map(node -> node.requiredAt("/spec/region").asString())
                .sorted()
                .toList();
    }

    /** Returns the quickstart's release with a different version. */
    private ObjectNode release(String version) throws IOException, InterruptedException {
        ObjectNode release =
                (ObjectNode) control.get("/api/v1/deployments/sample-1").path("release");
        return release.put("version", version);
    }

    private String deploy(String version, String rollout) throws IOException, InterruptedException {
        return deployments.deploy("sample", release(version).toString(), rollout);
    }

    private static String number(String deployment) {
        return deployment.substring(deployment.lastIndexOf('-') + 1);
    }

    private static boolean isServedBy(OpenLoopLoad.Outcome outcome, String deployment) {
        return outcome.servedBy().startsWith("sample-" + number(deployment) + "-");
    }

    @Test
    void deploysWithEveryStrategyInTwoRegionsWithoutErrors() throws Exception {
        try (OpenLoopLoad load = startLightLoad()) {
            deployments.awaitState(deploy("rolling", """
                    {"waves": [["east"], ["west"]], "bakeTime": "1s", "strategy": {"minReadyTime": "1s"}}"""), "SUCCEEDED");
            deployments.awaitState(deploy("green", BLUE_GREEN.formatted("2s")), "SUCCEEDED");
            deployments.awaitState(deploy("canary", """
                    {"bakeTime": "1s", "strategy": {"type": "CANARY", "scaleDownDelay": "1s",
                                  "steps": [{"share": 20, "hold": "3s"}, {"share": 100, "hold": "1s"}]}}"""), "SUCCEEDED");

            String aborted = deploy("aborted", BLUE_GREEN.formatted("8s"));
            for (String region : REGIONS) {
                deployments.awaitPhase(aborted, region, "BAKING");
            }
            load.runFor(Duration.ofSeconds(1));
            Instant abortedAt = Instant.now();
            deployments.sendAction(aborted, "abort");
            JsonNode once = deployments.deployment(aborted).path("regions");
            load.runFor(Duration.ofSeconds(2));
            deployments.sendAction(aborted, "abort");
            JsonNode twice = deployments.deployment(aborted).path("regions");
            for (String region : REGIONS) {
                assertThat(twice.path(region).path("since"))
                        .as("a second abort does not restart the delay")
                        .isEqualTo(once.path(region).path("since"));
            }
            deployments.awaitState(aborted, "ABORTED");
            assertThat(Duration.between(abortedAt, Instant.now())).isGreaterThan(Duration.ofSeconds(8));

            LoadReport report = load.stop();
            System.out.println("rolling, blue-green, canary and an abort over two regions: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.outcomes())
                    .as("traffic is rolled back within a second")
                    .noneMatch(outcome -> isServedBy(outcome, aborted)
                            && outcome.scheduledAt().isAfter(abortedAt.plusSeconds(1)));
        }
    }

    @Test
    void haltsUnhealthyReleaseInFirstWaveWithoutErrors() throws Exception {
        try (OpenLoopLoad load = startLightLoad()) {
            ObjectNode release = release("bad");
            release.putArray("command").add("sleep").add("1000");
            String bad = deployments.deploy("sample", release.toString(), """
                    {"waves": [["east"], ["west"]], "bakeTime": "1s", "progressDeadline": "10s",
                     "strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "1s"}}""");
            deployments.awaitState(bad, "HALTED");
            deployments.awaitPhase(bad, "east", "ROLLED_BACK");
            assertThat(deployments
                            .deployment(bad)
                            .path("regions")
                            .path("west")
                            .path("phase")
                            .asString())
                    .isEqualTo("WAITING");
            deployments.sendAction(bad, "abort");
            JsonNode ended = deployments.awaitState(bad, "FAILED");
            LoadReport report = load.stop();
            System.out.println("release that never becomes healthy: "
                    + ended.path("outcome").asString() + "; " + report);
            assertThat(report.errors()).isEmpty();
        }
    }

    @Test
    void limitsFailingCanaryToItsTrafficShareAndRegion() throws Exception {
        try (OpenLoopLoad load = startLightLoad().runFor(Duration.ofSeconds(1))) {
            ObjectNode release = release("faulty");
            release.withObjectProperty("environment").put("FAULT", "500");
            String faulty = deployments.deploy("sample", release.toString(), """
                    {"waves": [["east"], ["west"]],
                     "strategy": {"type": "CANARY", "scaleDownDelay": "1s",
                                  "steps": [{"share": 10, "hold": "1m"}, {"share": 100}]}}""");
            deployments.awaitState(faulty, "HALTED");
            deployments.awaitPhase(faulty, "east", "ROLLED_BACK");
            JsonNode west = deployments.deployment(faulty).path("regions").path("west");
            deployments.sendAction(faulty, "abort");
            deployments.awaitState(faulty, "FAILED");
            LoadReport report = load.stop();
            System.out.println("canary that returns errors: " + report);
            assertThat(west.path("phase").asString()).isEqualTo("WAITING");
            assertThat(report.errors()).isNotEmpty();
            // Round robin can select each of the two canary instances once more in an incomplete round.
            assertThat((long) report.errors().size())
                    .as("errors of %s", report)
                    .isLessThanOrEqualTo(report.requestsInFlightDuringErrors() / 10 + 2);
        }
    }

    @Test
    void resumesDeploymentWithoutDuplicatesWhenReplicaIsKilledAtEachStep() throws Exception {
        long before = control.latestRevision();
        try (OpenLoopLoad load = startLightLoad()) {
            String deployment = deploy("resumed", """
                    {"bakeTime": "4s", "strategy": {"type": "CANARY", "scaleDownDelay": "4s",
                                  "steps": [{"share": 25, "hold": "4s"}, {"share": 50, "hold": "4s"}, {"share": 100, "hold": "4s"}]}}""");
            int kills = killAtEachStep("/api/v1/deployments/" + deployment, "state", "SUCCEEDED");
            LoadReport report = load.stop();
            System.out.println("region-service killed " + kills + " times during a deployment: " + report);
            assertThat(kills).isGreaterThan(3);
            assertThat(report.errors()).isEmpty();
            Set<String> created = new HashSet<>();
            control.eventsAfter(before, "DEPLOYMENT_.*|INSTANCES_CHANGED")
                    .forEach(event -> event.path("evidence").propertyNames().stream()
                            .filter(name -> name.startsWith("instance.sample-" + number(deployment) + "-"))
                            .forEach(created::add));
            assertThat(created).as("instances created in total").hasSize(4);
            assertThat(control.eventsAfter(before, "DEPLOYMENT_SUCCEEDED")).hasSize(1);
        }
    }

    @Test
    void resumesEvacuationWhenReplicaIsKilledAtEachStage() throws Exception {
        long before = control.latestRevision();
        try (OpenLoopLoad load = startLightLoad()) {
            String evacuation = deployments.evacuate("west", "{\"stages\": [25, 50, 100], \"hold\": \"4s\"}");
            int kills = killAtEachStep(evacuation, "phase", "EVACUATED");
            control.post(evacuation + "/failback", "{}");
            kills += killAtEachStep(evacuation, "phase", "ENDED");
            LoadReport report = load.stop();
            System.out.println("region-service killed " + kills + " times during an evacuation: " + report);
            assertThat(kills).isGreaterThan(3);
            assertThat(report.errors()).isEmpty();
            assertThat(control.eventsAfter(before, "EVACUATION_STARTED")).hasSize(1);
        }
    }

    /**
     * Kills a region-service replica each time the resource at {@code path} changes, until {@code field} has the final
     * value. Returns the number of kills.
     */
    private int killAtEachStep(String path, String field, String finalValue) throws Exception {
        String lastVersion = "";
        long end = System.nanoTime() + TIMEOUT.multipliedBy(2).toNanos();
        try (RegionReplicas replicas =
                RegionReplicas.start(quickstart, directory.resolve("second-replica.log"), FreePort.find())) {
            while (System.nanoTime() - end < 0) {
                JsonNode resource = replicas.get(path);
                if (resource.path(field).asString().equals(finalValue)) {
                    return replicas.killCount();
                }
                String version = resource.path("version").asString();
                if (!version.equals(lastVersion)) {
                    lastVersion = version;
                    replicas.killNext();
                }
            }
        }
        throw new AssertionError(path + " never became " + finalValue + ": " + control.get(path));
    }

    @Test
    void evacuationWaitsForCapacityInReceivingRegion() throws Exception {
        // Two nodes can serve 340 requests per second, and 300 is more than 85 % of that.
        control.patch("/api/v1/clusters/sample", "{\"limits\": {\"nodeRate\": 170}}");
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(10))) {
            String evacuation = deployments.evacuate("west", "{\"stages\": [50, 100], \"hold\": \"1s\"}");
            await("the evacuation waits for capacity")
                    .atMost(TIMEOUT)
                    .until(() ->
                            control.get(evacuation).path("status").asString().contains("capacity"));
            load.runFor(Duration.ofSeconds(3));
            assertThat(control.get(evacuation).path("moved").asInt()).isLessThanOrEqualTo(50);

            control.put(
                    "/api/v1/applications/sample",
                    "{\"regions\": {\"east\": {\"nodes\": 3}, \"west\": {\"nodes\": 2}}}");
            deployments.awaitField(evacuation, "phase", "EVACUATED");
            LoadReport report = load.stop();
            System.out.println("an evacuation that had to wait for capacity: " + report);
            assertThat(report.errors()).isEmpty();
            control.put("/api/v1/routing-controls/west", "{\"state\": \"ON\"}");
        } finally {
            control.patch("/api/v1/clusters/sample", "{\"limits\": {\"nodeRate\": 1000}}");
            control.put(
                    "/api/v1/applications/sample",
                    "{\"regions\": {\"east\": {\"nodes\": 2}, \"west\": {\"nodes\": 2}}}");
        }
    }

    @Test
    void resumesInterruptedFailbackAfterStabilizationWindow() throws Exception {
        String evacuation = deployments.evacuate(
                "west", "{\"stages\": [50, 100], \"hold\": \"4s\", \"stabilizationWindow\": \"15s\"}");
        deployments.awaitField(evacuation, "phase", "EVACUATED");
        control.post(evacuation + "/failback", "{}");
        quickstart.killRegion("west");
        deployments.awaitField(evacuation, "cause", "FAILURE");
        deployments.awaitEvacuation("west", "EVACUATED");
        // The window can pass before the last process of the region is ready.
        FutureTask<Duration> window = new FutureTask<>(() -> measureStabilizationWindow(evacuation));
        Thread.startVirtualThread(window);
        quickstart.startRegion("west");
        try (OpenLoopLoad load = startLightLoad()) {
            assertThat(window.get()).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
            deployments.awaitEvacuation("west", "ENDED");
            LoadReport report = load.stop();
            System.out.println("automatic failback: " + report);
            assertThat(report.errors()).isEmpty();
        }
    }

    /** Waits for the failback to start, and returns how long the region had been healthy by then. */
    private Duration measureStabilizationWindow(String evacuation) {
        AtomicReference<String> healthySince = new AtomicReference<>("");
        JsonNode failingBack = await("the failback starts")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> control.get(evacuation), resource -> {
                    if (resource.path("phase").asString().equals("FAILING_BACK")) {
                        // From here on, healthySince refers to the current stage.
                        return true;
                    }
                    resource.path("healthySince").asStringOpt().ifPresent(healthySince::set);
                    return false;
                });
        return Duration.between(
                Instant.parse(healthySince.get()),
                Instant.parse(failingBack.path("since").asString()));
    }

    @Test
    void lostRegionNeverServesReleaseThatWasReplacedMeanwhile() throws Exception {
        quickstart.killRegion("west");
        deployments.awaitField("/api/v1/routing-controls/west", "state", "OFF");
        try (OpenLoopLoad load = startLightLoad()) {
            String fix = deploy("fix", "{\"bakeTime\": \"1s\", \"strategy\": {\"minReadyTime\": \"1s\"}}");
            JsonNode succeeded = deployments.awaitState(fix, "SUCCEEDED");
            assertThat(succeeded.at("/regions/west/catchingUp").asBoolean()).isTrue();
            load.runFor(Duration.ofSeconds(1));

            Instant returnedAt = Instant.now();
            quickstart.startRegion("west");
            control.put("/api/v1/routing-controls/west", "{\"state\": \"ON\"}");
            await("both regions serve")
                    .atMost(TIMEOUT)
                    .until(() -> servingRegions().equals(List.of("east", "east", "west", "west")));
            LoadReport report = load.runFor(Duration.ofSeconds(3)).stop();

            System.out.println("a region that catches up: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.outcomes())
                    .filteredOn(outcome -> outcome.scheduledAt().isAfter(returnedAt))
                    .allMatch(outcome -> isServedBy(outcome, fix));
        }
    }
}
