package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.platform.store.postgres.FolderInMemory;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

/** Releases and evacuations over two regions, under load at the global gateway. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegionalDeploymentIT {

    private static final List<String> REGIONS = List.of("east", "west");

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(5);

    private static final String BLUE_GREEN = """
            {"strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "%s",
                          "steps": [{"share": 0, "hold": "1s"}, {"share": 100, "hold": "0s"}]}}""";

    private Path folder;
    private RunningQuickstart quickstart;
    private ControlApi control;
    private DeploymentControl deployments;

    @BeforeAll
    void start(@TempDir(factory = FolderInMemory.class) Path given) throws Exception {
        folder = given;
        quickstart = RunningQuickstart.startTwoRegions(folder.resolve("data"), "--no-database");
        control = quickstart.control();
        deployments = new DeploymentControl(control);
        await("the gateways keep up with the load").atMost(WARM_UP_TIMEOUT).until(this::keepsUpWithLoad);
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
    void awaitWhole() throws Exception {
        for (String region : REGIONS) {
            control.put("/api/v1/routing-controls/" + region, "{\"state\": \"ON\"}");
        }
        await("no evacuation goes on")
                .atMost(LIMIT)
                .until(() -> control.get("/api/v1/evacuations")
                        .path("items")
                        .valueStream()
                        .allMatch(evacuation ->
                                evacuation.path("phase").asString().equals("ENDED")));
        await("two nodes serve in each region")
                .atMost(LIMIT)
                .until(() -> serving().equals(List.of("east", "east", "west", "west")));
    }

    private List<String> serving() throws IOException, InterruptedException {
        return control.get("/api/v1/clusters/sample")
                .path("nodes")
                .valueStream()
                .filter(node -> node.path("takesTraffic").asBoolean())
                .map(node -> node.path("region").asString())
                .sorted()
                .toList();
    }

    /** What the quickstart runs, as another version. */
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

    private static boolean isOf(OpenLoopLoad.Outcome outcome, String deployment) {
        return outcome.servedBy().startsWith("sample-" + number(deployment) + "-");
    }

    @Test
    void everyStrategyReplacesAReleaseInTwoRegionsWithoutAnError() throws Exception {
        try (OpenLoopLoad load = startLightLoad()) {
            deployments.awaitState(
                    deploy("rolling", "{\"waves\": [[\"east\"], [\"west\"]], \"bakeTime\": \"1s\"}"), "SUCCEEDED");
            deployments.awaitState(deploy("green", BLUE_GREEN.formatted("2s")), "SUCCEEDED");
            deployments.awaitState(deploy("canary", """
                    {"strategy": {"type": "CANARY", "scaleDownDelay": "1s",
                                  "steps": [{"share": 20, "hold": "3s"}, {"share": 100, "hold": "1s"}]}}"""), "SUCCEEDED");

            String aborted = deploy("regretted", BLUE_GREEN.formatted("8s"));
            for (String region : REGIONS) {
                deployments.awaitPhase(aborted, region, "KEEPING");
            }
            load.runFor(Duration.ofSeconds(1));
            Instant regretted = Instant.now();
            deployments.act(aborted, "abort");
            JsonNode once = deployments.deployment(aborted).path("regions");
            load.runFor(Duration.ofSeconds(2));
            deployments.act(aborted, "abort");
            JsonNode twice = deployments.deployment(aborted).path("regions");
            for (String region : REGIONS) {
                assertThat(twice.path(region).path("since"))
                        .as("the delay goes on")
                        .isEqualTo(once.path(region).path("since"));
            }
            deployments.awaitState(aborted, "ABORTED");
            assertThat(Duration.between(regretted, Instant.now())).isGreaterThan(Duration.ofSeconds(8));

            LoadReport report = load.stop();
            System.out.println("rolling, blue-green, canary and an abort over two regions: " + report);
            assertThat(report.errors()).isEmpty();
            assertThat(report.outcomes())
                    .as("it goes back within a second")
                    .noneMatch(
                            outcome -> isOf(outcome, aborted) && outcome.dueAt().isAfter(regretted.plusSeconds(1)));
        }
    }

    @Test
    void aReleaseThatNeverGetsWellIsStoppedInTheFirstWaveAndNobodySeesIt() throws Exception {
        try (OpenLoopLoad load = startLightLoad()) {
            ObjectNode release = release("bad");
            release.putArray("command").add("sleep").add("1000");
            String bad = deployments.deploy("sample", release.toString(), """
                    {"waves": [["east"], ["west"]], "bakeTime": "1s", "progressDeadline": "10s",
                     "strategy": {"type": "BLUE_GREEN", "scaleDownDelay": "1s"}}""");
            deployments.awaitState(bad, "HALTED");
            deployments.awaitPhase(bad, "east", "RETURNED");
            assertThat(deployments
                            .deployment(bad)
                            .path("regions")
                            .path("west")
                            .path("phase")
                            .asString())
                    .isEqualTo("WAITING");
            deployments.act(bad, "abort");
            JsonNode ended = deployments.awaitState(bad, "FAILED");
            LoadReport report = load.stop();
            System.out.println(
                    "a release that never gets well: " + ended.path("outcome").asString() + "; " + report);
            assertThat(report.errors()).isEmpty();
        }
    }

    @Test
    void aCanaryThatAnswersWithErrorsReachesNoMoreUsersThanItsShareAndNoOtherRegion() throws Exception {
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(1))) {
            ObjectNode release = release("faulty");
            release.withObjectProperty("environment").put("FAULT", "500");
            String faulty = deployments.deploy("sample", release.toString(), """
                    {"waves": [["east"], ["west"]],
                     "strategy": {"type": "CANARY", "scaleDownDelay": "1s",
                                  "steps": [{"share": 10, "hold": "1m"}, {"share": 100}]}}""");
            deployments.awaitState(faulty, "HALTED");
            deployments.awaitPhase(faulty, "east", "RETURNED");
            JsonNode west = deployments.deployment(faulty).path("regions").path("west");
            deployments.act(faulty, "abort");
            deployments.awaitState(faulty, "FAILED");
            LoadReport report = load.stop();
            System.out.println("a canary that answers with errors: " + report);
            assertThat(west.path("phase").asString()).isEqualTo("WAITING");
            List<Instant> errors = report.errors().stream()
                    .map(OpenLoopLoad.Outcome::dueAt)
                    .sorted()
                    .toList();
            assertThat(errors).isNotEmpty();
            long meanwhile = report.outcomes().stream()
                    .filter(outcome -> !outcome.dueAt().isBefore(errors.getFirst())
                            && !outcome.dueAt().isAfter(errors.getLast()))
                    .count();
            assertThat(errors).hasSizeLessThanOrEqualTo(Math.toIntExact(meanwhile / 10 + 1));
        }
    }

    @Test
    void whoCarriesADeploymentOutMayDieAtEachStepAndNothingIsDoneTwice() throws Exception {
        long before = control.revision();
        try (OpenLoopLoad load = startLightLoad()) {
            String deployment = deploy("resumed", """
                    {"strategy": {"type": "CANARY", "scaleDownDelay": "4s",
                                  "steps": [{"share": 25, "hold": "4s"}, {"share": 50, "hold": "4s"}, {"share": 100, "hold": "4s"}]}}""");
            int deaths = killAtEachStep("/api/v1/deployments/" + deployment, "state", "SUCCEEDED");
            LoadReport report = load.stop();
            System.out.println("region-service killed " + deaths + " times during a deployment: " + report);
            assertThat(deaths).isGreaterThan(3);
            assertThat(report.errors()).isEmpty();
            Set<String> made = new HashSet<>();
            control.eventsAfter(before, "DEPLOYMENT_.*|INSTANCES_CHANGED")
                    .forEach(event -> event.path("evidence").propertyNames().stream()
                            .filter(name -> name.startsWith("instance.sample-" + number(deployment) + "-"))
                            .forEach(made::add));
            assertThat(made).as("instances that were ever made").hasSize(4);
            assertThat(control.eventsAfter(before, "DEPLOYMENT_SUCCEEDED")).hasSize(1);
        }
    }

    @Test
    void whoCarriesAnEvacuationOutMayDieAtEachStage() throws Exception {
        long before = control.revision();
        try (OpenLoopLoad load = startLightLoad()) {
            String evacuation = deployments.evacuate("west", "{\"stages\": [25, 50, 100], \"hold\": \"4s\"}");
            int deaths = killAtEachStep(evacuation, "phase", "AWAY");
            control.post(evacuation + "/return", "{}");
            deaths += killAtEachStep(evacuation, "phase", "ENDED");
            LoadReport report = load.stop();
            System.out.println("region-service killed " + deaths + " times during an evacuation: " + report);
            assertThat(deaths).isGreaterThan(3);
            assertThat(report.errors()).isEmpty();
            assertThat(control.eventsAfter(before, "EVACUATION_STARTED")).hasSize(1);
        }
    }

    /**
     * Kills the replica of region-service that may have the work whenever what stands at {@code path} has changed, until {@code member}
     * has that value. Returns how often.
     */
    private int killAtEachStep(String path, String member, String last) throws Exception {
        String seen = "";
        long end = System.nanoTime() + LIMIT.multipliedBy(2).toNanos();
        try (RegionReplicas replicas =
                RegionReplicas.start(quickstart, folder.resolve("second-replica.log"), FreePort.find())) {
            while (System.nanoTime() - end < 0) {
                JsonNode stands = replicas.get(path);
                if (stands.path(member).asString().equals(last)) {
                    return replicas.deaths();
                }
                String version = stands.path("version").asString();
                if (!version.equals(seen)) {
                    seen = version;
                    replicas.killNext();
                }
            }
        }
        throw new AssertionError(path + " never became " + last + ": " + control.get(path));
    }

    @Test
    void theReceivingRegionIsNeverAskedForMoreThanItCanTake() throws Exception {
        // Two nodes can take 340 a second, and 300 are more than 85 % of that.
        control.patch("/api/v1/clusters/sample", "{\"limits\": {\"nodeRate\": 170}}");
        try (OpenLoopLoad load = OpenLoopLoad.start(quickstart).runFor(Duration.ofSeconds(10))) {
            String evacuation = deployments.evacuate("west", "{\"stages\": [50, 100], \"hold\": \"1s\"}");
            await("it waits for capacity")
                    .atMost(LIMIT)
                    .until(() ->
                            control.get(evacuation).path("status").asString().contains("capacity"));
            load.runFor(Duration.ofSeconds(3));
            assertThat(control.get(evacuation).path("moved").asInt()).isLessThanOrEqualTo(50);

            control.put(
                    "/api/v1/applications/sample",
                    "{\"regions\": {\"east\": {\"nodes\": 3}, \"west\": {\"nodes\": 2}}}");
            deployments.awaitThat(evacuation, "phase", "AWAY");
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
    void aRegionThatFailsOnItsWayBackReturnsByStagesWhenItHasBeenWellForLongEnough() throws Exception {
        String evacuation = deployments.evacuate(
                "west", "{\"stages\": [50, 100], \"hold\": \"4s\", \"stabilizationWindow\": \"15s\"}");
        deployments.awaitThat(evacuation, "phase", "AWAY");
        control.post(evacuation + "/return", "{}");
        quickstart.killRegion("west");
        deployments.awaitThat(evacuation, "cause", "FAILURE");
        deployments.awaitEvacuation("west", "AWAY");
        quickstart.bringRegionBack("west");
        try (OpenLoopLoad load = startLightLoad()) {
            AtomicReference<String> fitSince = new AtomicReference<>("");
            await("it comes back")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> {
                        JsonNode stands = control.get(evacuation);
                        stands.path("fitSince").asStringOpt().ifPresent(fitSince::set);
                        return stands.path("phase").asString().equals("RETURNING");
                    });
            Instant returning =
                    Instant.parse(control.get(evacuation).path("since").asString());
            assertThat(Duration.between(Instant.parse(fitSince.get()), returning))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(15));
            deployments.awaitEvacuation("west", "ENDED");
            LoadReport report = load.stop();
            System.out.println("a region comes back by itself: " + report);
            assertThat(report.errors()).isEmpty();
        }
    }
}
