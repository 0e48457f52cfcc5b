package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class ForwardingIT {

    private final List<TestNode> nodes = new ArrayList<>();

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway("--spring.main.cloud-platform=kubernetes");

    private final TestGateway gateway = SHARED.get();

    @BeforeEach
    void start() {
        for (int i = 1; i <= 4; i++) {
            nodes.add(new TestNode("node-" + i));
        }
        gateway.declare(TestSettings.fast(), nodes);
    }

    @AfterEach
    void stop() {

        nodes.forEach(TestNode::close);
    }

    @Test
    void spreadsRequestsEvenly() {
        Map<String, Integer> served = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            HttpResponse<String> response = gateway.get("/a%2Fb/ü?q=%20x".replace("ü", "%C3%BC"));
            assertThat(response.statusCode()).isEqualTo(200);
            String servedBy = response.headers().firstValue("x-served-by").orElseThrow();
            assertThat(response.body()).isEqualTo(servedBy + " GET /a%2Fb/%C3%BC?q=%20x");
            served.merge(servedBy, 1, Integer::sum);
        }
        assertThat(served)
                .hasSize(4)
                .allSatisfy((name, count) -> assertThat(count).isEqualTo(10));
    }

    @Test
    @Tag("system")
    void allGetsSucceedWhenNodeCrashesAndRestarts() {
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(300);
            nodes.get(1).kill();
            load.awaitResponses(1000);
            nodes.get(1).restart();
            load.awaitResponses(500);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
    }

    @Test
    void allGetsSucceedWhenNodeHangs() {
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(300);
            nodes.get(2).setBehavior(TestNode.hanging());
            await().until(() -> gateway.activity()
                    .nodeView(new NodeId("node-3"))
                    .ejectedUntil()
                    .isPresent());
            load.awaitResponses(1000);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
        await().untilAsserted(() -> assertThat(
                        gateway.activity().nodeView(new NodeId("node-3")).outstanding())
                .isZero());
    }

    @Test
    void allGetsSucceedWhenNodeResetsConnections() {
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(100);
            nodes.get(0).setBehavior(TestNode.resetting());
            load.awaitResponses(1000);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
    }

    @Test
    void ejectsNodeAfterFive503sAndRestoresItAfterEjectionTime() {
        gateway.redeclare(
                TestSettings.withLongTimeouts(false)); // On a busy machine, hedged attempts would win some requests.
        nodes.get(3).setBehavior(TestNode.status(503));
        try (LoadGenerator load = new LoadGenerator(gateway, 1)) {
            load.awaitResponses(60);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
        int arrivals = nodes.get(3).requestCount();
        assertThat(arrivals).isEqualTo(5);
        nodes.get(3).setBehavior(nodes.get(3).responding());
        await().atMost(Duration.ofSeconds(5))
                .until(() ->
                        gateway.get("/").statusCode() == 200 && nodes.get(3).requestCount() > arrivals);
    }

    @Test
    void ejectsDeadNodeAfterTwoRequests() {
        gateway.redeclare(TestSettings.withLongEjections());
        nodes.getFirst().kill();
        for (int i = 0; i < 2 * nodes.size(); i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        assertThat(gateway.activity().nodeView(new NodeId("node-1")).ejectedUntil())
                .isPresent();
    }

    @Test
    void endsAnEjectionEarlyWhenTheObserversFindTheNodeHealthyAgain() {
        gateway.redeclare(TestSettings.withLongEjections());
        nodes.get(3).setBehavior(TestNode.status(502));
        for (int i = 0; i < 40; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        NodeId node = new NodeId("node-4");
        assertThat(gateway.activity().nodeView(node).ejectedUntil()).isPresent();
        gateway.setHealth(nodes.get(3), HealthStatus.UNHEALTHY);
        gateway.setHealth(nodes.get(3), HealthStatus.HEALTHY);
        assertThat(gateway.activity().nodeView(node).ejectedUntil()).isEmpty();
    }

    @Test
    void doesNotRetryPostThatReachedNode() {
        nodes.forEach(node -> node.setBehavior(TestNode.resetting()));
        HttpResponse<String> response = gateway.post("/order", "one");
        assertThat(response.statusCode()).isEqualTo(502);
        assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
        assertThat(response.body()).contains("bad-gateway").doesNotContain("127.0.0.1");
        assertThat(nodes.stream().mapToInt(TestNode::requestCount).sum()).isEqualTo(1);
    }

    @Test
    void retriesPostOnAnotherNodeWhenConnectionIsRefused() {
        nodes.get(0).kill();
        nodes.get(1).kill();
        for (int i = 0; i < 12; i++) {
            HttpResponse<String> response = gateway.post("/order", "one");
            assertThat(response.statusCode()).isEqualTo(200);
        }
        assertThat(nodes.stream().mapToInt(TestNode::requestCount).sum()).isEqualTo(12);
    }

    @Test
    void forwardsLastResponseWhenAllNodesFail() {
        nodes.forEach(node -> node.setBehavior(TestNode.status(503)));
        HttpResponse<String> response = gateway.get("/");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).isEqualTo("status 503");
    }

    @Test
    void returns503WhenNoNodeIsAvailable() {
        long before = gateway.unforwardedRequests();
        nodes.forEach(gateway::removeNode);
        HttpResponse<String> response = gateway.get("/");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("no-node-available");
        await().until(() -> gateway.unforwardedRequests() > before);
    }

    @Test
    @Tag("system")
    void returns504WhenAllNodesHang() {
        nodes.forEach(node -> node.setBehavior(TestNode.hanging()));
        HttpResponse<String> response = gateway.get("/");
        assertThat(response.statusCode()).isEqualTo(504);
        assertThat(response.body()).contains("gateway-timeout");
    }

    @Test
    void waitsForSlowNodeWhenNoOtherIsAvailable() {
        for (int i = 1; i < 4; i++) {
            gateway.removeNode(nodes.get(i));
        }
        nodes.get(0)
                .setBehavior((request, response) -> Mono.delay(Duration.ofMillis(900))
                        .then(response.sendString(Mono.just("slow")).then()));
        assertThat(gateway.get("/").body()).isEqualTo("slow");
        assertThat(nodes.get(0).requestCount()).isEqualTo(1);
    }

    @Test
    void drainingNodeCompletesInFlightRequestAndReceivesNoNewOnes() {
        TestNode slow = nodes.get(0);
        for (int i = 1; i < 4; i++) {
            gateway.setAdminState(nodes.get(i), AdminState.MAINTENANCE);
        }
        slow.setBehavior((request, response) -> response.sendString(Flux.concat(
                        Mono.just("first "), Mono.delay(Duration.ofMillis(800)).thenReturn("second"))
                .cast(String.class)));
        CompletableFuture<HttpResponse<String>> pending = gateway.client()
                .sendAsync(HttpRequest.newBuilder(gateway.url("/slow")).build(), HttpResponse.BodyHandlers.ofString());
        NodeId id = new NodeId(slow.name());
        await().until(() -> slow.requestCount() == 1);
        gateway.setAdminState(nodes.get(1), AdminState.ENABLED);
        gateway.setAdminState(slow, AdminState.DRAINING);
        assertThat(gateway.activity().nodeView(id).outstanding()).isEqualTo(1);
        assertThat(gateway.activity().nodeView(id).takesTraffic()).isFalse();
        for (int i = 0; i < 10; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        assertThat(pending.join().body()).isEqualTo("first second");
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
        assertThat(slow.requestCount()).isEqualTo(1);
    }

    @Test
    @Tag("system")
    void addsAndRemovesNodesUnderLoadWithoutAnError() {
        TestNode fifth = new TestNode("node-5");
        nodes.add(fifth);
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(200);
            gateway.addNode(fifth, "a");
            load.awaitResponses(500);
            gateway.removeNode(nodes.get(0));
            gateway.setAdminState(nodes.get(1), AdminState.DRAINING);
            load.awaitResponses(500);
            int before = nodes.get(0).requestCount() + nodes.get(1).requestCount();
            load.awaitResponses(300);
            assertThat(nodes.get(0).requestCount() + nodes.get(1).requestCount())
                    .isEqualTo(before);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
        assertThat(fifth.requestCount()).isPositive();
    }

    @Test
    void spreadsOverAllServingNodesInPanicButNeverOverADrainingOne() {
        gateway.setAdminState(nodes.get(3), AdminState.DRAINING);
        gateway.setHealth(nodes.get(0), HealthStatus.UNHEALTHY);
        gateway.setHealth(nodes.get(1), HealthStatus.UNHEALTHY);
        for (int i = 0; i < 12; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        assertThat(nodes.get(0).requestCount()).isEqualTo(4);
        assertThat(nodes.get(3).requestCount()).isZero();
    }

    @Test
    void streamsBodiesBothWays() {
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> response.send(request.receive().retain())));
        String body = "0123456789abcdef".repeat(10 * 1024 * 1024 / 16);
        HttpResponse<String> response = gateway.post("/echo", body);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).hasSize(body.length()).isEqualTo(body);
    }

    @Test
    void cancelsAttemptWhenClientDisconnects() {
        nodes.forEach(node -> node.setBehavior(TestNode.hanging()));
        CompletableFuture<HttpResponse<String>> pending = gateway.client()
                .sendAsync(
                        HttpRequest.newBuilder(gateway.url("/"))
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        await().until(() -> nodes.stream().mapToInt(TestNode::requestCount).sum() == 1);
        assertThat(outstanding()).isEqualTo(1);
        pending.cancel(true);
        await().atMost(Duration.ofSeconds(2)).until(() -> outstanding() == 0);
    }

    private int outstanding() {
        return nodes.stream()
                .mapToInt(node ->
                        gateway.activity().nodeView(new NodeId(node.name())).outstanding())
                .sum();
    }

    @Test
    void preservesHostAndAddsClientAddress() {
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> response.sendString(Mono.just(request.requestHeaders()
                                .get("Host") + "|" + request.requestHeaders().getAll("X-Forwarded-For") + "|"
                        + request.requestHeaders().get("x-request-id")))));
        HttpResponse<String> response = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .header("X-Forwarded-For", "6.6.6.6")
                .header("x-request-id", "abc"));
        assertThat(response.body()).isEqualTo("127.0.0.1:" + gateway.process().dataPort() + "|[127.0.0.1]|abc");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void closesClientConnectionWhenNodeTruncatesResponse(CapturedOutput output) {
        nodes.forEach(node -> node.setBehavior(TestNode.truncating()));
        assertThatThrownBy(() -> gateway.get("/")).hasRootCauseInstanceOf(java.io.IOException.class);
        await().until(() -> outstanding() == 0);
        assertThat(output)
                .as("log output, which must not report a gateway error")
                .doesNotContain("ERROR");
    }

    @Test
    void servesNoControlPathOnTheDataPort() {
        nodes.forEach(gateway::removeNode);
        for (String path : List.of(
                "/actuator",
                "/actuator/health",
                "/api/v1/nodes",
                "/v3/api-docs",
                "/swagger-ui/index.html",
                "/webjars/swagger-ui/index.html")) {
            HttpResponse<String> response = gateway.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(503);
            assertThat(response.body()).contains("no-node-available");
        }
    }

    @Test
    void forwardsCorsPreflights() {
        HttpResponse<String> response = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .header("Origin", "http://elsewhere.example")
                .header("Access-Control-Request-Method", "PUT"));
        assertThat(response.body()).contains("OPTIONS /");
    }

    /** On Kubernetes, Spring Boot would trust these headers by default. */
    @Test
    void ignoresForwardedHeadersOfUntrustedClients() {
        nodes.forEach(node -> node.setBehavior((request, response) -> response.sendString(
                Mono.just(request.uri() + "|" + request.requestHeaders().getAll("X-Forwarded-For")))));
        for (String spoofed : List.of("6.6.6.6", "a.host.name")) {
            HttpResponse<String> response = gateway.send(HttpRequest.newBuilder(gateway.url("/path"))
                    .header("X-Forwarded-For", spoofed)
                    .header("X-Forwarded-Prefix", "/prefix"));
            assertThat(response.body()).isEqualTo("/path|[127.0.0.1]");
        }
    }

    @Test
    void forwardsToHostNameWithUnderscore() {
        nodes.forEach(gateway::removeNode);
        gateway.addNode(
                "named",
                new Endpoint("my_app.localhost", nodes.getFirst().address().port()));
        assertThat(gateway.get("/").body()).isEqualTo("node-1 GET /");
    }
}
