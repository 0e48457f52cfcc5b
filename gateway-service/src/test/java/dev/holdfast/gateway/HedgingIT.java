package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HealthCheckBuilder;
import dev.holdfast.model.id.NodeId;
import java.lang.ref.WeakReference;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tests hedging. Clients time out before an attempt or a request would, so only a hedged attempt can serve them. */
class HedgingIT {

    private static final int WARM_UP_REQUESTS = 40;

    /** Longer than the hedge delay and the probe timeout together. */
    private static final Duration SLOW = Duration.ofMillis(900);

    private final List<TestNode> nodes =
            List.of(new TestNode("node-1"), new TestNode("node-2"), new TestNode("node-3"));

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();

    @BeforeEach
    void start() {
        gateway.declare(TestSettings.withLongTimeouts(true), nodes);
        for (int i = 0; i < WARM_UP_REQUESTS; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
    }

    @AfterEach
    void stop() {

        nodes.forEach(TestNode::close);
    }

    @Test
    void hedgesRequestToHangingNode() {
        nodes.get(1).setBehavior(TestNode.hanging());
        for (int i = 0; i < 12; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        assertThat(nodes.get(1).requestCount()).isGreaterThan(WARM_UP_REQUESTS / nodes.size());
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }

    @Test
    void releasesProbedNodeAfterItsRemoval() {
        // A connection pool refers to its first request until it is evicted, so this node inherits an existing one.
        TestNode server = nodes.get(1);
        gateway.removeNode(server);
        gateway.addNode(server, "a");
        WeakReference<NodeStats> stats = new WeakReference<>(
                ((NodeStatsRegistry) gateway.activity()).of(new NodeId("node-2"), TestGateway.SHOP));
        server.setBehavior(TestNode.hanging());
        int before = server.requestCount();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> gateway.get("/").statusCode() == 200 && server.requestCount() > before);
        await().until(() -> gateway.outstanding(nodes) == 0);

        nodes.forEach(gateway::removeNode);
        nodes.forEach(TestNode::close);

        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    System.gc();
                    return stats.refersTo(null);
                });
    }

    @Test
    void hedgesInFlightRequestWhenNodeFreezes() {
        CompletableFuture<TestNode> selected = new CompletableFuture<>();
        nodes.forEach(node -> {
            TestNode.Behavior responding = node.responding();
            node.setBehavior((request, response) -> request.uri().equals("/held") && selected.complete(node)
                    ? Mono.never()
                    : responding.apply(request, response));
        });
        CompletableFuture<HttpResponse<String>> held = gateway.client()
                .sendAsync(HttpRequest.newBuilder(gateway.url("/held")).build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(10, TimeUnit.SECONDS);
        TestNode freezing = selected.join();
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        freezing.setBehavior(TestNode.hanging());
        assertThat(held.join().body()).doesNotStartWith(freezing.name()).endsWith(" GET /held");
    }

    /** The time that clients take to upload says nothing about the nodes. */
    @Test
    void slowUploadsDoNotIncreaseHedgeDelay() {
        nodes.forEach(node -> {
            TestNode.Behavior responding = node.responding();
            node.setBehavior((request, response) ->
                    request.receive().then(Mono.defer(() -> Mono.from(responding.apply(request, response)))));
        });
        List<CompletableFuture<HttpResponse<String>>> uploads = IntStream.range(0, WARM_UP_REQUESTS)
                .mapToObj(number -> upload())
                .toList();
        assertThat(uploads)
                .allSatisfy(upload -> assertThat(upload.join().statusCode()).isEqualTo(200));
        nodes.get(1).setBehavior(slowly(nodes.get(1)));
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(gateway.get("/").body()).doesNotStartWith("node-2");
        }
    }

    /** Starts an upload that lasts twice as long as the response of a slow node. */
    private CompletableFuture<HttpResponse<String>> upload() {
        ByteBuffer part = ByteBuffer.wrap(new byte[] {'x'});
        Flux<ByteBuffer> parts =
                Flux.concat(Mono.just(part), Mono.delay(SLOW.multipliedBy(2)).thenReturn(part.duplicate()));
        return gateway.client()
                .sendAsync(
                        HttpRequest.newBuilder(gateway.url("/upload"))
                                .POST(HttpRequest.BodyPublishers.fromPublisher(
                                        JdkFlowAdapter.publisherToFlowPublisher(parts), 2))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .orTimeout(10, TimeUnit.SECONDS);
    }

    @Test
    void ejectsHangingNode() {
        nodes.get(1).setBehavior(TestNode.hanging());
        await().until(() -> gateway.get("/").statusCode() == 200
                && gateway.activity()
                        .nodeView(new NodeId("node-2"))
                        .ejectedUntil()
                        .isPresent());
    }

    @Test
    void usesSlowResponseWhenHedgedAttemptFails() {
        nodes.forEach(node -> node.setBehavior(TestNode.status(503)));
        nodes.get(0).setBehavior(slowly(nodes.get(0)));
        for (int i = 0; i < 3; i++) {
            assertThat(gateway.get("/").body()).startsWith("node-1 ");
        }
    }

    @Test
    void doesNotHedgeUnsafeMethods() {
        nodes.forEach(node -> node.setBehavior(slowly(node)));
        int before = TestNode.requestCount(nodes);
        assertThat(gateway.send(HttpRequest.newBuilder(gateway.url("/order/1")).DELETE())
                        .statusCode())
                .isEqualTo(200);
        assertThat(gateway.post("/order", "one").statusCode()).isEqualTo(200);
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(2);
    }

    @Test
    void doesNotHedgeWhenDisabled() {
        gateway.redeclare(TestSettings.withLongTimeouts(false));
        nodes.forEach(node -> node.setBehavior(slowly(node)));
        int before = TestNode.requestCount(nodes);
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(1);
    }

    private static TestNode.Behavior slowly(TestNode node) {
        return (request, response) ->
                Mono.delay(SLOW).thenMany(node.responding().apply(request, response));
    }

    /** A single-threaded server does not respond to the probe while it handles a request. */
    @Test
    void prefersFirstAttemptToErrorCausedByHedge() {
        AtomicBoolean consumed = new AtomicBoolean();
        nodes.forEach(node -> node.setBehavior((request, response) -> {
            if (TestNode.isProbe(request)) {
                return Mono.never();
            }
            return (consumed.getAndSet(true) ? TestNode.status(404) : slowly(node)).apply(request, response);
        }));
        int before = TestNode.requestCount(nodes);
        assertThat(gateway.get("/token").statusCode()).isEqualTo(200);
        assertThat(TestNode.requestCount(nodes) - before).isEqualTo(2);
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }

    @Test
    void forwardsErrorOfHedgeWhenFirstNodeStaysUnresponsive() {
        HealthCheck check = HealthCheckBuilder.builder()
                .type(CheckType.HTTP)
                .path(Optional.of("/"))
                .expectedStatus(Optional.of("200"))
                .tlsVerify(Optional.of(true))
                .interval(Duration.ofMillis(100))
                .timeout(Duration.ofMillis(100))
                .rise(1)
                .fall(1)
                .jitter(0.0)
                .build();
        gateway.redeclare(
                TestSettings.withLongTimeouts(true).with().check(check).build());
        nodes.forEach(node -> node.setBehavior(TestNode.status(404)));
        nodes.getFirst().setBehavior(TestNode.hanging());
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(404);
        }
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }

    @Test
    void hedgesAgainWhenSecondNodeIsAlsoUnresponsive() {
        nodes.get(0).setBehavior(TestNode.hanging());
        nodes.get(1).setBehavior(TestNode.hanging());
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(gateway.get("/").body()).startsWith("node-3 ");
        }
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }
}
