package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Priority;
import dev.holdfast.model.topology.Route;
import dev.holdfast.model.topology.StickyCookie;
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

/** Which nodes requests go to, by what clusters declare of zones, labels and cookies. */
@Tag("system")
class NodeChoiceIT {

    private static final int REQUESTS = 12;

    /** The first and the third are in zone a. */
    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"), new TestNode("node-4"));

    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) {
        gateway = TestGateway.start(folder, "--holdfast.gateway.region=here", "--holdfast.gateway.zone=a");
    }

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    @Test
    void aGatewayPrefersItsZoneAndRetriesInTheOther() {
        gateway.declare(
                Settings.with(new Balancing(
                        BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                        Optional.empty(),
                        50,
                        true,
                        Duration.ZERO,
                        Optional.empty())),
                nodes);
        ask();
        assertThat(nodes.get(0).arrivals()).isEqualTo(REQUESTS / 2);
        assertThat(nodes.get(2).arrivals()).isEqualTo(REQUESTS / 2);

        nodes.get(0).behave(TestNode.status(503));
        nodes.get(2).behave(TestNode.status(503));
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(nodes.get(1).arrivals() + nodes.get(3).arrivals()).isEqualTo(1);
    }

    @Test
    void aRouteLeadsToItsNodesOnlyAndSaysSoWhenThereAreNone() {
        gateway.declare(
                Settings.with(
                        Balancing.DEFAULT,
                        new Route("*", "/"),
                        new Route("*", "/new", Map.of("version", "v2"), Priority.NORMAL, Optional.empty()),
                        new Route("*", "/next", Map.of("version", "v3"), Priority.NORMAL, Optional.empty())),
                nodes);
        gateway.label(nodes.get(3), Map.of("version", "v2", "rack", "7"));
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/new/offer").body()).startsWith("node-4 ");
        }
        // Its failure is the user's answer: no other node is asked.
        nodes.get(3).behave(TestNode.status(503));
        assertThat(gateway.get("/new/offer").body()).isEqualTo("no 503");
        assertThat(TestNode.arrivals(nodes.subList(0, 3))).isZero();

        HttpResponse<String> none = gateway.get("/next");
        assertThat(none.statusCode()).isEqualTo(503);
        assertThat(none.body()).contains("no-node-available").contains("{version=v3}");
        assertThat(gateway.get("/other").statusCode()).isEqualTo(200);
    }

    @Test
    void aUserStaysOnOneNodeAndMovesWithANewCookieWhenThatIsGone() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        String cookie = first.headers().firstValue("set-cookie").orElseThrow();
        assertThat(cookie)
                .matches("shop-node=[0-9a-f]{16}; .*")
                .containsIgnoringCase("; HttpOnly")
                .contains("; Path=/; ", "; Max-Age=3600; ", "; SameSite=Lax")
                .doesNotContain("Secure");
        String node = served(first);
        HttpResponse<String> next = first;
        for (int i = 0; i < REQUESTS; i++) {
            next = ask(cookie);
            assertThat(served(next)).isEqualTo(node);
            assertThat(next.headers().firstValue("set-cookie")).isEmpty();
        }

        gateway.judge(named(node), HealthStatus.UNHEALTHY);
        next = ask(cookie);
        assertThat(served(next)).isNotEqualTo(node);
        String newCookie = next.headers().firstValue("set-cookie").orElseThrow();
        assertThat(served(ask(newCookie))).isEqualTo(served(next));
    }

    @Test
    void theCookieIsSecureForWhoCameByTls() {
        gateway.declare(sticky(), nodes);
        assertThat(gateway.send(HttpRequest.newBuilder(gateway.url("/")).header("X-Forwarded-Proto", "https"))
                        .headers()
                        .firstValue("set-cookie")
                        .orElseThrow())
                .contains("; Secure");
    }

    @Test
    void aSlowAnswerIsNoReasonToLoseASession() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        TestNode node = named(served(first));
        // The node delays probes too, so any other request would be hedged.
        node.behave((request, response) ->
                Mono.delay(Duration.ofSeconds(2)).thenMany(node.answering().apply(request, response)));
        HttpResponse<String> late = ask(first.headers().firstValue("set-cookie").orElseThrow());
        assertThat(served(late)).isEqualTo(node.name());
    }

    @Test
    void aSessionIsGivenUpWhenItsNodeIsFoundDownWhileItIsAsked() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        TestNode node = named(served(first));
        int before = node.arrivals();
        node.behave(TestNode.hanging());
        CompletableFuture<HttpResponse<String>> answer = CompletableFuture.supplyAsync(
                () -> ask(first.headers().firstValue("set-cookie").orElseThrow()));
        await().until(() -> node.arrivals() > before);
        gateway.judge(node, HealthStatus.UNHEALTHY);
        assertThat(served(answer.join())).isNotEqualTo(node.name());
    }

    @Test
    void keepsSessionWhenItsNodeReturns503() {
        gateway.declare(sticky(), nodes);
        HttpResponse<String> first = gateway.get("/");
        String cookie = first.headers().firstValue("set-cookie").orElseThrow();
        TestNode node = named(served(first));
        node.behave(TestNode.status(503));
        for (int i = 0; i < 8; i++) {
            assertThat(ask(cookie).statusCode()).isEqualTo(503);
        }
        node.behave(node.answering());
        assertThat(served(ask(cookie))).isEqualTo(node.name());
    }

    private static ClusterSettings sticky() {
        return Settings.with(new Balancing(
                BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                Optional.empty(),
                50,
                false,
                Duration.ZERO,
                Optional.of(new StickyCookie("shop-node", Optional.of(Duration.ofHours(1))))));
    }

    private void ask() {
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
    }

    private HttpResponse<String> ask(String setCookie) {
        return gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .header("Cookie", setCookie.substring(0, setCookie.indexOf(';'))));
    }

    private static String served(HttpResponse<String> response) {
        return response.headers().firstValue("x-served-by").orElseThrow();
    }

    private TestNode named(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
