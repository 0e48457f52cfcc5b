package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.region.ApiTest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Requests that take nodes, routes, listeners or backups away from a cluster that is in service. */
class RemovalsApiTest extends ApiTest {

    private static final String SHOP_PATH = "/api/v1/clusters/shop";
    private static final String ORDERS_PATH = "/api/v1/clusters/orders";
    private static final String FORCE = "?force=true&reason=retired";

    @BeforeEach
    void declareServingCluster() {
        declareShop();
        for (String node : List.of("shop-1", "shop-2")) {
            setVerdict(node, HealthStatus.HEALTHY, 1);
            markSynchronized(node, 1);
        }
    }

    @Test
    void rejectsThePatchOfAClientThatSendsEmptyLists() {
        Revision before = revision();

        MvcTestResult result = expectProblem(
                patch(SHOP_PATH, "{\"balancing\": {\"policy\": \"LEAST_REQUEST\"}, \"routes\": [], \"nodes\": []}"),
                409,
                "last-healthy-node",
                "nodes");

        assertThat(body(result)).contains("(shop-1, shop-2)", "all routes (shop.example.com/)", "force=true");
        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void emptyDeclarationNeedsForceAndAReason() {
        expectProblem(put(SHOP_PATH + "?dryRun=true", "{}"), 409, "last-healthy-node", "routes");
        expectProblem(put(SHOP_PATH + "?confirm=shop", "{}"), 409, "last-healthy-node", "nodes");
        expectProblem(put(SHOP_PATH + "?force=true", "{}"), 422, "validation-failed", "reason");

        expectSuccess(put(SHOP_PATH + FORCE, "{}"));

        assertThat(lastEvent().entry().evidence())
                .containsEntry("reason", "retired")
                .containsKey("forced");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'id': 'shop-1', 'address': '10.0.0.1:8080', 'weight': 0",
                "'id': 'shop-1', 'address': '10.0.0.1:8080', 'adminState': 'DRAINING'",
                "'id': 'shop-1', 'address': '10.0.0.9:8080'",
                "'id': 'shop-3', 'address': '10.0.0.3:8080'"
            })
    void rejectsADeclarationWhoseNodesCannotServe(String node) {
        expectProblem(patch(SHOP_PATH, onlyNode(node)), 409, "last-healthy-node", "nodes");
    }

    @Test
    void allowsRemovalsThatLeaveAServingNodeAndARoute() {
        expectSuccess(patch(SHOP_PATH, onlyNode("'id': 'shop-1', 'address': '10.0.0.1:8080'")));
        expectSuccess(patch(SHOP_PATH, "{\"routes\": [{\"host\": \"store.example.com\"}]}"));
    }

