package dev.holdfast.gateway.control.status;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.control.ControlPlaneFixture;
import dev.holdfast.gateway.control.FakeNodeActivity;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.WebTestClient;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

@Tag("integration")
class StatusTest {

    private static volatile Duration clockOffset;
    private static InMemoryClusterStateStore store;
    private static FakeNodeActivity activity;
    private static ControlPlaneFixture plane;
    private static WebTestClient client;

    /** Set by a test that leaves the control plane or its store in a state that deleting the test data cannot undo. */
    private boolean needsRestart;

    @BeforeAll
    static void start() {
        clockOffset = Duration.ZERO;
        store = new InMemoryClusterStateStore(
                () -> InstantSource.system().instant().plus(clockOffset));
        activity = new FakeNodeActivity();
        plane = ControlPlaneFixture.start(store, activity);
        client = plane.clientWithScope("read");
    }

    @AfterAll
    static void stop() {
        plane.close();
    }

    @BeforeEach
    void declare() {
        StatusFixtures.declare(store);
        await().pollDelay(Duration.ZERO).until(() -> !status().contains("\"clusters\":[]"));
    }

    @AfterEach
    void reset() {
        if (needsRestart) {
            stop();
            start();
        } else {
            activity.reset();
            StatusFixtures.deleteAll(store);
            await().pollDelay(Duration.ZERO).until(() -> status().contains("\"clusters\":[]"));
        }
    }

    private String status() {
        return String.valueOf(client.get()
                .uri("/api/v1/status")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .returnResult()
                .getResponseBody());
    }

    private Flux<String> stream() {
        return client.get()
                .uri("/api/v1/status/stream")
                .accept(MediaType.TEXT_EVENT_STREAM)
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentTypeCompatibleWith(MediaType.TEXT_EVENT_STREAM)
                .returnResult(String.class)
                .getResponseBody();
    }

    @Test
    void showsStatusWhileStoreIsUnreachable() {
        needsRestart = true;
        activity.setNodeState("node-2", true, 3, Optional.of(Instant.parse("2026-01-01T11:00:00Z")));
        StatusFixtures.setAdminState(store, "node-3", AdminState.DRAINING);
        activity.setNodeState("node-3", false, 1, Optional.empty());
        await().until(() -> status().contains("DRAINING"));
        store.startOutage();
        await().until(() -> status().contains("\"storeReachable\":false"));

        client.get()
                .uri("/api/v1/status")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .json("""
                        {
                          "tableRevision": 7,
                          "storeReachable": false,
                          "regions": [
                            {"id": "eu", "displayName": "Europe", "zones": ["a", "b"], "nodes": 3, "takingTraffic": 1}
                          ],
                          "clusters": [{
                            "id": "shop", "nodes": 3, "healthy": 3, "takingTraffic": 1, "panic": false,
                            "members": [
                              {"id": "node-1", "region": "eu", "zone": "a", "address": "10.0.0.1:8080", "weight": 1,
                               "adminState": "ENABLED", "phase": "SERVING", "health": "HEALTHY",
                               "since": "2026-01-01T10:00:00Z", "reason": "2 of 3 observers report it up",
                               "takesTraffic": true, "outstanding": 0},
                              {"id": "node-2", "takesTraffic": false, "outstanding": 3,
                               "ejectedUntil": "2026-01-01T11:00:00Z"},
                              {"id": "node-3", "adminState": "DRAINING", "takesTraffic": false, "outstanding": 1}
                            ]
                          }]
                        }""");
        client.get()
                .uri("/api/v1/gateway/nodes/node-2")
                .exchange()
                .expectStatus()
                .isOk();
        client.get()
                .uri("/api/v1/gateway/clusters/shop")
                .exchange()
                .expectBody()
                .json("""
                        {"cluster": "shop", "outstanding": 4, "panic": false}""");
        client.get()
                .uri("/api/v1/gateway/clusters/gone")
                .exchange()
                .expectStatus()
                .isNotFound();
    }

