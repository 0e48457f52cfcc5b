package dev.holdfast.region.deployment.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class WorkloadApiTest extends ApiTest {

    private static final String HOST = """
            {"region": "eu", "zone": "a", "agent": "10.0.0.9:9401", "capacity": 4}""";

    private static final String APPLICATION = """
            {"regions": {"eu": {"nodes": 2}}}""";

    private static final String RELEASE = """
            {"version": "1.0", "artifact": {"url": "https://files.example/shop", "sha256": "%s"}, "command": ["{artifact}"]}""".formatted("a".repeat(64));

    private static final String DEPLOYMENT = """
            {"application": "shop", "release": %s}""".formatted(RELEASE);

    private static final Instance INSTANCE = new Instance(
            new NodeId("shop-1-a"),
            new ClusterId("shop"),
            1,
            new RegionId("eu"),
            new HostId("box"),
            20_000,
            Instance.State.RUNNING,
            Instant.EPOCH,
            false,
            Revision.NONE);

    @AfterEach
    void startWorkloadController(@Autowired Controllers controllers) {
        TestControllers.named(controllers, "deployments").start();
    }

    @BeforeEach
    void declareCluster(@Autowired Controllers controllers) {
        // The real controller wakes on every write, whatever its interval, and would change the instances under test.
        TestControllers.named(controllers, "deployments").stop();
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "test reset"));
            change.resources(RegionResources.POD_SET)
                    .forEach(pods ->
                            change.delete(RegionResources.POD_SET, pods.application(), pods.region(), pods.release()));
            return true;
        });
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put("/api/v1/clusters/shop", "{}"));
    }

    private MockMvcTester.MockMvcRequestBuilder post(String path, String json) {
        return call(HttpMethod.POST, path)
                .contentType(MediaType.APPLICATION_JSON)
                .content(json);
    }

    private void declareAll() {
        expectSuccess(put("/api/v1/hosts/box", HOST));
        expectSuccess(put("/api/v1/applications/shop", APPLICATION));
    }

    @Test
    void hostIsValidatedAndBlocksDeletionOfItsRegion() {
        assertThat(expectSuccess(put("/api/v1/hosts/box", HOST))).hasStatus(HttpStatus.CREATED);
        assertThat(get("/api/v1/hosts/box"))
                .bodyJson()
                .extractingPath("$.spec.address")
                .isEqualTo("10.0.0.9");
        assertThat(get("/api/v1/hosts"))
                .bodyJson()
                .extractingPath("$.items[0].status.instances")
                .isEqualTo(0);
        expectProblem(put("/api/v1/hosts/other", HOST.replace("eu", "mars")), 422, "validation-failed", "region");
        expectProblem(put("/api/v1/hosts/other", HOST.replace("\"a\"", "\"z\"")), 422, "validation-failed", "zone");
        expectProblem(delete("/api/v1/regions/eu"), 409, "region-in-use", null);
        expectProblem(put("/api/v1/regions/eu", "{\"zones\": [\"b\"]}"), 409, "zone-in-use", "zones");

        expectSuccess(delete("/api/v1/hosts/box"));
        expectProblem(call(HttpMethod.GET, "/api/v1/hosts/box"), 404, "host-not-found", null);
        expectSuccess(delete("/api/v1/regions/eu"));
    }

    @Test
    void hostAddressMustBeNameOrIpAddress() {
        String host = HOST.replace("{", "{\"address\": \"ADDRESS\", ");
        for (String address : List.of("a\\u0000b", "a b", "box:80", "[fd00::7]")) {
            expectProblem(
                    put("/api/v1/hosts/box", host.replace("ADDRESS", address)), 422, "validation-failed", "address");
        }
        for (String address : List.of("box.example.com", "10.0.0.7", "fd00::7")) {
            expectSuccess(put("/api/v1/hosts/box", host.replace("ADDRESS", address)));
        }
    }

    @Test
    void masksTheEnvironmentAndKeepsMaskedValues() {
        String path = "/api/v1/applications/shop";
        String declaration = """
                {"regions": {"eu": {"nodes": %d, "environment": {"TOKEN": "%s"}}}}""";
        expectProblem(
                put(path, declaration.formatted(1, "***")), 422, "validation-failed", "regions[eu].environment[TOKEN]");
        expectSuccess(put(path, declaration.formatted(1, "hunter1")));
        expectSuccess(put(path, declaration.formatted(1, "hunter2")));
        expectSuccess(put(path, declaration.formatted(2, "***")));

        assertThat(get(path))
                .bodyJson()
                .extractingPath("$.spec.regions.eu.environment.TOKEN")
                .isEqualTo("***");
        assertThat(get("/api/v1/journal"))
                .bodyText()
                .contains("regions[eu].environment[TOKEN] set to ***")
                .doesNotContain("hunter");
        Application stored = store.read(view -> ApplicationService.require(view, new ClusterId("shop")));
        assertThat(stored.settings().toString()).doesNotContain("hunter");
        assertThat(stored.settings().regions().values())
                .singleElement()
                .extracting(ApplicationSpec.RegionSettings::environment)
                .isEqualTo(Map.of("TOKEN", Secret.of("hunter2")));
    }

    @Test
    void rejectsFileReferenceInRelease() {
        declareAll();
        String reading = DEPLOYMENT.replace(
                "\"command\"", "\"environment\": {\"KEY\": \"secret-file:backup-key\"}, \"command\"");

        assertThat(post("/api/v1/deployments", reading))
                .hasStatus(422)
                .bodyText()
                .contains("release.environment[KEY]", "cannot refer to a file");
    }

    @Test
    void keepsMaskedSecretsOfReleaseOnlyForTheSameUrl() {
        declareAll();
        String signed = DEPLOYMENT
                .replace("https://files.example/shop", "https://ada:hunter2@files.example/shop?sig=hunter2")
                .replace("\"command\"", "\"environment\": {\"TOKEN\": \"hunter2\"}, \"command\"");
        String masked = signed.replaceAll("(ada:|sig=)?hunter2", "***");
        String deployments = "/api/v1/deployments";
        assertThat(post(deployments, signed))
                .bodyText()
                .contains("https://***@files.example/shop?***")
                .doesNotContain("hunter2");
        Release first = latestRelease();
        finishLatestDeployment();

        assertThat(post(deployments, masked.replace("files.example", "other.example")))
                .hasStatus(422)
                .bodyText()
                .contains("release.artifact.url");
        assertThat(post(deployments, masked.replace("?***", "?sig=***")))
                .hasStatus4xxClientError()
                .bodyText()
                .contains("only the whole query");
        assertThat(post(deployments, signed.replace("1.0", "2.0").replace("hunter2", "changed")))
                .hasStatus2xxSuccessful();
        finishLatestDeployment();
        assertThat(post(deployments, masked)).hasStatus2xxSuccessful();

        assertThat(latestRelease()).isEqualTo(first);
        assertThat(first.artifact().orElseThrow().url().reveal()).hasQuery("sig=hunter2");
        assertThat(get("/api/v1/journal")).bodyText().doesNotContain("hunter2");
    }

    private void finishLatestDeployment() {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "finished"));
            Deployment latest =
                    Workloads.latestDeployment(change, new ClusterId("shop")).orElseThrow();
            return change.put(
                    RegionResources.DEPLOYMENT,
                    latest.transitionTo(DeploymentState.ABORTED, Optional.empty(), change.now()));
        });
    }

    private Release latestRelease() {
        return store.<Optional<Deployment>>read(view -> Workloads.latestDeployment(view, new ClusterId("shop")))
                .orElseThrow()
                .release();
    }

    @Test
    void applicationRequiresClusterRegionsAndValidPlan() {
        expectProblem(put("/api/v1/applications/nothing", APPLICATION), 404, "cluster-not-found", null);
        expectProblem(
                put("/api/v1/applications/shop", APPLICATION.replace("eu", "mars")),
                422,
                "validation-failed",
                "regions[mars]");
        expectProblem(put("/api/v1/applications/shop", """
                        {"regions": {"eu": {"nodes": 2}}, "rollout": {"strategy": {"maxSurge": 0}}}"""), 422, "validation-failed", "rollout.strategy.maxSurge");
        expectProblem(put("/api/v1/applications/shop", """
                        {"regions": {"eu": {"nodes": 2}}, "rollout": {"strategy": {"type": "CANARY", "steps": [{"share": 50}]}}}"""), 422, "validation-failed", "rollout.strategy.steps");
        expectProblem(put("/api/v1/applications/shop", """
                        {"regions": {"eu": {"nodes": 2, "scaling": {"max": 4, "cpu": 50}}},
                         "rollout": {"strategy": {"maxSurge": 0, "maxUnavailable": 1}}}"""), 422, "validation-failed", "rollout.strategy.maxSurge");
        expectProblem(put("/api/v1/applications/shop", """
                        {"regions": {"eu": {"nodes": 2, "resources": {"memory": "much"}}}}"""), 422, "validation-failed", "regions[eu].resources.memory");
        assertThat(put("/api/v1/applications/shop?dryRun=true", APPLICATION).exchange())
                .hasStatus(HttpStatus.CREATED);
        expectProblem(call(HttpMethod.GET, "/api/v1/applications/shop"), 404, "application-not-found", null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/applications/shop/resume", "/api/v1/deployments"})
    void onlyResumeOrDeploymentEndsPauseOfApplication(String path) {
        declareAll();
        store.change(change -> {
            change.record(JournalEntry.of(EventType.APPLICATION_DECLARED, "test", "imported"));
            Application before = change.resources(RegionResources.APPLICATION).getFirst();
            return change.put(
                    RegionResources.APPLICATION,
                    new Application(before.cluster(), before.settings(), Optional.of("imported"), before.version()));
        });
        assertThat(expectSuccess(put("/api/v1/applications/shop", APPLICATION)))
                .bodyJson()
                .extractingPath("$.status.paused")
                .isEqualTo("imported");

        expectSuccess(post(path, DEPLOYMENT));

        assertThat(get("/api/v1/applications/shop")).bodyText().doesNotContain("imported");
    }

    @Test
    void allowsOnlyActionsValidInStateOfDeployment() {
        expectProblem(post("/api/v1/deployments", DEPLOYMENT), 404, "application-not-found", null);
        declareAll();
        expectProblem(post("/api/v1/deployments", "{\"application\": \"shop\"}"), 422, "validation-failed", "release");
        MvcTestResult started = expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
        assertThat(started).hasStatus(HttpStatus.ACCEPTED);
        assertThat(started).bodyJson().extractingPath("$.id").isEqualTo("shop-1");

        expectProblem(post("/api/v1/deployments/shop-1/resume", "{}"), 409, "invalid-deployment-state", null);
        MvcTestResult paused = expectSuccess(post("/api/v1/deployments/shop-1/pause", "{\"reason\": \"lunch\"}"));
        assertThat(paused).bodyJson().extractingPath("$.state").isEqualTo("PAUSED");
        assertThat(lastEvent().entry().message()).contains("pause requested by ada: lunch");
        MvcTestResult aborted = expectSuccess(post("/api/v1/deployments/shop-1/abort", "{}"));
        assertThat(aborted).bodyJson().extractingPath("$.state").isEqualTo("ROLLING_BACK");
        assertThat(get("/api/v1/deployments?application=shop"))
                .bodyJson()
                .extractingPath("$.items[0].release.version")
                .isEqualTo("1.0");
        expectProblem(call(HttpMethod.GET, "/api/v1/deployments/shop-7"), 404, "deployment-not-found", null);
    }

    private Deployment stored(long number) {
        return store.<Optional<Deployment>>read(
                        view -> view.resource(RegionResources.DEPLOYMENT, new ClusterId("shop"), number))
                .orElseThrow();
    }

    private Optional<Secret> recordedLevel(long number, String region) {
        return Optional.ofNullable(stored(number)
                .instanceSettingsIn(new RegionId(region))
                .environment()
                .get("LEVEL"));
    }

    @Test
    void deploymentSupersedesUnfinishedOne() {
        declareAll();
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
        expectSuccess(post("/api/v1/deployments/shop-2/abort", "{}"));
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));

        assertThat(stored(1).state()).isEqualTo(DeploymentState.SUPERSEDED);
        assertThat(stored(1).outcome()).hasValue("superseded by shop-2");
        assertThat(stored(2).state()).isEqualTo(DeploymentState.ABORTED);
        assertThat(stored(3).state()).isEqualTo(DeploymentState.RUNNING);
        expectProblem(
                post("/api/v1/deployments/shop-1/promote?full=true", "{}"), 409, "invalid-deployment-state", null);
    }

    @Test
    void deploymentStartsWhileRegionWithoutHostsIsOff() {
        declareAll();
        expectSuccess(put("/api/v1/regions/us", EU));
        expectSuccess(put("/api/v1/applications/shop", """
                {"regions": {"eu": {"nodes": 2}, "us": {"nodes": 2}}}"""));
        expectProblem(post("/api/v1/deployments", DEPLOYMENT), 409, "insufficient-capacity", "application");

        expectSuccess(put("/api/v1/routing-controls/us", "{\"state\": \"OFF\", \"reason\": \"lost\"}"));

        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
    }

    @Test
    void revertRestoresRecordedEnvironmentAndRedeployAppliesCurrentOne() {
        String application = """
                {"regions": {"eu": {"nodes": 2, "environment": {"LEVEL": "%s"}}%s}}""";
        declareAll();
        expectSuccess(put("/api/v1/applications/shop", application.formatted("good", "")));
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
        expectSuccess(put("/api/v1/applications/shop", application.formatted("bad", "")));
        expectSuccess(post("/api/v1/deployments", "{\"application\": \"shop\", \"redeploy\": \"shop-1\"}"));
        MvcTestResult reverted =
                expectSuccess(post("/api/v1/deployments", "{\"application\": \"shop\", \"revertTo\": \"shop-1\"}"));
        expectSuccess(put("/api/v1/regions/us", EU));
        expectSuccess(put(
                "/api/v1/applications/shop",
                application.formatted("bad", ", \"us\": {\"nodes\": 0, \"environment\": {\"LEVEL\": \"added\"}}")));

        assertThat(recordedLevel(1, "eu")).hasValue(Secret.of("good"));
        assertThat(recordedLevel(2, "eu")).hasValue(Secret.of("bad"));
        assertThat(recordedLevel(3, "eu")).hasValue(Secret.of("good"));
        assertThat(recordedLevel(3, "us")).hasValue(Secret.of("added"));
        assertThat(body(reverted)).doesNotContain("good");
    }

    @Test
    void deploymentStartsFromPodsOfAbortedFirstDeployment() {
        declareAll();
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "made"));
            return change.put(
                    RegionResources.POD_SET,
                    new PodSet(new ClusterId("shop"), new RegionId("eu"), 1, 2, Set.of(), Revision.NONE));
        });
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
        Deployment started = store.<Optional<Deployment>>read(
                        view -> Workloads.latestDeployment(view, new ClusterId("shop")))
                .orElseThrow();
        assertThat(started.regions().values())
                .singleElement()
                .satisfies(rollout -> assertThat(rollout.previousRelease()).contains(1L));
    }

    @Test
    void stoppingAllInstancesOfARegionNeedsConfirmation() {
        String path = "/api/v1/applications/shop";
        String elsewhere = APPLICATION.replace("eu", "us");
        declareAll();
        expectSuccess(put("/api/v1/regions/us", EU));
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "made"));
            return Workloads.putInstances(change, List.of(INSTANCE));
        });
        Revision before = revision();

        for (var request : List.of(
                put(path, elsewhere),
                put(path, APPLICATION.replace('2', '0')),
                put(path, "{\"regions\": {\"eu\": {\"nodes\": 0}, \"us\": {\"nodes\": 2}}}"),
                put(path + "/regions/eu/scale", "{\"nodes\": 0}"),
                delete(path),
                delete("/api/v1/clusters/shop"))) {
            assertThat(body(expectProblem(request, 409, "confirmation-required", "confirm")))
                    .contains("stops 1 instances", "in region eu");
        }

        assertThat(revision()).isEqualTo(before);
        expectSuccess(put(path + "/regions/eu/scale?confirm=shop", "{\"nodes\": 0}"));
        expectSuccess(put(path, APPLICATION.replace('2', '1')));
        expectSuccess(put(path + "?confirm=shop", elsewhere));
        expectSuccess(delete(path + "?confirm=shop"));
    }

    @Test
    void forceDeletesLostHostWithItsInstances() {
        expectSuccess(put("/api/v1/hosts/box", HOST));
        Instance stored = store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "made"));
            return Workloads.putInstances(change, List.of(INSTANCE)).getFirst();
        });
        expectProblem(delete("/api/v1/hosts/box"), 409, "host-in-use", null);
        Instance stopping = store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "ended"));
            return Workloads.putInstances(change, List.of(stored.transitionTo(Instance.State.STOPPING, change.now())))
                    .getFirst();
        });
        expectProblem(delete("/api/v1/hosts/box"), 409, "host-in-use", null);
        expectProblem(delete("/api/v1/hosts/box?force=true"), 422, "validation-failed", "reason");
        // If no other host had capacity, the instance was never replaced and is still RUNNING.
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "running again"));
            return Workloads.putInstances(change, List.of(stopping.transitionTo(Instance.State.RUNNING, change.now())))
                    .getFirst();
        });
        expectSuccess(delete("/api/v1/hosts/box?force=true&reason=gone"));
        assertThat(lastEvent().entry().message()).isEqualTo("Host box was deleted: gone");
        assertThat(store.<List<Instance>>read(view -> view.resources(RegionResources.INSTANCE)))
                .isEmpty();
    }

    @Test
    void deploymentRequiresHostCapacity() {
        declareAll();
        expectSuccess(put("/api/v1/applications/shop", APPLICATION.replace("2", "5")));
        expectProblem(post("/api/v1/deployments", DEPLOYMENT), 409, "insufficient-capacity", "application");
        expectSuccess(put("/api/v1/applications/shop", APPLICATION.replace("2", "4")));
        expectSuccess(post("/api/v1/deployments", DEPLOYMENT));
    }

    @Test
    void deploymentRequiresAtLeastOneInstance() {
        declareAll();
        expectSuccess(put("/api/v1/applications/shop", APPLICATION.replace("2", "0")));
        expectProblem(post("/api/v1/deployments", DEPLOYMENT), 422, "validation-failed", "application");
    }

    @Test
    void fetchesInstanceOutputFromHost() throws IOException {
        HttpServer agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.createContext("/api/v1/host/instances/shop-1-a/output", exchange -> {
            byte[] response = "[\"%s\", \"%s\"]"
                    .formatted(
                            exchange.getRequestURI().getQuery(),
                            exchange.getRequestHeaders().getFirst(AgentAddress.HOST_HEADER))
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        agent.start();
        String output = "/api/v1/applications/shop/instances/shop-1-a/output?lines=7";
        try {
            expectSuccess(put(
                    "/api/v1/hosts/box",
                    HOST.replaceFirst(
                            "\"agent\": \"[^\"]*\"",
                            "\"agent\": \"127.0.0.1:" + agent.getAddress().getPort() + "\"")));
            expectProblem(call(HttpMethod.GET, output), 404, "node-not-found", null);
            store.change(change -> {
                change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "made"));
                return Workloads.putInstances(change, List.of(INSTANCE)).getFirst();
            });
            assertThat(get(output)).bodyJson().isLenientlyEqualTo("[\"lines=7\", \"box\"]");
            expectProblem(call(HttpMethod.GET, output.replace("7", "0")), 422, "validation-failed", "lines");
        } finally {
            agent.stop(0);
        }
        expectProblem(call(HttpMethod.GET, output), 503, "service-unavailable", null);
    }

    @Test
    void clusterAndApplicationChangeIndependently() {
        declareAll();
        String declaration = """
                {"drainTimeout": "7s"}""";
        expectSuccess(put("/api/v1/clusters/shop", declaration));
        assertThat(get("/api/v1/applications/shop")).hasStatus(HttpStatus.OK);
        expectSuccess(delete("/api/v1/applications/shop"));
        assertThat(get("/api/v1/clusters/shop")).hasStatus(HttpStatus.OK);
    }

    @Test
    void scalesOneRegionOrItsAutoscalingMinimum() {
        String scale = "/api/v1/applications/shop/regions/eu/scale";
        expectSuccess(put("/api/v1/applications/shop", APPLICATION));
        String before = etag(get(scale));

        expectSuccess(put(scale, "{\"nodes\": 5}").header("If-Match", before));

        assertThat(body(get("/api/v1/applications/shop"))).contains("\"nodes\":5");
        assertThat(put(scale, "{\"nodes\": 6}").header("If-Match", before)).hasStatus(412);
        assertThat(put("/api/v1/applications/shop/regions/us/scale", "{\"nodes\": 1}"))
                .hasStatus(404);

        expectSuccess(put("/api/v1/applications/shop", """
                {"regions": {"eu": {"nodes": 2, "scaling": {"max": 4, "nodeRate": 100}}}}"""));
        expectSuccess(put(scale, "{\"nodes\": 3}"));

        assertThat(body(get("/api/v1/applications/shop"))).contains("\"min\":3", "\"nodes\":2");
        assertThat(body(get(scale))).isEqualTo("{\"nodes\":3}");
        assertThat(put(scale, "{\"nodes\": 5}")).hasStatus(422);
    }
}
