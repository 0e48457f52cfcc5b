package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.SettableClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class NodesApiTest extends ApiTest {

    private static final String THIRD = """
            {"cluster": "shop", "region": "eu", "zone": "a", "address": "10.0.0.3:8080"}""";

    @BeforeEach
    void declareCluster() {
        declareShop();
    }

    @Test
    void showsWhetherNodeOfNPlusOneClusterIsSpare() {
        expectSuccess(put("/api/v1/clusters/pool", """
                {"spares": {}, "nodes": [
                  {"id": "pool-1", "region": "eu", "zone": "a", "address": "10.0.1.1:80"},
                  {"id": "pool-2", "region": "eu", "zone": "a", "address": "10.0.1.2:80", "spare": true}]}"""));

        assertThat(get("/api/v1/nodes/pool-1"))
                .bodyJson()
                .extractingPath("$.spec.spare")
                .isEqualTo(false);
        assertThat(get("/api/v1/nodes/pool-2"))
                .bodyJson()
                .extractingPath("$.spec.spare")
                .isEqualTo(true);
        assertThat(get("/api/v1/nodes/pool-2"))
                .bodyJson()
                .extractingPath("$.status.role")
                .isEqualTo("SPARE");
    }

    @Test
    void addsNodeInSynchronizingPhase() {
        String clusterBefore = etag(get("/api/v1/clusters/shop"));
        MvcTestResult added = put("/api/v1/nodes/shop-3", THIRD).exchange();
        assertThat(added).hasStatus(HttpStatus.CREATED);
        assertThat(added).bodyJson().extractingPath("$.status.phase").isEqualTo("SYNCHRONIZING");
        assertThat(added).bodyJson().extractingPath("$.status.takesTraffic").isEqualTo(false);
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.NODE_DECLARED);
        // Replacing the cluster from a stale copy would silently remove the new node.
        expectProblem(
                put("/api/v1/clusters/shop", SHOP).header("If-Match", clusterBefore), 412, "stale-version", "If-Match");
        Revision before = revision();
        assertThat(put("/api/v1/nodes/shop-3", THIRD)).hasStatus(HttpStatus.OK);
        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void patchesAndDeletesANode() {
        MvcTestResult patched =
                expectSuccess(patch("/api/v1/nodes/shop-1", "{\"weight\": 7, \"labels\": {\"tier\": \"gold\"}}"));
        assertThat(patched).bodyJson().extractingPath("$.spec.weight").isEqualTo(7);
        assertThat(lastEvent().entry().evidence())
                .isEqualTo(Map.of("labels.tier", Map.of("to", "gold"), "weight", Map.of("from", 1, "to", 7)));
        assertThat(delete("/api/v1/nodes/shop-1")).hasStatus(HttpStatus.NO_CONTENT);
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.NODE_DELETED);
        expectProblem(delete("/api/v1/nodes/shop-1"), 404, "node-not-found", null);
    }

    @Test
    void rejectsInvalidNode() {
        expectProblem(
                put("/api/v1/nodes/n", "{\"region\": \"eu\", \"zone\": \"a\", \"address\": \"h:1\"}"),
                422,
                "validation-failed",
                "cluster");
        expectProblem(put("/api/v1/nodes/n", THIRD.replace("shop", "none")), 422, "validation-failed", "cluster");
        expectProblem(put("/api/v1/nodes/n", THIRD.replace("eu", "us")), 422, "validation-failed", "region");
        expectProblem(put("/api/v1/nodes/n", THIRD.replace("\"a\"", "\"z\"")), 422, "validation-failed", "zone");
        expectProblem(
                put("/api/v1/nodes/n", THIRD.replace("10.0.0.3", "10.0.0.2")), 422, "validation-failed", "address");
        expectProblem(put("/api/v1/nodes/n", THIRD.replace("{", "{\"id\": \"m\",")), 422, "validation-failed", "id");
        expectSuccess(put("/api/v1/clusters/cart", "{}"));
        expectProblem(
                put("/api/v1/nodes/shop-1", THIRD.replace("\"shop\"", "\"cart\"")),
                409,
                "node-in-other-cluster",
                "cluster");
    }

    @Test
    void setsTheAdminState() {
        String path = "/api/v1/nodes/shop-1/admin-state";
        MvcTestResult set = expectSuccess(put(path, "{\"adminState\": \"DRAINING\", \"reason\": \"disk\"}"));
        assertThat(set).bodyJson().extractingPath("$.status.adminState").isEqualTo("DRAINING");
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.NODE_ADMIN_STATE_CHANGED);
        assertThat(lastEvent().entry().evidence())
                .isEqualTo(Map.of("from", "ENABLED", "to", "DRAINING", "reason", "disk"));
        Revision before = revision();
        assertThat(put(path, "{\"adminState\": \"DRAINING\"}")).hasStatus(HttpStatus.OK);
        assertThat(revision()).isEqualTo(before);
        expectProblem(put(path, "{}"), 422, "validation-failed", "adminState");
        expectProblem(put(path, "{\"adminState\": \"GONE\"}"), 400, "invalid-value", "adminState");
        expectProblem(
                put(path, "{\"adminState\": \"ENABLED\", \"reason\": \"\\u0007\"}"),
                422,
                "validation-failed",
                "reason");
        expectProblem(
                put("/api/v1/nodes/none/admin-state", "{\"adminState\": \"ENABLED\"}"), 404, "node-not-found", null);
    }

    @Test
    void adminStateChangeOfLastServingNodeRequiresForce() {
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        markSynchronized("shop-1", 0);
        setVerdict("shop-2", HealthStatus.HEALTHY, 0);
        markSynchronized("shop-2", 0);
        String out = "{\"adminState\": \"MAINTENANCE\", \"reason\": \"hardware failure\"}";
        expectSuccess(put("/api/v1/nodes/shop-2/admin-state", out));
        Revision before = revision();
        String path = "/api/v1/nodes/shop-1/admin-state";
        expectProblem(put(path, out), 409, "last-healthy-node", null);
        expectProblem(put(path, "{\"adminState\": \"DRAINING\"}"), 409, "last-healthy-node", null);
        expectProblem(put(path + "?force=true", "{\"adminState\": \"DRAINING\"}"), 422, "validation-failed", "reason");
        assertThat(mvc.put()
                        .uri(path + "?force=true")
                        .header("Authorization", "Bearer operate-token")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(out))
                .hasStatus(HttpStatus.FORBIDDEN);
        assertThat(lastEvent().entry().typeName()).isEqualTo("ACCESS_DENIED");
        assertThat(revision()).isEqualTo(before.next());
        expectSuccess(put(path + "?force=true", out));
        assertThat(lastEvent().entry().evidence()).containsKey("forced");
        assertThat(node("shop-1").adminState()).isEqualTo(AdminState.MAINTENANCE);
    }

    @Test
    void disablingOrDeletingLastServingNodeRequiresForce() {
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        markSynchronized("shop-1", 0);
        String path = "/api/v1/nodes/shop-1";
        Revision before = revision();
        for (String change :
                List.of("{\"adminState\": \"MAINTENANCE\"}", "{\"weight\": 0}", "{\"address\": \"10.0.0.9:8080\"}")) {
            expectProblem(patch(path, change), 409, "last-healthy-node", null);
        }
        expectProblem(put(path, THIRD.replace("}", ", \"adminState\": \"DRAINING\"}")), 409, "last-healthy-node", null);
        expectProblem(delete(path), 409, "last-healthy-node", null);
        expectProblem(delete(path + "?force=true"), 422, "validation-failed", "reason");
        assertThat(mvc.delete().uri(path + "?force=true&reason=fire").header("Authorization", "Bearer operate-token"))
                .hasStatus(HttpStatus.FORBIDDEN);
        assertThat(lastEvent().entry().typeName()).isEqualTo("ACCESS_DENIED");
        assertThat(revision()).isEqualTo(before.next());

        expectSuccess(patch(path, "{\"weight\": 5}"));
        expectSuccess(patch(path + "?force=true&reason=fire", "{\"weight\": 0}"));
        assertThat(lastEvent().entry().evidence())
                .containsEntry("reason", "fire")
                .containsKey("forced");
        expectSuccess(patch(path, "{\"weight\": 1}"));
        expectSuccess(delete(path + "?force=true&reason=fire"));
        assertThat(lastEvent().entry().evidence())
                .containsEntry("reason", "fire")
                .containsKey("forced");
    }

    @Test
    void nonServingNodeCanEnterMaintenanceWithoutForce() {
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        markSynchronized("shop-1", 0);
        setVerdict("shop-2", HealthStatus.UNHEALTHY, 1);
        expectSuccess(put("/api/v1/nodes/shop-2/admin-state", "{\"adminState\": \"MAINTENANCE\"}"));
        assertThat(lastEvent().entry().evidence()).doesNotContainKey("forced");
    }

    @Test
    void nodeSynchronizesAgainAfterMaintenance() {
        for (String id : List.of("shop-1", "shop-2")) {
            setVerdict(id, HealthStatus.HEALTHY, 0);
            markSynchronized(id, 0);
        }
        String path = "/api/v1/nodes/shop-1/admin-state";
        expectSuccess(put(path, "{\"adminState\": \"DRAINING\"}"));
        assertThat(node("shop-1").synchronizedIn()).isPresent();
        expectSuccess(put(path, "{\"adminState\": \"MAINTENANCE\"}"));
        // Otherwise the node would synchronize again immediately.
        setVerdict("shop-1", HealthStatus.UNHEALTHY, 1);
        expectSuccess(put(path, "{\"adminState\": \"ENABLED\"}"));
        assertThat(node("shop-1").synchronizedIn()).isEmpty();
        assertThat(node("shop-1").adminState()).isEqualTo(AdminState.ENABLED);
    }

    @Test
    void filtersNodeList() {
        expectSuccess(put("/api/v1/nodes/shop-3", THIRD));
        setVerdict("shop-3", HealthStatus.UNHEALTHY, 1);
        expectSuccess(put("/api/v1/nodes/shop-2/admin-state", "{\"adminState\": \"DRAINING\"}"));
        assertThat(listNodeIds("")).containsExactly("shop-1", "shop-2", "shop-3");
        assertThat(listNodeIds("?zone=a")).containsExactly("shop-1", "shop-3");
        assertThat(listNodeIds("?zone=a&health=UNKNOWN")).containsExactly("shop-1");
        assertThat(listNodeIds("?adminState=DRAINING&cluster=shop&region=eu")).containsExactly("shop-2");
        assertThat(listNodeIds("?health=UNHEALTHY")).containsExactly("shop-3");
        assertThat(listNodeIds("?cluster=none")).isEmpty();
        assertThat(listNodeIds("?limit=1&after=shop-1")).containsExactly("shop-2");
        expectProblem(call(HttpMethod.GET, "/api/v1/nodes?health=FINE"), 400, "malformed-request", "health");
    }

    private Iterable<Object> listNodeIds(String query) {
        return com.jayway.jsonpath.JsonPath.<java.util.List<Object>>read(
                body(get("/api/v1/nodes" + query)), "$.items[*].id");
    }

    @Test
    void healthIsUnknownWhileNoObserverRuns(@Autowired SettableClock clock) {
        ObserverId observer = new ObserverId("health-1");
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        store.heartbeat(observer, "eu/a", 1);
        try {
            assertThat(body(get("/api/v1/nodes/shop-1"))).contains("\"health\":\"HEALTHY\"");

            clock.advance(Duration.ofMinutes(1));

            for (String path : List.of("nodes/shop-1", "nodes", "clusters/shop")) {
                assertThat(body(get("/api/v1/" + path))).doesNotContain("\"health\":\"HEALTHY\"");
            }
        } finally {
            store.change(change -> {
                change.deleteObserver(observer);
                return true;
            });
        }
    }
}