    @Test
    void healthIsUnknownWhileNoObserverRuns() {
        needsRestart = true;
        activity.setNodeState("node-1", true, 0, Optional.empty());
        store.heartbeat(new ObserverId("health-1"), "eu/a", 1);
        clockOffset = Duration.ofMinutes(1);
        // A new gateway starts from a snapshot, for which the heartbeats are read at once.
        plane.close();
        plane = ControlPlaneFixture.start(store, activity);
        client = plane.clientWithScope("read");

        await().untilAsserted(() -> assertThat(status())
                .contains("\"observersSilentSince\":\"", "\"healthy\":0", "no observer is running")
                .contains("\"takesTraffic\":true", "\"down\":false")
                .doesNotContain("\"HEALTHY\""));
    }

    @Test
    void showsNodeRolesAndPrimary() {
        StatusFixtures.declareOrders(store);
        await().until(() -> status().contains("pg-2"));

        client.get()
                .uri("/api/v1/status")
                .exchange()
                .expectBody()
                .json("""
                        {"clusters": [
                          {"id": "orders", "primary": {"phase": "STEADY", "epoch": 1, "primary": "pg-1"},
                           "members": [{"id": "pg-1", "role": "PRIMARY"}, {"id": "pg-2", "role": "STANDBY"}]},
                          {"id": "shop",
                           "members": [{"id": "node-1", "role": "ACTIVE"}, {"id": "node-2"}, {"id": "node-3"}]}
                        ]}""")
                .jsonPath("$.clusters[1].primary")
                .doesNotExist();
    }

    @Test
    void showsActiveAndBlockedSpares() {
        StatusFixtures.activateSpares(store);
        await().until(() -> status().contains("activating"));
        client.get().uri("/api/v1/status").exchange().expectBody().json("""
                {"clusters": [{"id": "shop", "spares": {
                  "epoch": 2, "shortfall": 1,
                  "active": [{"spare": "node-2", "replacedNode": "node-1", "since": "2026-01-01T10:00:00Z"}],
                  "activating": [{"spare": "node-3",
                                  "blocked": "the webhook has not succeeded; see the journal for details"}]}}]}""");
    }

    @Test
    void showsLostDependency() {
        StatusFixtures.declareOrders(store);
        StatusFixtures.failOverShopDependency(store);
        await().until(() -> status().contains("\"lostDependency\""));
        client.get().uri("/api/v1/status").exchange().expectBody().json("""
                {"clusters": [{"id": "orders"}, {"id": "shop", "lostDependency": "orders"}]}""");
    }

    @Test
    void showsThatARegionIsOff() {
        StatusFixtures.turnRegionOff(store);
        await().until(() -> status().contains("\"off\":true"));
    }

    @Test
    void showsReasonAndRemedyForBlockedFailover() {
        StatusFixtures.declareOrders(store);
        StatusFixtures.blockAndPause(store);
        await().until(() -> status().contains("BLOCKED") && status().contains("globalPause"));

        client.get().uri("/api/v1/status").exchange().expectBody().json("""
                {"globalPause": {"by": "ann", "reason": "new switch"},
                 "clusters": [
                  {"id": "orders", "primary": {
                    "phase": "BLOCKED", "guaranteed": {"required": 0, "standbys": []},
                    "blocked": {"code": "FLAPPING", "reason": "3 failovers in an hour",
                                "remedy": "Investigate the repeated primary failures, then acknowledge the flapping."},
                    "paused": {"by": "ann", "reason": "new switch"},
                    "scheduled": {"at": "2026-03-01T03:00:00Z", "from": "pg-1", "by": "bob"},
                    "pendingDataLossChecks": ["pg-3"], "durabilityRisks": []}},
                  {"id": "shop"}
                ]}""");
    }

    @Test
    void countsEveryServingNodeAsTakingTrafficInPanic() {
        activity.setNodeState("node-1", false, 0, Optional.empty());
        activity.setNodeState("node-2", false, 0, Optional.empty());
        StatusFixtures.failMostShopNodes(store);
        await().until(() -> status().contains("\"panic\":true"));

        client.get()
                .uri("/api/v1/status")
                .exchange()
                .expectBody()
                .jsonPath("$.clusters[0].takingTraffic")
                .isEqualTo(3);
    }

