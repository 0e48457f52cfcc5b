package dev.holdfast.region.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout.Stage;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.declaration.AppliedBackups;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.store.RegionResources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

class ResourceStatusApiTest extends ApiTest {

    private static final ClusterId ORDERS_ID = new ClusterId("orders");

    @AfterEach
    void startWorkloadController(@Autowired Controllers controllers) {
        TestControllers.named(controllers, "deployments").start();
    }

    @BeforeEach
    void declareAll(@Autowired Controllers controllers) {
        // The real controller wakes on every write, and would remove the instances under test.
        TestControllers.named(controllers, "deployments").stop();
        declareShop();
        declareOrders();
        expectSuccess(patch("/api/v1/clusters/shop", """
                {"restart": {"url": "http://deployer/{node}", "authorization": "Bearer SECRET"}}"""));
        expectSuccess(put("/api/v1/hosts/box", """
                {"region": "eu", "zone": "a", "agent": "10.0.0.9:9401"}"""));
        expectSuccess(put("/api/v1/clusters/app", "{}"));
        expectSuccess(put("/api/v1/applications/app", """
                {"regions": {"eu": {"nodes": 1, "environment": {"TOKEN": "SECRET"}}}}"""));
        expectSuccess(put("/api/v1/safety-rules/keep", "{\"controls\": [\"eu/shop\"], \"atLeast\": 1}"));
    }

    private JsonNode read(String path) {
        return HoldfastJson.jsonMapper().readTree(body(get("/api/v1/" + path)));
    }

    /** Returns the status and the reason of a condition, such as {@code TRUE SERVING}. */
    private String condition(String path, String type) {
        JsonNode condition = read(path)
                .requiredAt("/status/conditions")
                .valueStream()
                .filter(each -> each.required("type").asString().equals(type))
                .findFirst()
                .orElseThrow();
        return condition.required("status").asString() + " "
                + condition.required("reason").asString();
    }

    private void bringIntoService(String node) {
        setVerdict(node, HealthStatus.HEALTHY, 0);
        markSynchronized(node, 0);
    }