    @Test
    void rejectsLabelsThatLeaveTheRoutesWithoutAServingNode() {
        String blueRoute = "{\"routes\": [{\"host\": \"shop.example.com\", \"nodes\": {\"color\": \"blue\"}}]}";
        String node = "/api/v1/nodes/shop-1";

        assertThat(body(expectProblem(patch(SHOP_PATH, blueRoute), 409, "last-healthy-node", "routes")))
                .contains("selects", "(shop-1, shop-2)");

        expectSuccess(patch(node, "{\"labels\": {\"color\": \"blue\"}}"));
        expectSuccess(patch(SHOP_PATH, blueRoute));
        expectProblem(patch(node, "{\"labels\": null}"), 409, "last-healthy-node", null);
        expectProblem(delete(node), 409, "last-healthy-node", null);
        expectSuccess(delete("/api/v1/nodes/shop-2"));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNHEALTHY", "UNKNOWN"})
    void protectsAClusterThatIsNotKnownToBeHealthy(HealthStatus status) {
        for (String node : List.of("shop-1", "shop-2")) {
            store.change(change -> {
                NodeHealth health = change.health(new NodeId(node)).orElseThrow();
                change.record(JournalEntry.of(EventType.NODE_BECAME_UNHEALTHY, "test", "down")
                        .about(new ClusterId("shop"), health.node()));
                return change.put(new NodeHealth(
                        health.node(),
                        status,
                        Optional.of(HealthStatus.UNHEALTHY),
                        1,
                        change.now(),
                        "",
                        health.version(),
                        false));
            });
        }

        expectProblem(patch(SHOP_PATH, "{\"nodes\": null}"), 409, "last-healthy-node", "nodes");
        expectProblem(patch(SHOP_PATH, "{\"routes\": null}"), 409, "last-route", "routes");
        expectProblem(delete(SHOP_PATH), 409, "confirmation-required", "confirm");
        expectSuccess(delete("/api/v1/nodes/shop-2"));
        expectProblem(delete("/api/v1/nodes/shop-1"), 409, "last-healthy-node", null);
        expectSuccess(patch(SHOP_PATH, onlyNode("'id': 'shop-3', 'address': '10.0.0.3:8080'")));
    }

    @Test
    void removingAListenerOrPublishedNameNeedsForce() {
        declareOrders();
        expectSuccess(patch(ORDERS_PATH, """
                {"publish": {"dns": {"zone": "example.org", "primary": "orders.example.org"}}}"""));
        String noListeners = "{\"type\": \"POSTGRESQL\", \"listeners\": null}";

        expectProblem(put(ORDERS_PATH, ORDERS), 409, "last-route", "publish.dns");
        expectProblem(patch(ORDERS_PATH, noListeners), 409, "last-route", "listeners.readWrite");
        expectSuccess(patch(ORDERS_PATH + FORCE, noListeners));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null                                    | ends backups to /backups and discards their encryption key
            {"repository": {"directory": "/other"}} | ends backups to /backups
            {"pgbackrest": {"stanza": "main"}}      | leaves the backups in stanza orders for stanza main
            {"retention": null}                     | resets backup.retention
            """)
    void losingBackupsNeedsConfirmation(String backup, String effect) {
        declareOrders();
        expectSuccess(patch(ORDERS_PATH, """
                {"type": "POSTGRESQL", "backup": {"retention": {"fullBackups": 30},
                  "repository": {"directory": "/backups", "encryptionKey": "0123456789abcdef"}}}"""));
        String change = "{\"type\": \"POSTGRESQL\", \"backup\": " + backup + "}";

        MvcTestResult result =
                expectProblem(patch(ORDERS_PATH + FORCE, change), 409, "confirmation-required", "confirm");
        assertThat(body(result)).contains(effect);

        expectSuccess(patch(ORDERS_PATH + "?confirm=orders", change));
        assertThat(lastEvent().entry().evidence()).containsKey("confirmed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                 | {"window": "60s"}                      |      | true
            {}                 | {"window": "30d"}                      |      | false
            {}                 | {"window": "30d"}                      | main | true
            {}                 | {"fullBackups": 100}                   |      | true
            {"window": "30d"}  | {"window": "29d"}                      |      | true
            {"window": "30d"}  | null                                   |      | true
            {"window": "7d"}   | null                                   |      | false
            {"fullBackups": 4} | {"fullBackups": 3}                     |      | true
            {"fullBackups": 4} | {"fullBackups": 4}                     |      | false
            {"fullBackups": 4} | {"fullBackups": 5}                     | main | false
            {"fullBackups": 4} | {"fullBackups": null, "window": "90d"} |      | true
            """)
    void retentionThatCanKeepLessNeedsConfirmation(
            String before, String after, @Nullable String stanza, boolean needed) {
        declareOrders();
        expectSuccess(patch(ORDERS_PATH + "?confirm=orders", """
                {"type": "POSTGRESQL", "backup": {"repository": {"directory": "/backups"}, "retention": %s,
                  "pgbackrest": %s}}""".formatted(
                        before, stanza == null ? "null" : "{\"stanza\": \"" + stanza + "\"}")));
        String change = "{\"type\": \"POSTGRESQL\", \"backup\": {\"retention\": " + after + "}}";

        if (needed) {
            expectProblem(patch(ORDERS_PATH, change), 409, "confirmation-required", "confirm");
        }
        expectSuccess(patch(ORDERS_PATH + (needed ? "?confirm=orders" : ""), change));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?dryRun=true", "?confirm=shop", FORCE})
    void deletingADatabaseNeedsConfirmation(String query) {
        declareOrders();

        MvcTestResult result = expectProblem(delete(ORDERS_PATH + query), 409, "confirmation-required", "confirm");

        assertThat(body(result)).contains("primary pg-1", "(pg-1, pg-2, pg-3)", "port 5000");
        expectSuccess(delete(ORDERS_PATH + "?confirm=orders"));
    }

    @Test
    void clusterThatNeverServedNeedsNoOverride() {
        expectSuccess(put(ORDERS_PATH, ORDERS));

        expectSuccess(patch(ORDERS_PATH, "{\"type\": \"POSTGRESQL\", \"listeners\": null}"));
        expectSuccess(delete(ORDERS_PATH));
    }

    private static String onlyNode(String fields) {
        return ("{'nodes': [{'region': 'eu', 'zone': 'a', " + fields + "}]}").replace('\'', '"');
    }
}
