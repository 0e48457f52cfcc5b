package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.region.ApiTest;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester.MockMvcRequestBuilder;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import tools.jackson.databind.JsonNode;

/** Tests clusters with a primary, using cluster {@code orders} with primary {@code pg-1}. */
class PostgresClustersApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/orders";

    @BeforeEach
    void declare() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        declareOrders();
    }

    @Test
    void returnsPrimaryAndNodeRoles() {
        expectSuccess(patch("/api/v1/nodes/pg-2", "{\"priority\": 200, \"nofailover\": true}"));
        pause();

        assertThat(get(PATH)).bodyJson().isLenientlyEqualTo("""
                {"status": {
                  "primary": {"phase": "STEADY", "epoch": 1, "primary": "pg-1",
                              "paused": {"by": "me", "reason": "upgrade", "since": "2026-01-01T00:00:00Z"}},
                  "nodes": [
                    {"id": "pg-1", "status": {"role": "PRIMARY"}, "spec": {"agent": "10.0.0.1:8008", "priority": 100}},
                    {"id": "pg-2", "status": {"role": "STANDBY"}, "spec": {"priority": 200, "nofailover": true}},
                    {"id": "pg-3", "status": {"role": "STANDBY"}, "spec": {"priority": 100, "nofailover": false}}]}}""");
    }

    @Test
    void omitsPostgresFieldsForOtherClusters() {
        declareShop();
        assertThat(get("/api/v1/clusters/shop"))
                .bodyJson()
                .hasPath("$.status.nodes[0].spec")
                .doesNotHavePath("$.status.primary")
                .doesNotHavePath("$.status.nodes[0].spec.agent");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"address\": \"10.0.0.1:5432\" | \"address\": \"10.0.0.9:5432\" | nodes[0].address",
                "\"id\": \"pg-1\", | \"id\": \"pg-1\", \"adminState\": \"DRAINING\", | nodes[0].adminState",
                "\"id\": \"pg-1\", | \"id\": \"pg-1\", \"adminState\": \"MAINTENANCE\", | nodes[0].adminState",
                "\"id\": \"pg-1\", | \"id\": \"pg-9\", | nodes"
            })
    void clusterDeclarationCannotMoveDisableOrRemovePrimary(String from, String to, String field) {
        Revision before = revision();
        MvcTestResult rejected = expectProblem(put(PATH, ORDERS.replace(from, to)), 409, "node-is-primary", field);
        assertThat(body(rejected)).contains("switch over to another node first");
        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void nodeRequestsCannotMoveDisableOrDeletePrimary() {
        String node = "/api/v1/nodes/pg-1";
        expectProblem(patch(node, "{\"address\": \"10.0.0.9:5432\"}"), 409, "node-is-primary", "address");
        expectProblem(patch(node, "{\"adminState\": \"MAINTENANCE\"}"), 409, "node-is-primary", "adminState");
        expectProblem(
                put(node + "/admin-state", "{\"adminState\": \"DRAINING\"}"), 409, "node-is-primary", "adminState");
        expectProblem(
                put(node + "/admin-state?force=true", "{\"adminState\": \"MAINTENANCE\", \"reason\": \"must\"}"),
                409,
                "node-is-primary",
                "adminState");
        expectProblem(delete(node), 409, "node-is-primary", null);
        expectSuccess(patch(node, "{\"labels\": {\"rack\": \"r7\"}, \"adminState\": \"ENABLED\"}"));
    }

    @Test
    void allowsStandbyChangesWhileEnoughStandbysRemain() {
        expectSuccess(patch("/api/v1/nodes/pg-2", "{\"address\": \"10.0.0.9:5432\"}"));
        expectSuccess(put("/api/v1/nodes/pg-3/admin-state", "{\"adminState\": \"DRAINING\"}"));
        assertThat(node("pg-3").adminState()).isEqualTo(AdminState.DRAINING);
        expectSuccess(delete("/api/v1/nodes/pg-3"));

        MvcTestResult rejected = expectProblem(delete("/api/v1/nodes/pg-2"), 409, "cluster-not-ready", null);
        assertThat(body(rejected)).contains("failover.synchronousStandbys");

        expectSuccess(delete(PATH + "?confirm=orders"));
    }

    @Test
    void allowsDrainingLastStandbyWhilePrimaryServes() {
        expectSuccess(patch("/api/v1/nodes/pg-1", "{\"weight\": 0}"));
        setVerdict("pg-1", HealthStatus.HEALTHY, 1);
        setVerdict("pg-2", HealthStatus.HEALTHY, 1);
        markSynchronized("pg-2", 1);
        assertThat(get("/api/v1/nodes/pg-1"))
                .bodyJson()
                .extractingPath("$.status.takesTraffic")
                .isEqualTo(true);

        setVerdict("pg-1", HealthStatus.UNHEALTHY, 1);
        expectProblem(
                put("/api/v1/nodes/pg-2/admin-state", "{\"adminState\": \"DRAINING\"}"),
                409,
                "last-healthy-node",
                null);
        setVerdict("pg-1", HealthStatus.HEALTHY, 1);
        expectSuccess(put("/api/v1/nodes/pg-2/admin-state", "{\"adminState\": \"DRAINING\"}"));
    }

    @Test
    void masksHookSecretAndRejectsReuseForOtherServer() {
        expectSuccess(patch(PATH, hook("http://hooks/ask", "Bearer first")));
        assertThat(body(get(PATH))).contains("\"***\"").doesNotContain("Bearer first");
        assertThat(lastEvent().entry().evidence().toString()).doesNotContain("Bearer first");

        expectSuccess(patch(PATH, hook("http://hooks/other", "***")));
        assertThat(secret()).isEqualTo("Bearer first");
        expectProblem(
                patch(PATH, hook("http://elsewhere/ask", "***")),
                422,
                "validation-failed",
                "failover.hooks[0].authorization");
        expectSuccess(patch(PATH, hook("http://hooks/other", "Bearer second")));
        assertThat(secret()).isEqualTo("Bearer second");
        assertThat(lastEvent().entry().evidence().toString())
                .contains("failover.hooks[0].authorization")
                .doesNotContain("Bearer second");
    }

    private static String hook(String url, String authorization) {
        return "{\"type\": \"POSTGRESQL\", \"failover\": {\"hooks\": [{\"name\": \"ask\", \"when\": \"BEFORE\", \"url\": \""
                + url + "\", \"authorization\": \"" + authorization + "\"}]}}";
    }

    private String secret() {
        return store.<Optional<Cluster>>read(view -> view.cluster(new ClusterId("orders")))
                .flatMap(cluster -> cluster.spec().failoverPolicy())
                .flatMap(policy -> policy.hook("ask"))
                .flatMap(FailoverHook::authorization)
                .map(Secret::reveal)
                .orElseThrow();
    }

    @Test
    void storesAndReturnsParameters() {
        expectSuccess(
                put(PATH, ORDERS.replace("\"listeners\"", "\"parameters\": {\"work_mem\": \"16MB\"}, \"listeners\"")));
        assertThat(parameters()).containsExactly(entry("work_mem", "16MB"));

        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"parameters\": {\"max_connections\": \"200\"}}"));
        expectSuccess(patch(PATH, hook("http://hooks/ask", "Bearer first")));
        assertThat(parameters()).containsExactly(entry("max_connections", "200"), entry("work_mem", "16MB"));
        assertThat(get(PATH)).bodyJson().isLenientlyEqualTo("""
                {"spec": {"type": "POSTGRESQL", "parameters": {"max_connections": "200", "work_mem": "16MB"}}}""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE orders SET total = 0",
                "SELECT 1; DROP TABLE orders",
                "SELECT count(*) FROM orders;",
                "selection"
            })
    void consistencyCheckMustBeSingleSelect(String sql) {
        expectProblem(patch(PATH, verification(sql)), 422, "validation-failed", "failover.verification.checks[0].sql");
    }

    @Test
    void storesAndReturnsConsistencyChecks() {
        expectSuccess(patch(PATH, verification("SELECT count(*)\\n  FROM orders")));
        expectSuccess(patch(PATH, hook("http://hooks/ask", "Bearer first")));
        assertThat(get(PATH)).bodyJson().isLenientlyEqualTo("""
                {"spec": {"type": "POSTGRESQL", "failover": {"verification": {"timeout": "5s", "checks": [
                    {"name": "orders-total", "database": "shop", "sql": "SELECT count(*)\\n  FROM orders"}]}}}}""");
    }

    private static String verification(String sql) {
        return "{\"type\": \"POSTGRESQL\", \"failover\": {\"verification\": {\"checks\": [{\"name\": \"orders-total\","
                + " \"database\": \"shop\", \"sql\": \"" + sql + "\"}]}}}";
    }

    @Test
    void rejectsParameterManagedByHoldfast() {
        String field = "parameters.primary_conninfo";
        String bad = "\"parameters\": {\"primary_conninfo\": \"host=elsewhere\"}";
        expectProblem(
                put(PATH, ORDERS.replace("\"listeners\"", bad + ", \"listeners\"")), 422, "validation-failed", field);
        expectProblem(patch(PATH, "{" + bad + "}"), 422, "validation-failed", field);
        assertThat(parameters()).isEmpty();
    }

    private Map<String, String> parameters() {
        return store.<Optional<Cluster>>read(view -> view.cluster(new ClusterId("orders")))
                .flatMap(cluster -> cluster.spec().as(PostgresClusterSpec.class))
                .orElseThrow()
                .parameters();
    }

    @Test
    void rejectsChangeOfClusterKind() {
        declareShop();
        expectProblem(
                put("/api/v1/clusters/shop", ORDERS.replace("pg-", "x-").replace("5000", "5001")),
                409,
                "wrong-kind-of-cluster",
                "type");
        String plain = ORDERS.replace("\"type\": \"POSTGRESQL\", \"listeners\": {\"readWrite\": 5000},", "")
                .replaceAll(", \"agent\": \"[^\"]*\"", "");
        expectProblem(put(PATH, plain), 409, "wrong-kind-of-cluster", "type");
        expectProblem(patch(PATH, "{\"type\": null}"), 400, "unknown-field", "listeners");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"type": "POSTGRESQL", "routes": []} | unknown-field     | routes    | applies only to type HTTP, WEBHOOK
            {"listeners": {}}                    | unknown-field     | listeners | applies only to type POSTGRESQL
            {"webhook": {}}                      | unknown-field     | webhook   | applies only to type WEBHOOK
            {"typ": "POSTGRESQL"}                | unknown-field     | typ       | synchronization, tls, type
            {"type": "POSTGRES"}                 | invalid-value     | type      | must be one of HTTP, POSTGRESQL, WEBHOOK
            {"type": "WEBHOOK"}                  | validation-failed | webhook   | must not be null
            """)
    void acceptsOnlyFieldsOfDeclaredType(String declaration, String code, String field, String message) {
        MvcTestResult response = expectProblem(
                put("/api/v1/clusters/other", declaration), code.equals("validation-failed") ? 422 : 400, code, field);

        assertThat(body(response)).contains(message);
    }

    @Test
    void returnsNoHttpFields() {
        JsonNode spec = HoldfastJson.jsonMapper().readTree(body(get(PATH))).required("spec");

        assertThat(spec.propertyNames())
                .containsExactlyInAnyOrder(
                        "type",
                        "id",
                        "listeners",
                        "failover",
                        "parameters",
                        "bootstrap",
                        "check",
                        "drainTimeout",
                        "hibernated",
                        "discoverZones",
                        "primaryUpdateStrategy",
                        "nodes");
        assertThat(spec.required("check").propertyNames())
                .containsExactlyInAnyOrder("type", "interval", "timeout", "rise", "fall", "jitter");
    }

    @Test
    void validatesPatchesLikeDeclarations() {
        expectProblem(
                patch(
                        PATH,
                        "{\"type\": \"POSTGRESQL\", \"failover\": {\"durability\": \"ASYNC\","
                                + " \"timing\": {\"lease\": \"1s\", \"leaseMargin\": \"2s\"}}}"),
                422,
                "validation-failed",
                "failover.timing.leaseMargin");
        expectProblem(
                patch(PATH, "{\"type\": \"POSTGRESQL\", \"failover\": {\"synchronousStandbys\": 3}}"),
                422,
                "validation-failed",
                "failover.synchronousStandbys");
        expectProblem(patch(PATH, "{\"routes\": [{\"host\": \"a.org\"}]}"), 400, "unknown-field", "routes");
        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"failover\": {\"synchronousStandbys\": 2}}"));
        expectProblem(put("/api/v1/clusters/ledger", ORDERS.replace("pg-", "l-")), 409, "listener-taken", null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"REGION\" | all nodes are in region eu",
                "\"ZONE\" | the loss of zone eu/b would leave one node",
                "\"ZONE\", \"synchronousStandbys\": 2 | a primary in zone eu/b needs 2",
                "\"ZONE\", \"durability\": \"ASYNC\" | requires QUORUM"
            })
    void rejectsUnsatisfiableFailureDomain(String settings, String reason) {
        assertThat(body(expectProblem(
                        patchFailureDomain(settings), 422, "validation-failed", "failover.failureDomain")))
                .contains(reason);
    }

    @Test
    void nodeChangesMustSatisfyFailureDomain() {
        expectSuccess(patchFailureDomain("\"ZONE\", \"onStandbyLoss\": \"DEGRADE\""));
        expectProblem(patch("/api/v1/nodes/pg-1", "{\"zone\": \"b\"}"), 422, "validation-failed", "zone");
        expectProblem(patch("/api/v1/nodes/pg-1", "{\"nofailover\": true}"), 422, "validation-failed", "nofailover");
        expectSuccess(patch("/api/v1/nodes/pg-2", "{\"zone\": \"a\"}"));
        assertThat(body(expectProblem(delete("/api/v1/nodes/pg-3"), 409, "cluster-not-ready", null)))
                .contains("all nodes are in zone eu/a");
        expectSuccess(delete("/api/v1/nodes/pg-2"));
    }

    private MockMvcRequestBuilder patchFailureDomain(String settings) {
        return patch(PATH, "{\"type\": \"POSTGRESQL\", \"failover\": {\"failureDomain\": " + settings + "}}");
    }

    @Test
    void standaloneNodeRequiresDistinctAgent() {
        String node = """
                {"cluster": "orders", "region": "eu", "zone": "a", "address": "10.0.0.4:5432", "agent": "10.0.0.4:8008"}""";
        expectProblem(
                put("/api/v1/nodes/pg-4", node.replace(", \"agent\": \"10.0.0.4:8008\"", "")),
                422,
                "validation-failed",
                "agent");
        expectProblem(
                put("/api/v1/nodes/pg-4", node.replace("0.4:8008", "0.3:8008")), 422, "validation-failed", "agent");
        expectSuccess(put("/api/v1/nodes/pg-4", node));
        declareShop();
        expectProblem(
                patch("/api/v1/nodes/shop-1", "{\"agent\": \"10.0.0.4:8008\"}"), 422, "validation-failed", "agent");
    }

    private void pause() {
        store.change(change -> {
            ClusterPrimary known = change.primary(new ClusterId("orders")).orElseThrow();
            change.record(JournalEntry.of(EventType.FAILOVER_PAUSED, "test", "paused"));
            return change.put(known.withPaused(
                    Optional.of(new ClusterPrimary.Pause("me", "upgrade", Instant.parse("2026-01-01T00:00:00Z")))));
        });
    }

    @Test
    void keepsReportedZoneWhenTheClusterIsDeclaredAgain() {
        String declaration = ORDERS.replace("\"listeners\"", "\"discoverZones\": true, \"listeners\"");
        expectSuccess(put(PATH, declaration));

        expectSuccess(put(PATH + "/nodes/pg-1/zone", "{\"zone\": \"b\"}"));
        assertThat(lastEvent().toString()).contains("Node pg-1 runs in zone b instead of a");
        var reported = revision();
        expectSuccess(put(PATH + "/nodes/pg-1/zone", "{\"zone\": \"b\"}"));
        expectSuccess(put(PATH, declaration));

        assertThat(revision()).isEqualTo(reported);
        assertThat(node("pg-1").zone().value()).isEqualTo("b");
        assertThat(body(put(PATH + "/nodes/pg-1/zone", "{\"zone\": \"c\"}").exchange()))
                .contains("region eu has no zone c");

        expectSuccess(put(PATH, ORDERS));
        assertThat(node("pg-1").zone().value()).isEqualTo("a");
    }

    @Test
    void rejectsReportedZoneWithoutDiscoveryOrForNodeOfAnotherCluster() {
        declareShop();

        assertThat(body(put(PATH + "/nodes/pg-1/zone", "{\"zone\": \"b\"}").exchange()))
                .contains("must be the declared zone a (got b)");
        assertThat(put(PATH + "/nodes/shop-1/zone", "{\"zone\": \"a\"}")).hasStatus(404);
        assertThat(node("pg-1").zone().value()).isEqualTo("a");
    }

    @Test
    void allowsSingleNodeOnlyIfItMayCommitAlone() {
        expectSuccess(delete("/api/v1/nodes/pg-3"));
        assertThat(delete("/api/v1/nodes/pg-2")).hasStatus(409);

        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"failover\": {\"onStandbyLoss\": \"DEGRADE\"}}"));
        expectSuccess(delete("/api/v1/nodes/pg-2"));

        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"drainTimeout\": \"1s\"}"));
        assertThat(body(patch(PATH, "{\"type\": \"POSTGRESQL\", \"failover\": null}")
                        .exchange()))
                .contains("set failover.onStandbyLoss to DEGRADE");
    }

    @Test
    void reportsHibernationAsTheReasonForNotBeingReady() {
        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"hibernated\": true}"));

        assertThat(get(PATH))
                .bodyJson()
                .extractingPath("$.status.conditions[0].reason")
                .isEqualTo("HIBERNATED");
        assertThat(body(get(PATH))).as("nothing for apply --wait").doesNotContain("_APPLIED");
    }
}
