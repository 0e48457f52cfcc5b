package dev.holdfast.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.DocumentFuzzRunner;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Runs the service on the PostgreSQL store that it uses in production. */
@SpringBootTest
@AutoConfigureMockMvc
@DirtiesContext
class PostgresStoreApiIT {

    private static final NodeId SHOP_1 = new NodeId("shop-1");

    @Autowired
    private MockMvcTester mvc;

    @Autowired
    private ClusterStateStore store;

    @DynamicPropertySource
    static void store(DynamicPropertyRegistry registry) {
        PostgresForTests.freshDatabase().register(registry);
        registry.add("holdfast.store.encryption-keys", () -> "a".repeat(32) + "," + "b".repeat(32));
        registry.add("holdfast.access.tokens[0].name", () -> "ada");
        registry.add("holdfast.access.tokens[0].sha256", () -> TokenDirectory.sha256("admin-token"));
        registry.add("holdfast.access.tokens[0].scopes", () -> "admin");
    }

    @BeforeEach
    void clearTopology() {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DELETED, "test", "test reset"));
            change.clusters().stream().map(Cluster::id).forEach(change::delete);
            change.regions().stream().map(Region::id).forEach(change::delete);
            change.resources(RegionResources.SAFETY_RULE).stream()
                    .forEach(rule -> change.delete(RegionResources.SAFETY_RULE, rule.id()));
            return true;
        });
    }

    @Test
    void encryptsTheStoreInTheBackground(@Autowired MeterRegistry meters) {
        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        meters.get("holdfast.store.encryption.pending").gauge().value() == 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster | GET    | clusters/shop            | {}
            cluster | PATCH  | clusters/shop            | {}
            cluster | DELETE | clusters/shop            | {}
            node    | GET    | nodes/shop-1             | {}
            node    | PUT    | nodes/shop-1/admin-state | {"adminState": "DRAINING"}
            """)
    void lostSessionIsUnavailableAndNotAbsent(
            String table, String method, String path, String body, @Autowired DataSource dataSource) throws Exception {
        assertThat(put("regions/eu", ApiTest.EU, null, null)).hasStatus(201);
        assertThat(put("clusters/shop", ApiTest.SHOP, null, null)).hasStatus(201);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Connection locker = dataSource.getConnection();
                Statement statement = locker.createStatement()) {
            locker.setAutoCommit(false);
            statement.execute("LOCK TABLE " + table);
            Future<MvcTestResult> response = threads.submit(() -> mvc.method(HttpMethod.valueOf(method))
                    .uri("/api/v1/" + path)
                    .header("Authorization", "Bearer admin-token")
                    .contentType(method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                    .content(body)
                    .exchange());
            await().pollInterval(Duration.ofMillis(10)).until(() -> {
                statement.execute("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted"
                        + " AND pg_backend_pid() = ANY (pg_blocking_pids(pid))");
                return response.isDone();
            });
            locker.rollback();

            assertThat(response.get()).hasStatus(503).bodyText().contains("store-unavailable");
        }
    }

    @Test
    void declaresSynchronizesReplaysAndResolvesRaces() throws Exception {
        assertThat(put("regions/eu", ApiTest.EU, null, "k-eu")).hasStatus(201);
        assertThat(put("clusters/shop?dryRun=true", ApiTest.SHOP, null, null)).hasStatus(201);
        MvcTestResult created = put("clusters/shop", ApiTest.SHOP, null, "k-shop");
        assertThat(created).hasStatus(201);
        Revision after = store.read(StateView::revision);
        MvcTestResult replayed = put("clusters/shop", ApiTest.SHOP, null, "k-shop");
        assertThat(replayed).hasStatus(201).hasHeader("Idempotent-Replayed", "true");
        assertThat(ApiTest.body(replayed)).isEqualTo(ApiTest.body(created));
        assertThat(put("clusters/shop", ApiTest.SHOP, null, null)).hasStatus(200);
        assertThat(store.<Revision>read(StateView::revision)).isEqualTo(after);

        String version = ApiTest.etag(created);
        List<Future<MvcTestResult>> writes = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int weight = 10; weight < 30; weight++) {
                String changed = ApiTest.SHOP.replace("\"weight\": 2", "\"weight\": " + weight);
                writes.add(threads.submit(() -> put("clusters/shop", changed, version, null)));
            }
        }
        List<Integer> statuses = new ArrayList<>();
        for (Future<MvcTestResult> write : writes) {
            statuses.add(write.get().getResponse().getStatus());
        }
        assertThat(statuses)
                .containsOnlyOnce(200)
                .filteredOn(status -> status != 200)
                .containsOnly(412);

        markHealthy();
        await().until(() -> node().synchronizedIn().isPresent());
        String out = "{\"adminState\": \"MAINTENANCE\", \"reason\": \"the only one that serves\"}";
        assertThat(put("nodes/shop-1/admin-state", out, null, null)).hasStatus(409);
        assertThat(put("nodes/shop-1/admin-state?force=true", out, null, null)).hasStatus(200);
        String moved = ApiTest.SHOP.replace("10.0.0.1:", "10.0.0.9:");
        assertThat(put("clusters/shop", moved, null, null)).hasStatus(200);
        assertThat(node().synchronizedIn()).isEmpty();
        assertThat(store.<Optional<NodeHealth>>read(view -> view.health(SHOP_1)))
                .isEmpty();
    }

    /** Half of the requests target each region, and all of them use the initial version of the controls. */
    @RepeatedTest(10)
    void acceptsOnlyOneOfConcurrentRequestsToTurnOffBothRegions() throws Exception {
        assertThat(put("regions/eu", ApiTest.EU, null, null)).hasStatus(201);
        assertThat(put("regions/us", ApiTest.EU, null, null)).hasStatus(201);
        Revision before = store.read(StateView::revision);
        List<Future<Integer>> responses = new ArrayList<>();
        CountDownLatch together = new CountDownLatch(100);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 100; i++) {
                String control = "routing-controls/" + (i % 2 == 0 ? "eu" : "us");
                responses.add(threads.submit(() -> {
                    together.countDown();
                    together.await();
                    return put(control, "{\"state\": \"OFF\"}", "\"0\"", null)
                            .getResponse()
                            .getStatus();
                }));
            }
        }
        List<Integer> statuses = new ArrayList<>();
        for (Future<Integer> response : responses) {
            statuses.add(response.get());
        }
        assertThat(statuses).containsOnlyOnce(200).allMatch(status -> status == 200 || status >= 400);
        assertThat(store.<Revision>read(StateView::revision)).isEqualTo(before.next());
        assertThat(store.<List<RoutingControl>>read(StateView::routingControls)).hasSize(1);
    }

    @Test
    @Tag("system")
    void smallTransactionsProceedWhileLargestClusterIsDeclared() throws Exception {
        assertThat(put("regions/eu", ApiTest.EU, null, null)).hasStatus(201);
        AtomicBoolean declaring = new AtomicBoolean(true);
        AtomicInteger verdicts = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> observers = new ArrayList<>();
            for (int observer = 0; observer < 3; observer++) {
                observers.add(threads.submit(() -> {
                    while (declaring.get()) {
                        store.change(change -> change.record(
                                JournalEntry.of(EventType.NODE_BECAME_HEALTHY, "test", "small transaction")));
                        verdicts.incrementAndGet();
                    }
                    return true;
                }));
            }
            try {
                assertThat(put("clusters/large", largeCluster(1), null, null)).hasStatus(201);
                assertThat(put("clusters/large", largeCluster(2), null, null)).hasStatus(200);
                assertThat(put("clusters/large?dryRun=true", largeCluster(3), null, null))
                        .hasStatus(200);
                assertThat(put("clusters/large", "{\"nodes\": []}", null, null)).hasStatus(200);
            } finally {
                declaring.set(false);
            }
            for (Future<Boolean> observer : observers) {
                assertThat(observer.get()).isTrue();
            }
        }
        assertThat(verdicts).hasPositiveValue();
    }

    @Test
    @Tag("system")
    void rejectsFuzzedDocuments() {
        Map<String, Integer> outcomes = new DocumentFuzzRunner(mvc, store).send(500, () -> {
            assertThat(put("regions/eu", ApiTest.EU, null, null)).hasStatus2xxSuccessful();
            assertThat(put("clusters/orders?force=true&reason=reset&confirm=orders", ApiTest.ORDERS, null, null))
                    .hasStatus2xxSuccessful();
            ApiTest.bootstrapPrimary(store);
            assertThat(put("clusters/shop", ApiTest.SHOP, null, null)).hasStatus2xxSuccessful();
        });

        assertThat(outcomes).containsKeys("accepted", "validation-failed");
    }

    @ParameterizedTest
    @CsvSource({
        "'actor=%00', 400",
        "'actor=a%0A', 400",
        "'from=-999999999-01-01T00:00:00Z', 400",
        "'to=%2B999999999-12-31T23:59:59Z', 400",
        "'from=0001-01-01T00:00:00Z&to=9999-12-31T23:59:59.999999999Z', 200",
        "'actor=%EF%BF%BF%F0%9F%91%A9%ED%A0%80', 200",
        "'actor=%27%3B--', 200",
        "'after=9223372036854775807', 200"
    })
    void extremeJournalQueriesCauseNoServerError(String query, int status) {
        assertThat(mvc.get().uri(URI.create("/api/v1/journal?" + query)).header("Authorization", "Bearer admin-token"))
                .hasStatus(status);
    }

    /** Returns a declaration with the maximum number of nodes. */
    private static String largeCluster(int weight) {
        return IntStream.range(0, 5_000)
                .mapToObj(i -> """
                        {"id": "large-%d", "region": "eu", "zone": "a", "address": "10.1.%d.%d:8080", "weight": %d}""".formatted(i, i / 250, i % 250, weight))
                .collect(Collectors.joining(",\n", "{\"nodes\": [", "]}"));
    }

    private void markHealthy() {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.NODE_BECAME_HEALTHY, "test", "judged")
                    .about(node(change).cluster(), SHOP_1));
            return change.put(new NodeHealth(
                    SHOP_1,
                    HealthStatus.HEALTHY,
                    Optional.of(HealthStatus.HEALTHY),
                    0,
                    change.now(),
                    "2 of 3 agree",
                    Revision.NONE,
                    false));
        });
    }

    private Node node() {
        return store.read(PostgresStoreApiIT::node);
    }

    private static Node node(StateView view) {
        return view.node(SHOP_1).orElseThrow();
    }

    private MvcTestResult put(String path, String json, @Nullable String ifMatch, @Nullable String key) {
        var request = mvc.put()
                .uri("/api/v1/" + path)
                .header("Authorization", "Bearer admin-token")
                .contentType(MediaType.APPLICATION_JSON)
                .content(json);
        if (ifMatch != null) {
            request.header("If-Match", ifMatch);
        }
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        return request.exchange();
    }
}
