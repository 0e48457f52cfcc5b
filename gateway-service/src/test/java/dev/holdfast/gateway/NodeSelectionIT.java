package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.StickyCookie;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Tests node selection by zone, labels and sticky cookie. */
@Tag("system")
class NodeSelectionIT {

    private static final int REQUESTS = 12;

    /** The first and third nodes are in zone a. */
    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"), new TestNode("node-4"));

    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory, "--holdfast.gateway.region=here", "--holdfast.gateway.zone=a");
    }

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    @Test
    void prefersLocalZoneAndRetriesInOtherZone() {
        gateway.declare(
                TestSettings.with(new Balancing(
                        BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                        Optional.empty(),
                        Optional.empty(),
                        50,
                        true,
                        Duration.ZERO,
                        Optional.empty(),
                        Optional.empty())),
                nodes);
        send();
        assertThat(nodes.get(0).requestCount()).isEqualTo(REQUESTS / 2);
        assertThat(nodes.get(2).requestCount()).isEqualTo(REQUESTS / 2);

        nodes.get(0).setBehavior(TestNode.status(503));
        nodes.get(2).setBehavior(TestNode.status(503));
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(nodes.get(1).requestCount() + nodes.get(3).requestCount()).isEqualTo(1);
    }

    @Test
    void routesOnlyToMatchingNodesAndReportsWhenNoneMatch() {
        gateway.declare(
                TestSettings.with(
                        Balancing.DEFAULT,
                        new Route("*", "/"),
                        new Route("*", "/new").withNodes(Map.of("version", "v2")),
                        new Route("*", "/next").withNodes(Map.of("version", "v3"))),
                nodes);
        gateway.setLabels(nodes.get(3), Map.of("version", "v2", "rack", "7"));
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/new/offer").body()).startsWith("node-4 ");
        }
        // The client receives the node's failure, because no other node matches the route.
        nodes.get(3).setBehavior(TestNode.status(503));
        assertThat(gateway.get("/new/offer").body()).isEqualTo("status 503");
        assertThat(TestNode.requestCount(nodes.subList(0, 3))).isZero();

        HttpResponse<String> none = gateway.get("/next");
        assertThat(none.statusCode()).isEqualTo(503);
        assertThat(none.body()).contains("no-node-available").contains("{version=v3}");
        assertThat(gateway.get("/other").statusCode()).isEqualTo(200);
    }

    @Test
    void pinsClientToNodeAndIssuesNewCookieWhenNodeIsDown() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        String cookie = first.headers().firstValue("set-cookie").orElseThrow();
        assertThat(cookie)
                .matches("shop-node=[0-9a-f]{16}; .*")
                .containsIgnoringCase("; HttpOnly")
                .contains("; Path=/; ", "; Max-Age=3600; ", "; SameSite=Lax")
                .doesNotContain("Secure");
        String node = servedBy(first);
        HttpResponse<String> next = first;
        for (int i = 0; i < REQUESTS; i++) {
            next = send(cookie);
            assertThat(servedBy(next)).isEqualTo(node);
            assertThat(next.headers().firstValue("set-cookie")).isEmpty();
        }

        gateway.setHealth(nodeNamed(node), HealthStatus.UNHEALTHY);
        next = send(cookie);
        assertThat(servedBy(next)).isNotEqualTo(node);
        String newCookie = next.headers().firstValue("set-cookie").orElseThrow();
        assertThat(servedBy(send(newCookie))).isEqualTo(servedBy(next));
    }

    @Test
    void marksCookieSecureForHttpsClients() {
        gateway.declare(sticky(), nodes);
        assertThat(gateway.send(HttpRequest.newBuilder(gateway.url("/")).header("X-Forwarded-Proto", "https"))
                        .headers()
                        .firstValue("set-cookie")
                        .orElseThrow())
                .contains("; Secure");
    }

    @Test
    void keepsSessionWhenItsNodeIsSlow() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        TestNode node = nodeNamed(servedBy(first));
        // The node delays probes too, so any other request would be hedged.
        node.setBehavior((request, response) ->
                Mono.delay(Duration.ofSeconds(2)).thenMany(node.responding().apply(request, response)));
        HttpResponse<String> late =
                send(first.headers().firstValue("set-cookie").orElseThrow());
        assertThat(servedBy(late)).isEqualTo(node.name());
    }

    @Test
    void movesSessionWhenNodeBecomesUnhealthyDuringRequest() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        TestNode node = nodeNamed(servedBy(first));
        int before = node.requestCount();
        node.setBehavior(TestNode.hanging());
        CompletableFuture<HttpResponse<String>> pending = CompletableFuture.supplyAsync(
                () -> send(first.headers().firstValue("set-cookie").orElseThrow()));
        await().until(() -> node.requestCount() > before);
        gateway.setHealth(node, HealthStatus.UNHEALTHY);
        assertThat(servedBy(pending.join())).isNotEqualTo(node.name());
    }

    @Test
    void keepsSessionWhenItsNodeReturns503() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        String cookie = first.headers().firstValue("set-cookie").orElseThrow();
        TestNode node = nodeNamed(servedBy(first));
        node.setBehavior(TestNode.status(503));
        for (int i = 0; i < 8; i++) {
            assertThat(send(cookie).statusCode()).isEqualTo(503);
        }
        node.setBehavior(node.responding());
        assertThat(servedBy(send(cookie))).isEqualTo(node.name());
    }

    private static HttpClusterSpec sticky() {
        return TestSettings.with(new Balancing(
                BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                Optional.empty(),
                Optional.empty(),
                50,
                false,
                Duration.ZERO,
                Optional.of(new StickyCookie("shop-node", Optional.of(Duration.ofHours(1)), StickyCookie.Scope.NODE)),
                Optional.empty()));
    }

    private void send() {
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
    }

    private HttpResponse<String> send(String setCookie) {
        return gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .header("Cookie", setCookie.substring(0, setCookie.indexOf(';'))));
    }

    private static String servedBy(HttpResponse<String> response) {
        return response.headers().firstValue("x-served-by").orElseThrow();
    }

    private TestNode nodeNamed(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