    @Test
    void globalGatewayShowsTheNodesBehindRegionalGateways() {
        StatusFixtures.setAdminState(store, "node-3", AdminState.DRAINING);
        activity.setNodeState("node-1", false, 0, Optional.empty());
        StatusFixtures.declareGateways(store);
        activity.setNodeState("gateway-1", true, 5, Optional.empty());
        String[] role = {"--holdfast.gateway.role=GLOBAL", "--holdfast.gateway.regional-gateways=gateways"};
        try (ControlPlaneFixture global = ControlPlaneFixture.start(store, activity, role)) {
            WebTestClient reader = global.clientWithScope("read");
            await().untilAsserted(() ->
                    reader.get().uri("/api/v1/status").exchange().expectBody().json("""
                            {"regions": [{"id": "eu", "nodes": 4, "takingTraffic": 3}],
                             "clusters": [
                              {"id": "gateways", "members": [{"id": "gateway-1", "outstanding": 5}]},
                              {"id": "shop", "nodes": 3, "takingTraffic": 2, "members": [
                                {"id": "node-1", "takesTraffic": true},
                                {"id": "node-2", "takesTraffic": true},
                                {"id": "node-3", "takesTraffic": false}]}
                            ]}"""));
            reader.get()
                    .uri("/api/v1/gateway/clusters/shop")
                    .exchange()
                    .expectBody()
                    .json("""
                            {"cluster": "shop", "outstanding": 5}""");
        }
    }

    @Test
    void identifiesTrafficCountersByStartTime() {
        try (ControlPlaneFixture other = ControlPlaneFixture.start(store, activity)) {
            assertThat(startedAt(client)).isEqualTo(startedAt(client));
            assertThat(startedAt(other.clientWithScope("read"))).isNotEqualTo(startedAt(client));
        }
    }

    private static Object startedAt(WebTestClient reader) {
        Map<?, ?> traffic = reader.get()
                .uri("/api/v1/gateway/traffic")
                .exchange()
                .returnResult(Map.class)
                .getResponseBody()
                .blockFirst();
        return requireNonNull(requireNonNull(traffic).get("startedAt"));
    }

    @Test
    void streamsFullStatusOnConnectAndAfterChanges() {
        StepVerifier.create(stream())
                .assertNext(first -> assertThat(first).contains("\"node-1\"").doesNotContain("MAINTENANCE"))
                .then(() -> StatusFixtures.setAdminState(store, "node-1", AdminState.MAINTENANCE))
                .assertNext(second -> assertThat(second).contains("MAINTENANCE"))
                .thenCancel()
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void completesStreamsOnShutdown() {
        needsRestart = true;
        StepVerifier.create(stream())
                .expectNextCount(1)
                .then(plane::close)
                .expectComplete()
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void paginatesNodeRoutingStates() {
        client.get()
                .uri("/api/v1/gateway/nodes?limit=2")
                .exchange()
                .expectBody()
                .jsonPath("$.items.length()")
                .isEqualTo(2)
                .jsonPath("$.next")
                .isEqualTo("node-2");
        client.get()
                .uri("/api/v1/gateway/nodes?limit=2&after=node-2")
                .exchange()
                .expectBody()
                .jsonPath("$.items[0].node")
                .isEqualTo("node-3")
                .jsonPath("$.next")
                .doesNotExist();
    }

    @Test
    void namesInvalidParameterInProblem() {
        client.get()
                .uri("/api/v1/gateway/nodes?limit=0")
                .exchange()
                .expectStatus()
                .isEqualTo(422)
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo("limit");
        client.get()
                .uri("/api/v1/gateway/nodes/Not_A_Node")
                .exchange()
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("malformed-request")
                .jsonPath("$.errors[0].field")
                .isEqualTo("id")
                .jsonPath("$.errors[0].message")
                .value(message -> assertThat((String) message).contains("letters, digits"));
    }
}
