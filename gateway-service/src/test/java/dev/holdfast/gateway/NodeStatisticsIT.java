package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Retries;
import io.netty.channel.ChannelOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/** Tests the per-node counters that release analysis reads. */
class NodeStatisticsIT {

    private static final String GET = RawClient.lines("GET / HTTP/1.1", "Host: shop", "");
    private static final Duration NEVER = Duration.ofMinutes(1);

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();
    private final TestNode node = new TestNode("node-1");
    private final TestNode other = new TestNode("node-2");

    @AfterEach
    void stop() {
        node.close();
        other.close();
    }

    @ParameterizedTest
    @CsvSource({"200, false", "200, true", "500, false", "503, true"})
    void countsBrokenBodyAsOneError(int status, boolean reset) {
        CompletableFuture<HttpServerRequest> received = respondPartially(status);
        try (RawClient client = new RawClient(gateway).send(GET)) {
            client.readUntil("part");

            received.join().withConnection(connection -> {
                connection.channel().config().setOption(ChannelOption.SO_LINGER, reset ? 0 : -1);
                var _ = connection.channel().close();
            });

            gateway.awaitCounts(node.name(), 1, 1, 0);
        }
    }

    @Test
    void doesNotCountClientDisconnectWithinBodyAsError() {
        var _ = respondPartially(200);
        try (RawClient client = new RawClient(gateway).send(GET)) {
            client.readUntil("part");
        }

        gateway.awaitCounts(node.name(), 1, 0, 1);
    }

    @ParameterizedTest
    @CsvSource({"text/plain, 0", "text/event-stream; charset=utf-8, 1"})
    void countsResponseTimeWhenBodyEndsUnlessItIsEventStream(String type, long timesWhileOpen) {
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
        node.setBehavior((request, response) -> response.header("content-type", type)
                .sendString(Flux.just("part").concatWith(Mono.never())));
        try (RawClient client = new RawClient(gateway).send(GET)) {
            client.readUntil("part");

            await().during(Duration.ofMillis(200))
                    .until(() -> gateway.trafficOf(node.name()).latency().total() == timesWhileOpen);
        }

        gateway.awaitCounts(node.name(), 1, 0, 1);
        if (timesWhileOpen == 0) {
            assertThat(gateway.trafficOf(node.name()).latency().countSlowerThan(Duration.ofMillis(100)))
                    .isOne();
        }
    }

    private CompletableFuture<HttpServerRequest> respondPartially(int status) {
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
        CompletableFuture<HttpServerRequest> received = new CompletableFuture<>();
        node.setBehavior((request, response) -> {
            received.complete(request);
            return response.status(status).sendString(Flux.just("part").concatWith(Mono.never()));
        });
        return received;
    }

    @Test
    void countsOversizedHeadersAsError() {
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
        node.setBehavior((request, response) ->
                response.header("x-large", "x".repeat(200_000)).send());

        assertThat(gateway.get("/").statusCode()).isEqualTo(502);

        gateway.awaitCounts(node.name(), 1, 1, 0);
    }

    @Test
    void countsGrpcWebStatusInBody() {
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
        byte[] body = "\200\0\0\0\20grpc-status:13\r\n".getBytes(StandardCharsets.ISO_8859_1);
        node.setBehavior((request, response) ->
                response.header("content-type", "application/grpc-web+proto").sendByteArray(Mono.just(body)));

        assertThat(gateway.post("/shop.Orders/Get", "").body()).endsWith("grpc-status:13\r\n");

        gateway.awaitCounts(node.name(), 1, 1, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void countsLongWaitOfClientThatDisconnects(boolean hedge) {
        declareHangingNode(Duration.ofMillis(10), hedge);

        sendAndDisconnect(GET);

        gateway.awaitCounts(node.name(), 0, 0, 1);
        assertThat(gateway.trafficOf(node.name()).latency().countSlowerThan(Duration.ofMillis(5)))
                .isOne();
    }

    @Test
    void ignoresClientThatDisconnectsEarly() {
        declareHangingNode(NEVER, false);

        sendAndDisconnect(GET);

        gateway.awaitCounts(node.name(), 0, 0, 0);
    }

    @Test
    void ignoresClientThatDisconnectsDuringUpload() {
        declareHangingNode(Duration.ofMillis(10), false);

        sendAndDisconnect(RawClient.lines("POST / HTTP/1.1", "Host: shop", "Content-Length: 100", "", "part"));

        gateway.awaitCounts(node.name(), 0, 0, 0);
    }

    /** @param slowAfter the wait that is unusually long; there is no other node to retry on */
    private void declareHangingNode(Duration slowAfter, boolean hedge) {
        Retries retries = new Retries(3, Optional.of(slowAfter), hedge, NEVER, 20, 3);
        gateway.declare(
                TestSettings.withLongTimeouts(hedge).with().retries(retries).build(), List.of(node));
        node.setBehavior(TestNode.hanging());
    }

    private void sendAndDisconnect(String request) {
        try (var _ = new RawClient(gateway).send(request)) {
            await().during(Duration.ofMillis(200)).until(() -> node.requestCount() == 1);
        }
    }

    @Test
    void countsWaitOfAttemptThatLosesToHedge() {
        gateway.declare(TestSettings.withLongTimeouts(true), List.of(node, other));
        node.setBehavior(TestNode.hanging());

        assertThat(gateway.get("/").body()).startsWith(other.name());

        gateway.awaitCounts(node.name(), 0, 0, 1);
        gateway.awaitCounts(other.name(), 1, 0, 1);
    }

    @Test
    void countsAllAttemptsOfHedgedRequestThatClientAbandons() {
        gateway.declare(TestSettings.withLongTimeouts(true), List.of(node, other));
        node.setBehavior(TestNode.hanging());
        other.setBehavior(TestNode.status(500));

        try (var _ = new RawClient(gateway).send(GET)) {
            // The error is held back, because the first attempt may still succeed.
            await().until(() -> gateway.trafficOf(other.name()).errors() == 1);
        }

        gateway.awaitCounts(node.name(), 0, 0, 1);
        gateway.awaitCounts(other.name(), 1, 1, 0);
    }

    @Test
    void keepsCountersWhileNodeTakesNoTraffic() {
        gateway.declare(
                TestSettings.withEjection(new Ejection(1, 50, Optional.empty(), NEVER, NEVER, 50)), List.of(node));
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        gateway.addNode(other, "a");
        node.setBehavior(TestNode.status(503));
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(gateway.activity().nodeView(new NodeId(node.name())).ejectedUntil())
                .isPresent();

        gateway.setHealth(node, HealthStatus.UNHEALTHY);
        gateway.setWeight(node, 0);
        gateway.setAdminState(node, AdminState.DRAINING);

        gateway.awaitCounts(node.name(), 2, 1, 1);
    }
}
