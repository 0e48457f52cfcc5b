package dev.holdfast.health.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.HealthServiceApplication;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ReplicaReports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.MediaType;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;

/** Runs the whole service against a real store and a real HTTP server. */
@SpringBootTest(
        classes = HealthServiceApplication.class,
        properties = {
            "holdfast.health.observer.id=health-1",
            "holdfast.health.observer.location=local/a",
            "logging.structured.format.console="
        })
@AutoConfigureMockMvc
class NodeHealthApiIT {

    private static final HttpServer NODE = node();

    private static final RegionId REGION = new RegionId("local");

    private static final ZoneId ZONE = new ZoneId("a");

    @Autowired
    private MockMvc mvc;

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry registry) {
        PostgresForTests.freshDatabase().register(registry);
        String[] scopes = {"read", "operate", "gateway", "admin"};
        for (int i = 0; i < scopes.length; i++) {
            String scope = scopes[i];
            String prefix = "holdfast.access.tokens[" + i + "].";
            registry.add(prefix + "name", () -> "a-" + scope);
            registry.add(prefix + "sha256", () -> TokenDirectory.sha256(scope + "-token"));
            registry.add(prefix + "scopes", () -> scope);
        }
    }

    @BeforeAll
    static void declare(@Autowired ClusterStateStore store) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.REGION_DECLARED, "test", "declared")
                    .about(REGION));
            return change.put(new Region(REGION, "Local", List.of(ZONE), Map.of(), Revision.NONE));
        });
        declare(store, "shop", HealthCheck.DEFAULT);
    }

    /** Declares a cluster with one node that is named after it. */
    private static void declare(ClusterStateStore store, String name, HealthCheck check) {
        ClusterId cluster = new ClusterId(name);
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(REGION)
                    .about(cluster));
            change.put(new Cluster(
                    cluster, HttpClusterSpec.DEFAULT.with().check(check).build(), Revision.NONE));
            return change.put(new Node(
                    new NodeId(name + "-1"),
                    cluster,
                    REGION,
                    ZONE,
                    new Endpoint("127.0.0.1", NODE.getAddress().getPort()),
                    1,
                    FailoverTraits.DEFAULT,
                    Map.of(),
                    AdminState.MAINTENANCE,
                    Optional.empty(),
                    Revision.NONE));
        });
    }

    @AfterAll
    static void stop() {
        NODE.stop(0);
    }

    @Test
    void explainsVerdictWithEvidence() {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> mvc.perform(as("read", get("/api/v1/nodes/shop-1/health")))
                        .andExpect(status().isOk())
                        .andExpect(jsonPath("$.status").value("HEALTHY"))
                        .andExpect(jsonPath("$.cluster").value("shop"))
                        .andExpect(jsonPath("$.quorum").value(1))
                        .andExpect(jsonPath("$.incarnation").value(0))
                        .andExpect(jsonPath("$.nextDeadline").isNotEmpty())
                        .andExpect(jsonPath("$.rule").value(containsString("DOWN after 3 consecutive failures")))
                        .andExpect(jsonPath("$.reason").value("the only observer reports UP"))
                        .andExpect(jsonPath("$.observers", hasSize(1)))
                        .andExpect(jsonPath("$.observers[0].observer").value("health-1"))
                        .andExpect(jsonPath("$.observers[0].opinion").value("UP"))
                        .andExpect(jsonPath("$.observers[0].evidence.detail").value("200 from GET /"))
                        .andExpect(jsonPath("$.observers[0].lastProbe.outcome").value("SUCCESS")));
    }

    @Test
    void reportsUnavailableDependency(@Autowired ClusterStateStore store) {
        // All nodes of the shop cluster are in maintenance.
        declare(store, "page", HoldfastJson.jsonMapper().readValue("{\"dependsOn\": [\"shop\"]}", HealthCheck.class));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> mvc.perform(as("read", get("/api/v1/nodes/page-1/health")))
                        .andExpect(jsonPath("$.status").value("HEALTHY"))
                        .andExpect(jsonPath("$.lostDependency").value("shop"))
                        .andExpect(jsonPath("$.rule").value(containsString("only refused connections count")))
                        .andExpect(jsonPath("$.nextDeadline").doesNotExist()));
    }

    @Test
    void listsObservers() throws Exception {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> mvc.perform(as("read", get("/api/v1/observers")))
                        .andExpect(status().isOk())
                        .andExpect(jsonPath("$", hasSize(1)))
                        .andExpect(jsonPath("$[0].id").value("health-1"))
                        .andExpect(jsonPath("$[0].location").value("local/a"))
                        .andExpect(jsonPath("$[0].votes").value(true))
                        .andExpect(jsonPath("$[0].declaredObservers").value(1)));
    }

    @Test
    void probesNodeOnDemand() {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> mvc.perform(as("operate", post("/api/v1/nodes/shop-1/probe")))
                        .andExpect(status().isOk())
                        .andExpect(jsonPath("$.outcome").value("SUCCESS"))
                        .andExpect(jsonPath("$.detail").value("200 from GET /")));
    }

    @Test
    @Tag("system")
    void nodeIsHealthyUntilHeartbeatsStop(@Autowired ClusterStateStore store) throws Exception {
        declare(
                store,
                "batch",
                HoldfastJson.jsonMapper()
                        .readValue("{\"type\": \"HEARTBEAT\", \"heartbeat\": {\"ttl\": \"2s\"}}", HealthCheck.class));
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            mvc.perform(as("operate", put("/api/v1/nodes/batch-1/heartbeat"))).andExpect(status().isNoContent());
            mvc.perform(as("read", get("/api/v1/nodes/batch-1/health")))
                    .andExpect(jsonPath("$.status").value("HEALTHY"))
                    .andExpect(jsonPath("$.observers[0].evidence.detail").value("heartbeat 0 s ago"));
        });
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> mvc.perform(as("read", get("/api/v1/nodes/batch-1/health")))
                        .andExpect(jsonPath("$.status").value("UNHEALTHY"))
                        .andExpect(jsonPath("$.observers[0].evidence.detail")
                                .value(containsString("expected every 2 s"))));

        mvc.perform(as("read", put("/api/v1/nodes/batch-1/heartbeat"))).andExpect(status().isForbidden());
        mvc.perform(as("operate", put("/api/v1/nodes/nobody/heartbeat"))).andExpect(status().isNotFound());
        mvc.perform(as("operate", put("/api/v1/nodes/shop-1/heartbeat")))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("wrong-kind-of-cluster"));
    }

    @Test
    void acceptsHintsWithOrWithoutBody() throws Exception {
        mvc.perform(as("gateway", post("/api/v1/nodes/shop-1/hints"))).andExpect(status().isAccepted());
        mvc.perform(as("gateway", post("/api/v1/nodes/shop-1/hints"))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"failures\": 3}"))
                .andExpect(status().isAccepted());
    }

    @Test
    void rejectsUnknownNodesMalformedIdsAndMissingScopes() throws Exception {
        for (MockHttpServletRequestBuilder request : List.of(
                as("operate", get("/api/v1/nodes/shop-9/health")),
                as("operate", post("/api/v1/nodes/shop-9/probe")),
                as("operate", post("/api/v1/nodes/shop-9/hints")))) {
            mvc.perform(request)
                    .andExpect(status().isNotFound())
                    .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON))
                    .andExpect(jsonPath("$.code").value("node-not-found"));
        }
        mvc.perform(as("read", get("/api/v1/nodes/Shop_1/health")))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.code").value("malformed-request"));
        mvc.perform(get("/api/v1/observers")).andExpect(status().isUnauthorized());
        mvc.perform(as("read", post("/api/v1/nodes/shop-1/probe"))).andExpect(status().isForbidden());
        mvc.perform(as("read", post("/api/v1/nodes/shop-1/hints"))).andExpect(status().isForbidden());
    }

    @Test
    void reportedSignalBecomesAlertThatCanBeAcknowledgedAndSilenced(@Autowired ReplicaReports reports)
            throws Exception {
        Signal signal =
                Signal.of(AlertType.DRILL_OBJECTIVE_MISSED, Map.of(Signal.PLAN, "move"), Optional.of("RTO missed."));
        String alerts = "/api/v1/alerts?rule=DRILL_OBJECTIVE_MISSED";
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            reports.publish("test", new ReplicaReports.Report("failover-service", List.of(signal), List.of()));
            mvc.perform(as("read", get(alerts)))
                    .andExpect(jsonPath("$.items[0].summary").value("RTO missed."));
        });
        String alert = "/api/v1/alerts/" + read(as("read", get(alerts))).at("/items/0/id");

        mvc.perform(as("read", post(alert + "/acknowledge"))).andExpect(status().isForbidden());
        mvc.perform(as("operate", post(alert + "/acknowledge")))
                .andExpect(jsonPath("$.acknowledgement.by").value("a-operate"));
        JsonNode silence = read(json(as("operate", post("/api/v1/silences")), """
                {"rule": "DRILL_OBJECTIVE_MISSED", "labels": {"plan": "move"},
                 "duration": "1h", "reason": "Being fixed"}"""));
        assertThat(read(as("read", get(alert))).path("silencedBy")).containsExactly(silence.path("id"));
        mvc.perform(as("operate", delete("/api/v1/silences/" + silence.path("id"))))
                .andExpect(status().isNoContent());
        mvc.perform(as("read", get("/api/v1/silences")))
                .andExpect(jsonPath("$.items").isEmpty());

        String rule = "/api/v1/alert-rules/DRILL_OBJECTIVE_MISSED";
        mvc.perform(json(as("operate", put(rule)), "{}")).andExpect(status().isForbidden());
        JsonNode firing = read(as("read", get(rule)));
        assertThat(firing.at("/status/conditions/0/status").asString()).isEqualTo("TRUE");
        assertThat(read(json(as("admin", put(rule)), firing.required("spec").toString())
                        .header("If-Match", "\"" + firing.required("version") + "\"")))
                .isEqualTo(firing);
        mvc.perform(json(as("admin", put(rule)), "{\"enabled\": false}"))
                .andExpect(jsonPath("$.spec.enabled").value(false));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> mvc.perform(as("read", get(alert)))
                        .andExpect(jsonPath("$.state").value("RESOLVED")));
        mvc.perform(as("read", get(alerts + "&state=RESOLVED")))
                .andExpect(jsonPath("$.items.length()").value(1));
        mvc.perform(as("operate", post(alert + "/acknowledge")))
                .andExpect(jsonPath("$.code").value("alert-not-found"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            silences | {"duration": "1h", "reason": "x"} | labels
            silences | {"labels": {"zone": "a"}, "duration": "1h", "reason": "x"} | labels
            silences | {"labels": {"node": null}, "duration": "1h", "reason": "x"} | labels
            silences | {"rule": "CLUSTER_DOWN", "labels": {"region": "eu"}, "duration": "1h", "reason": "x"} | labels
            silences | {"rule": "BACKUP_FAILING", "labels": {"node": "db-1"}, "duration": "1h", "reason": "x"} | labels
            silences | {"rule": "NODE_DOWN", "reason": "x"} | duration
            silences | {"rule": "NODE_DOWN", "duration": "1h"} | reason
            alert-rules/NODE_DOWN | {"threshold": 5} | threshold
            alert-rules/DISK_SPACE_LOW | {"threshold": 101} | threshold
            alert-rules/NODE_DOWN | {"pendingPeriod": "-1s"} | pendingPeriod
            """)
    void rejectsInvalidSilenceOrRule(String path, String body, String field) throws Exception {
        MockHttpServletRequestBuilder request =
                path.equals("silences") ? post("/api/v1/" + path) : put("/api/v1/" + path);

        assertThat(read(json(as("admin", request), body)).at("/errors/0/field").asString())
                .startsWith(field);
    }

    private JsonNode read(MockHttpServletRequestBuilder request) throws Exception {
        return HoldfastJson.jsonMapper()
                .readTree(mvc.perform(request).andReturn().getResponse().getContentAsString());
    }

    private static MockHttpServletRequestBuilder json(MockHttpServletRequestBuilder request, String body) {
        return request.contentType(MediaType.APPLICATION_JSON).content(body);
    }

    private static MockHttpServletRequestBuilder as(String scope, MockHttpServletRequestBuilder request) {
        return request.header("Authorization", "Bearer " + scope + "-token");
    }

    private static HttpServer node() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
