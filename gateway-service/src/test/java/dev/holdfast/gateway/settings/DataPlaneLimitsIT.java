package dev.holdfast.gateway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.RawClient;
import dev.holdfast.gateway.TestGateway;
import dev.holdfast.gateway.TestNode;
import dev.holdfast.gateway.TestSettings;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Limits;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("system")
class DataPlaneLimitsIT {

    private static final int MEBIBYTE = 1024 * 1024;

    private final List<TestNode> nodes = List.of(new TestNode("node-1"), new TestNode("node-2"));

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init") // Each test starts it.
    private TestGateway gateway;

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    private void start(Duration requestTimeout, String... limits) {
        gateway = TestGateway.start(
                directory,
                List.of(limits).stream()
                        .map(limit -> "--holdfast.gateway.limits." + limit)
                        .toArray(String[]::new));
        gateway.declare(TestSettings.withRequestTimeout(requestTimeout), nodes);
    }

    private void assertNoNodeFailures() {
        assertThat(nodes).allSatisfy(node -> {
            NodeId id = new NodeId(node.name());
            assertThat(gateway.activity().lastFailure(id)).isEmpty();
            assertThat(gateway.activity().nodeView(id).ejectedUntil()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "DELETE"})
    void rejectsBodyAboveBufferLimit(String method) {
        start(Duration.ofSeconds(2));
        HttpResponse<String> announced = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .method(method, BodyPublishers.ofByteArray(new byte[MEBIBYTE + 1])));
        assertThat(announced.statusCode()).isEqualTo(413);
        assertThat(TestNode.requestCount(nodes)).isZero();

        Flux<ByteBuffer> parts = Flux.range(0, 40).map(i -> ByteBuffer.allocate(MEBIBYTE / 32));
        HttpResponse<String> chunked = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .method(method, BodyPublishers.fromPublisher(JdkFlowAdapter.publisherToFlowPublisher(parts))));
        assertThat(chunked.statusCode()).isEqualTo(413);
        assertNoNodeFailures();

        HttpResponse<String> small = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .method(method, BodyPublishers.ofByteArray(new byte[MEBIBYTE])));
        assertThat(small.statusCode()).isEqualTo(200);
    }

    @Test
    void rejectsBodyAboveGatewayOrClusterLimit() {
        start(Duration.ofSeconds(2), "body=1MB");
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> request.receive().then(response.send().then())));
        assertThat(post(MEBIBYTE)).isEqualTo(200);
        assertThat(post(MEBIBYTE + 1)).isEqualTo(413);
        assertThat(postChunked(MEBIBYTE + 1)).isEqualTo(413);

        Limits larger = new Limits(
                Optional.empty(), Optional.empty(), Optional.of(2L * MEBIBYTE), Optional.empty(), Optional.empty());
        gateway.redeclare(TestSettings.withLimits(larger));
        assertThat(post(2 * MEBIBYTE)).isEqualTo(200);
        assertThat(postChunked(2 * MEBIBYTE + 1)).isEqualTo(413);
        assertNoNodeFailures();
    }

    private int post(int bytes) {
        return gateway.send(HttpRequest.newBuilder(gateway.url("/")).POST(BodyPublishers.ofByteArray(new byte[bytes])))
                .statusCode();
    }

    private int postChunked(int bytes) {
        Flux<ByteBuffer> parts = Flux.just(ByteBuffer.allocate(bytes / 2), ByteBuffer.allocate(bytes - bytes / 2));
        return gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                        .POST(BodyPublishers.fromPublisher(JdkFlowAdapter.publisherToFlowPublisher(parts))))
                .statusCode();
    }

    /** Otherwise the client's next request would be read as the body. */
    @Test
    void closesConnectionAfterRejectingExpectContinue() {
        start(Duration.ofSeconds(2), "body=1MB");
        try (RawClient client = new RawClient(gateway)) {
            client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 2000000\r\nExpect: 100-continue\r\n\r\n");
            assertThat(client.readAll()).startsWith("HTTP/1.1 413 ");
        }
    }

    @Test
    void clientTimeoutIsNotNodeFailure() {
        start(Duration.ofSeconds(2), "body-idle-timeout=200ms");
        nodes.forEach(node -> node.setBehavior((request, response) ->
                request.receive().then(response.sendString(Mono.just("whole")).then())));
        for (int i = 0; i < 10; i++) {
            try (RawClient client = new RawClient(gateway)) {
                client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 100\r\n\r\nsome");
                assertThat(client.readAll()).startsWith("HTTP/1.1 408 ").contains("request-timeout");
            }
        }
        assertNoNodeFailures();
        await().until(() -> gateway.outstanding(nodes) == 0);
    }

    @Test
    void allowsUploadLongerThanRequestTimeout() {
        start(Duration.ofMillis(500), "body-idle-timeout=5s");
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> response.send(request.receive().retain())));
        Flux<ByteBuffer> parts =
                Flux.interval(Duration.ofMillis(100)).take(12).map(i -> ByteBuffer.wrap(new byte[] {'x'}));
        HttpResponse<String> response = gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .POST(BodyPublishers.fromPublisher(JdkFlowAdapter.publisherToFlowPublisher(parts), 12)));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("x".repeat(12));

        nodes.forEach(node -> node.setBehavior((request, response2) ->
                request.receive().then(response2.sendString(Mono.just("late")).then())));
        Flux<ByteBuffer> again =
                Flux.interval(Duration.ofMillis(100)).take(12).map(i -> ByteBuffer.wrap(new byte[] {'x'}));
        assertThat(gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                                .POST(BodyPublishers.fromPublisher(JdkFlowAdapter.publisherToFlowPublisher(again), 12)))
                        .body())
                .isEqualTo("late");
        assertNoNodeFailures();
    }

    @Test
    void recordsFailureOfNodeThatDoesNotReadBody() {
        start(Duration.ofMillis(500), "body-idle-timeout=5s");
        nodes.forEach(node -> node.setBehavior(TestNode.hanging()));
        HttpResponse<String> response = gateway.send(
                HttpRequest.newBuilder(gateway.url("/")).POST(BodyPublishers.ofByteArray(new byte[48 * MEBIBYTE])));
        assertThat(response.statusCode()).isEqualTo(504);
        // The failure is recorded when the probe has timed out too.
        await().untilAsserted(() -> assertThat(nodes.stream()
                        .filter(node -> gateway.activity()
                                .lastFailure(new NodeId(node.name()))
                                .isPresent()))
                .hasSize(1));
    }

    @Test
    void closesIdleClientConnections() {
        start(Duration.ofSeconds(2), "client-idle-timeout=400ms");
        try (RawClient silent = new RawClient(gateway);
                RawClient slow = new RawClient(gateway);
                RawClient keepAlive = new RawClient(gateway)) {
            keepAlive.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            slow.send("GET / HTTP/1.1\r\nHost");
            assertThat(silent.readAll()).isEmpty();
            assertThat(slow.readAll()).isEmpty();
            assertThat(keepAlive.readAll()).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void closesConnectionThatTricklesHeaders() {
        start(Duration.ofSeconds(2), "client-idle-timeout=400ms");
        try (RawClient slow = new RawClient(gateway)) {
            slow.send("GET / HTTP/1.1\r\nx-slow: ");
            await().atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(50))
                    .untilAsserted(
                            () -> assertThatThrownBy(() -> slow.send("x")).hasCauseInstanceOf(IOException.class));
        }
    }

    @Test
    void abortsResponseAfterGatewayStreamIdleTimeout() {
        start(Duration.ofSeconds(2), "stream-idle-timeout=400ms");
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> response.sendString(Flux.concat(Mono.just("first"), Mono.<String>never()))));
        assertThatThrownBy(() -> gateway.get("/")).hasRootCauseInstanceOf(IOException.class);
        await().until(() -> gateway.outstanding(nodes) == 0);
        assertNoNodeFailures();
    }

    @Test
    void abortsResponseAfterClusterStreamIdleTimeout() {
        start(Duration.ofSeconds(2));
        gateway.redeclare(TestSettings.withLimits(new Limits(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ofMillis(400)),
                Optional.empty())));
        nodes.forEach(node -> node.setBehavior(
                (request, response) -> response.sendString(Flux.concat(Mono.just("first"), Mono.<String>never()))));
        assertThatThrownBy(() -> gateway.get("/")).hasRootCauseInstanceOf(IOException.class);
        nodes.forEach(node -> node.setBehavior((request, response) ->
                response.header("content-length", "5").sendHeaders().then(Mono.never())));
        // The headers have already been forwarded.
        assertThatThrownBy(() -> gateway.get("/")).hasRootCauseInstanceOf(IOException.class);
        await().until(() -> gateway.outstanding(nodes) == 0);
        assertNoNodeFailures();
    }

    @Test
    void streamIdleTimeoutDoesNotApplyBeforeResponseStarts() {
        start(Duration.ofSeconds(5), "stream-idle-timeout=200ms");
        nodes.forEach(node -> node.setBehavior((request, response) -> Mono.delay(Duration.ofSeconds(1))
                .then(response.sendString(Mono.just("slow")).then())));
        assertThat(gateway.post("/", "").body()).isEqualTo("slow");
    }

    @Test
    void forwardsUnencodedCharactersSentByBrowsers() {
        start(Duration.ofSeconds(2));
        try (RawClient browser = new RawClient(gateway)) {
            browser.send("GET /a|b?q={x}^2&off=100%&\u00c3\u00bc HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
            assertThat(browser.readAll()).startsWith("HTTP/1.1 200 ").endsWith(" GET /a%7Cb?q={x}^2&off=100%&%C3%BC");
        }
    }

    @Test
    void acceptsLongUrlsAndLargeHeadersInBothDirections() {
        start(Duration.ofSeconds(2));
        String query = "q".repeat(15_000);
        assertThat(gateway.get("/?" + query).body()).endsWith(query);

        nodes.forEach(node -> node.setBehavior((request, response) -> response.header("x-large", "y".repeat(50_000))
                .sendString(Mono.just(
                        String.valueOf(request.requestHeaders().get("x-large").length())))));
        HttpResponse<String> response =
                gateway.send(HttpRequest.newBuilder(gateway.url("/")).header("x-large", "y".repeat(50_000)));
        assertThat(response.body()).isEqualTo("50000");
        assertThat(response.headers().firstValue("x-large").orElseThrow()).hasSize(50_000);
    }

    @Test
    void oversizedResponseHeadersAreNotNodeFailure() {
        start(Duration.ofSeconds(2));
        nodes.forEach(node -> node.setBehavior((request, response) ->
                response.header("x-large", "y".repeat(70_000)).sendString(Mono.just("too much"))));
        for (int i = 0; i < 12; i++) {
            HttpResponse<String> response = gateway.get("/");
            assertThat(response.statusCode()).isEqualTo(502);
            assertThat(response.body()).contains("exceed the gateway's size limit");
        }
        assertThat(TestNode.requestCount(nodes)).isEqualTo(12);
        assertNoNodeFailures();
    }
}