    private void addInstance() {
        expectSuccess(put("/api/v1/nodes/app-1-a", """
                {"cluster": "app", "region": "eu", "zone": "a", "address": "10.0.0.9:20000", "labels": {"release": "1"}}"""));
        store.change(change -> {
            change.record(JournalEntry.of(EventType.INSTANCES_CHANGED, "test", "created"));
            return change.put(
                    RegionResources.INSTANCE,
                    new Instance(
                            new NodeId("app-1-a"),
                            new ClusterId("app"),
                            1,
                            new RegionId("eu"),
                            new HostId("box"),
                            20_000,
                            Instance.State.RUNNING,
                            change.now(),
                            false,
                            Revision.NONE));
        });
        bringIntoService("app-1-a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"regions", "hosts", "clusters", "nodes", "applications", "safety-rules"})
    void putAcceptsEverySpecUnchanged(String kind) {
        addInstance();
        expectSuccess(put("/api/v1/nodes/shop-2/admin-state", "{\"adminState\": \"DRAINING\"}"));
        Revision before = revision();

        assertThat(read(kind).required("items")).isNotEmpty().allSatisfy(resource -> {
            assertThat(resource.propertyNames()).containsExactlyInAnyOrder("id", "version", "spec", "status");
            assertThat(resource.at("/status/observedVersion")).isEqualTo(resource.required("version"));
            assertThat(resource.toString()).doesNotContain("SECRET");
            String path = "/api/v1/" + kind + "/" + resource.required("id").asString();
            assertThat(expectSuccess(put(path, resource.required("spec").toString())
                            .header("If-Match", "\"" + resource.required("version") + "\"")))
                    .hasStatus(HttpStatus.OK);
        });
        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void nodeConditionNamesWhyItReceivesNoTraffic() {
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("FALSE NO_VERDICT");
        bringIntoService("shop-1");
        bringIntoService("shop-2");
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("TRUE SERVING");
        expectSuccess(patch("/api/v1/nodes/shop-1", "{\"weight\": 0}"));
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("FALSE ZERO_WEIGHT");
        setVerdict("shop-1", HealthStatus.UNHEALTHY, 1);
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("FALSE UNHEALTHY");
        expectSuccess(put("/api/v1/nodes/shop-1/admin-state", "{\"adminState\": \"MAINTENANCE\"}"));
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("FALSE MAINTENANCE");
    }

    @Test
    void clusterIsHealthyOnlyWithAHealthyVerdictOnEveryEnabledNode() {
        assertThat(condition("clusters/app", "HEALTHY")).isEqualTo("UNKNOWN NO_NODES");
        assertThat(condition("clusters/shop", "READY")).isEqualTo("FALSE NO_SERVING_NODE");
        bringIntoService("shop-1");
        assertThat(condition("clusters/shop", "READY")).isEqualTo("TRUE SERVING");
        assertThat(condition("clusters/shop", "HEALTHY")).isEqualTo("UNKNOWN HEALTH_UNKNOWN");
        setVerdict("shop-2", HealthStatus.UNHEALTHY, 1);
        assertThat(condition("clusters/shop", "HEALTHY")).isEqualTo("FALSE NODES_UNHEALTHY");
        assertThat(condition("regions/eu", "HEALTHY")).isEqualTo("FALSE NODES_UNHEALTHY");
        expectSuccess(put("/api/v1/nodes/shop-2/admin-state", "{\"adminState\": \"MAINTENANCE\"}"));
        assertThat(condition("clusters/shop", "HEALTHY")).isEqualTo("TRUE NODES_HEALTHY");
    }

    @ParameterizedTest
    @CsvSource({
        "STEADY, HEALTHY, TRUE SERVING",
        "STEADY, UNHEALTHY, FALSE UNHEALTHY",
        "SUSPECTED, HEALTHY, UNKNOWN SUSPECTED",
        "SUSPECTED, UNHEALTHY, FALSE SUSPECTED",
        "FENCING, HEALTHY, FALSE FENCING"
    })
    void databaseIsReadyOnlyThroughItsPrimary(FailoverPhase phase, HealthStatus primary, String expected) {
        bringIntoService("pg-2");
        setVerdict("pg-1", primary, 0);
        store.change(change -> {
            change.record(JournalEntry.of(EventType.FAILOVER_STARTED, "test", "changed")
                    .about(ORDERS_ID));
            ClusterPrimary stored = change.primary(ORDERS_ID).orElseThrow();
            return change.put(stored.with(stored.record().withPhase(phase).withFencingToken(new FencingToken(1, 2))));
        });

        assertThat(condition("clusters/orders", "READY")).isEqualTo(expected);
    }

    @Test
    void routesAreAppliedOnceANodeServesOrNoneIsAboutTo() {
        expectSuccess(put("/api/v1/clusters/web", """
                {"routes": [{"host": "web.example"}],
                 "nodes": [{"id": "web-1", "region": "eu", "zone": "a", "address": "10.0.0.8:80"}]}"""));
        assertThat(condition("clusters/web", "ROUTES_APPLIED")).isEqualTo("FALSE NODES_JOINING");

        bringIntoService("web-1");
        assertThat(condition("clusters/web", "ROUTES_APPLIED")).isEqualTo("TRUE APPLIED");

        setVerdict("web-1", HealthStatus.UNHEALTHY, 1);
        assertThat(condition("clusters/web", "ROUTES_APPLIED")).isEqualTo("TRUE APPLIED");
    }

    @Test
    void parametersAreAppliedOnlyByARolloutOfTheSameValuesToEveryNode() {
        assertThat(condition("clusters/orders", "PARAMETERS_APPLIED")).isEqualTo("TRUE APPLIED");
        expectSuccess(patch("/api/v1/clusters/orders", """
                {"parameters": {"max_connections": 200, "synchronous_commit": true}}"""));
        String digest = ServerParameters.digest(Map.of("max_connections", "200", "synchronous_commit", "on"));
        Set<NodeId> nodes = store.read(
                view -> view.nodesOf(ORDERS_ID).stream().map(Node::id).collect(Collectors.toSet()));

        assertThat(afterRollout("earlier", Stage.DONE, nodes)).isEqualTo("UNKNOWN NOT_STARTED");
        assertThat(afterRollout(digest, Stage.RUNNING, Set.of())).isEqualTo("FALSE ROLLING_OUT");
        assertThat(afterRollout(digest, Stage.STOPPED, Set.of())).isEqualTo("FALSE REJECTED");
        assertThat(afterRollout(digest, Stage.DONE, Set.of(new NodeId("pg-1")))).isEqualTo("FALSE ROLLING_OUT");
        assertThat(afterRollout(digest, Stage.DONE, nodes)).isEqualTo("TRUE APPLIED");
    }

    private String afterRollout(String digest, Stage stage, Set<NodeId> appliedOn) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.PARAMETERS_ROLLED_OUT, "test", "changed")
                    .about(ORDERS_ID));
            ClusterPrimary stored = change.primary(ORDERS_ID).orElseThrow();
            Rollout rollout = new Rollout(digest, Set.of(), stage, "", appliedOn, 0);
            FencingToken token = stored.record().fencingToken();
            return change.put(stored.with(stored.record()
                    .with(MaintenanceTasks.NONE.with(rollout))
                    .withFencingToken(new FencingToken(token.epoch(), token.step() + 1))));
        });
        return condition("clusters/orders", "PARAMETERS_APPLIED");
    }

    @Test
    void backupsAreAppliedOnlyByACheckOfTheSameSettings() {
        expectSuccess(
                patch("/api/v1/clusters/orders", "{\"backup\": {\"repository\": {\"directory\": \"/backups\"}}}"));
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "changed")
                    .about(ORDERS_ID));
            var settings =
                    change.cluster(ORDERS_ID).orElseThrow().spec().backup().orElseThrow();
            return change.put(
                    AppliedBackups.TYPE, new AppliedBackups(ORDERS_ID, settings, true, List.of(), Revision.NONE));
        });
        assertThat(condition("clusters/orders", "BACKUPS_APPLIED")).isEqualTo("TRUE APPLIED");

        expectSuccess(
                patch("/api/v1/clusters/orders", "{\"backup\": {\"secondRepository\": {\"directory\": \"/second\"}}}"));
        assertThat(condition("clusters/orders", "BACKUPS_APPLIED")).isEqualTo("UNKNOWN NOT_CONFIRMED");
    }

    @Test
    void ownershipIsExclusiveAndEndsWithTheResource() {
        expectSuccess(put("/api/v1/clusters/blog?owner=helm/a", "{}"));
        expectSuccess(put("/api/v1/clusters/blog", "{\"drainTimeout\": \"5s\"}"));
        assertThat(put("/api/v1/clusters/blog?owner=helm/b", "{}"))
                .hasStatus(HttpStatus.CONFLICT)
                .bodyText()
                .contains("owned-by-other", "helm/a");
        assertThat(read("clusters/blog").at("/spec/drainTimeout").asString()).isEqualTo("5s");
        assertThat(read("ownerships?owner=helm/a").findValuesAsString("id")).containsExactly("blog");

        expectSuccess(put("/api/v1/clusters/blog?owner=helm/b&takeOwnership=true", "{}"));
        assertThat(read("ownerships?owner=helm/a").path("items")).isEmpty();

        expectSuccess(delete("/api/v1/clusters/blog"));
        expectSuccess(put("/api/v1/clusters/blog", "{}"));
        assertThat(read("ownerships").path("items")).isEmpty();
    }

    @Test
    void applicationIsReadyOnlyWithItsDesiredInstances() {
        assertThat(condition("applications/app", "READY")).isEqualTo("FALSE INSTANCES_MISSING");
        assertThat(condition("applications/app", "DEPLOYED")).isEqualTo("FALSE NO_DEPLOYMENT");
        addInstance();
        assertThat(condition("applications/app", "READY")).isEqualTo("TRUE INSTANCES_READY");
        expectSuccess(put("/api/v1/applications/app/regions/eu/scale", "{\"nodes\": 2}"));
        assertThat(condition("applications/app", "READY")).isEqualTo("FALSE INSTANCES_MISSING");
    }

    @Test
    void overriddenSafetyRuleIsNotSatisfied() {
        assertThat(condition("safety-rules/keep", "SATISFIED")).isEqualTo("TRUE ENOUGH_CONTROLS_ON");
        expectSuccess(
                put("/api/v1/routing-controls/eu/shop?override=keep", "{\"state\": \"OFF\", \"reason\": \"test\"}"));
        assertThat(condition("safety-rules/keep", "SATISFIED")).isEqualTo("FALSE TOO_FEW_CONTROLS_ON");
        assertThat(condition("nodes/shop-1", "READY")).isEqualTo("FALSE ROUTING_CONTROL_OFF");
    }

    @ParameterizedTest
    @CsvSource({
        "nodes/shop-1, READY",
        "clusters/shop, READY",
        "clusters/shop, HEALTHY",
        "clusters/orders, READY",
        "regions/eu, HEALTHY",
        "hosts/box, HEALTHY",
        "applications/app, READY"
    })
    void conditionBecomesUnknownWhenObserversFallSilent(String path, String type, @Autowired SettableClock clock) {
        addInstance();
        List.of("shop-1", "shop-2", "pg-1", "pg-2", "pg-3").forEach(this::bringIntoService);
        ObserverId observer = new ObserverId("health-1");
        store.heartbeat(observer, "eu/a", 1);
        try {
            assertThat(condition(path, type)).startsWith("TRUE");

            clock.advance(Duration.ofMinutes(1));

            assertThat(condition(path, type)).isEqualTo("UNKNOWN HEALTH_UNKNOWN");
        } finally {
            store.change(change -> {
                change.deleteObserver(observer);
                return true;
            });
        }
    }
}
