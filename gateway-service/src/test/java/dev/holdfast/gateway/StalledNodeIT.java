package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Route;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Tests, with the default settings, nodes that respond to probes but not to requests, and what merely looks like it. */
class StalledNodeIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(1300);

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();
    private final List<TestNode> nodes = new ArrayList<>(List.of(new TestNode("node-1"), new TestNode("node-2")));

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    private void declare(Route... more) {
        List<Route> routes = new ArrayList<>(List.of(more));
        routes.add(new Route("*", "/"));
        gateway.declare(HttpClusterSpec.DEFAULT.withRoutes(routes), nodes);
        for (int i = 0; i < 40; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
    }

    private static void hangOn(TestNode node, String prefix) {
        TestNode.Behavior responding = node.responding();
        node.setBehavior((request, response) ->
                !TestNode.isProbe(request) && request.uri().startsWith(prefix)
                        ? Mono.never()
                        : responding.apply(request, response));
    }

    /** Completes with the status, or with 0 when the client gives up. */
    private CompletableFuture<Integer> send(String method, String path, Duration timeout) {
        return gateway.client()
                .sendAsync(
                        HttpRequest.newBuilder(gateway.url(path))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .timeout(timeout)
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> failure == null ? response.statusCode() : 0);
    }

    /** Returns the statuses, of which the last belongs to a request that was sent after the ejection. */
    private List<Integer> sendUntilEjected(String method, Duration timeout) {
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        await().pollInterval(Duration.ofMillis(50))
                .atMost(TIMEOUT)
                .until(() -> sent.add(send(method, "/", timeout)) && isEjected());
        sent.add(send(method, "/", timeout));
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private boolean isEjected() {
        return nodes.stream().anyMatch(this::isEjected);
    }

    private boolean isEjected(TestNode node) {
        return gateway.activity()
                .nodeView(new NodeId(node.name()))
                .ejectedUntil()
                .isPresent();
    }

    private long badRequests() {
        return gateway
                .process()
                .shared()
                .getBean(GatewayMeters.class)
                .outcomes()
                .view(false, 300, _ -> true, gateway.activity())
                .clusters()
                .getOrDefault(TestGateway.SHOP, List.of())
                .stream()
                .mapToLong(OutcomesInSecond::bad)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "DELETE"})
    void ejectsTheNodeAndMovesItsIdempotentRequests(String method) {
        declare();
        hangOn(nodes.getFirst(), "/");

        assertThat(sendUntilEjected(method, TIMEOUT)).containsOnly(200);
        assertThat(badRequests()).isZero();
    }

    /** A stall needs more requests if the working node has had several at once, so their number is not fixed. */
    @Test
    void movesARequestPastMoreStalledNodesThanItHasAttempts() {
        Stream.of("node-3", "node-4", "node-5").map(TestNode::new).forEach(nodes::add);
        declare();
        nodes.stream().skip(1).forEach(node -> hangOn(node, "/"));
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        await().pollInterval(Duration.ofMillis(20))
                .atMost(TIMEOUT)
                .until(() -> sent.add(send("GET", "/", TIMEOUT))
                        && nodes.stream().skip(1).allMatch(this::isEjected));
        sent.add(send("GET", "/", TIMEOUT));

        assertThat(sent).extracting(CompletableFuture::join).containsOnly(200);
    }

    /** A node that has flapped stays unhealthy for a while, and one of two is too few for panic mode. */
    @Test
    void movesRequestsToARecoveredNodeThatIsStillUnhealthy() {
        declare();
        gateway.setHealth(nodes.getLast(), HealthStatus.UNHEALTHY);
        hangOn(nodes.getFirst(), "/");

        assertThat(sendUntilEjected("GET", TIMEOUT)).containsOnly(200);
    }

    @Test
    void findsARecoveredNodeThatIsStillUnhealthyWhenTheOthersReturnErrors() {
        declare();
        gateway.setHealth(nodes.getLast(), HealthStatus.UNHEALTHY);
        nodes.getFirst().setBehavior((_, response) -> response.status(503).send());

        assertThat(sendUntilEjected("GET", TIMEOUT)).startsWith(503).endsWith(200);
    }

    @Test
    void sendsNothingToANodeThatFailsItsCheckWhenTheOthersBecomeSlow() throws InterruptedException {
        declare();
        gateway.setHealth(nodes.getLast(), HealthStatus.UNHEALTHY);
        nodes.getLast().setBehavior((_, response) -> response.status(404).send());
        TestNode.Behavior responding = nodes.getFirst().responding();
        nodes.getFirst()
                .setBehavior((request, response) -> Mono.delay(Duration.ofSeconds(TestNode.isProbe(request) ? 0 : 3))
                        .then(Mono.defer(() -> Mono.from(responding.apply(request, response)))));
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            sent.add(send("GET", "/", TIMEOUT));
            Thread.sleep(120);
        }

        assertThat(sent).extracting(CompletableFuture::join).containsOnly(200);
        assertThat(isEjected()).isFalse();
    }

    @Test
    void countsRequestsThatAreAbandonedAfterTheNodesHaveRecovered() throws InterruptedException {
        declare();
        nodes.forEach(node -> hangOn(node, "/hang"));
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            sent.add(send("GET", "/hang", SHORT_TIMEOUT));
            Thread.sleep(120);
        }
        await().pollInterval(Duration.ofMillis(20))
                .until(() ->
                        gateway.get("/").statusCode() == 200 && sent.getLast().isDone());

        await().until(this::badRequests, bad -> bad == sent.size());
    }

    @Test
    void countsButNeverRepeatsPostsThatClientsAbandon() {
        declare();
        hangOn(nodes.getFirst(), "/");
        int before = TestNode.requestCount(nodes);

        List<Integer> statuses = sendUntilEjected("POST", Duration.ofSeconds(3));

        assertThat(statuses).containsOnly(0, 200);
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(statuses.size());
        long failed = statuses.stream().filter(status -> status == 0).count();
        await().until(this::badRequests, bad -> bad == failed);
    }

    @Test
    void countsButNeverRepeatsRequestsWhenAllNodesHang() throws InterruptedException {
        declare();
        nodes.forEach(node -> hangOn(node, "/"));
        int before = TestNode.requestCount(nodes);
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            sent.add(send("GET", "/", Duration.ofSeconds(2)));
            Thread.sleep(120);
        }

        assertThat(sent).extracting(CompletableFuture::join).containsOnly(0);
        await().until(this::badRequests, bad -> bad == sent.size());
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(sent.size());
        assertThat(isEjected()).isFalse();
        assertThat(gateway.activity().failingNodes(Instant.now(), Instant.EPOCH))
                .extracting(node -> node.node().value())
                .containsExactlyInAnyOrder("node-1", "node-2");
    }

    /** Round robin would send every page to one node, and every poll to the other. */
    @Test
    void ignoresLongPollsThatClientsLeave() {
        declare();
        nodes.forEach(node -> hangOn(node, "/poll"));
        int before = TestNode.requestCount(nodes);
        for (int i = 0; i < 4; i++) {
            assertThat(gateway.get("/page").statusCode()).isEqualTo(200);
            assertThat(send("GET", "/poll", SHORT_TIMEOUT).join()).isZero();
        }

        await().until(() -> gateway.outstanding(nodes) == 0);
        assertThat(badRequests()).isZero();
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(8);
        assertThat(isEjected()).isFalse();
    }

    @Test
    void ignoresAllRequestsThatClientsLeaveOnALongPollingRoute() throws InterruptedException {
        declare(new Route("*", "/poll").withLongPolling(Optional.of(true)));
        nodes.forEach(node -> hangOn(node, "/poll"));
        List<CompletableFuture<Integer>> sent = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            sent.add(send("GET", "/poll", SHORT_TIMEOUT));
            Thread.sleep(120);
        }

        assertThat(sent).extracting(CompletableFuture::join).containsOnly(0);
        await().until(() -> gateway.outstanding(nodes) == 0);
        assertThat(badRequests()).isZero();
    }

    @Test
    void keepsANodeThatWaitsForUploads() throws IOException, InterruptedException {
        declare();
        nodes.forEach(node ->
                node.setBehavior((request, response) -> request.receive().then().then(response.send())));
        List<Socket> uploads = new ArrayList<>();
        try {
            // Round robin sends all uploads to one node, and the other requests to its peer.
            for (int i = 0; i < 8; i++) {
                Socket upload =
                        new Socket(gateway.url("/").getHost(), gateway.url("/").getPort());
                uploads.add(upload);
                upload.getOutputStream()
                        .write("POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 9\r\n\r\npart".getBytes(US_ASCII));
                await().until(() -> gateway.outstanding(nodes) == uploads.size());
                Thread.sleep(120);
                assertThat(send("POST", "/", TIMEOUT).join()).isEqualTo(200);
            }

            assertThat(isEjected()).isFalse();
        } finally {
            for (Socket upload : uploads) {
                upload.close();
            }
        }
    }

    /** Such a server responds to no probe while it is busy. */
    @Test
    void runsSlowRequestsOnceOnServersThatHandleOneAtATime() {
        gateway.declare(HttpClusterSpec.DEFAULT.withRoutes(List.of(new Route("*", "/"))), nodes);
        nodes.forEach(node -> node.setBehavior((request, response) -> TestNode.isProbe(request)
                ? Mono.never()
                : Mono.delay(Duration.ofSeconds(2)).then(response.send())));

        assertThat(List.of(gateway.get("/"), gateway.get("/")))
                .extracting(HttpResponse::statusCode)
                .containsOnly(200);
        assertThat(TestNode.requestCount(nodes)).isEqualTo(2);
    }
}
