package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class AccessLogIT {

    @SuppressWarnings("NullAway.Init") // Set before all tests.
    private static Path file;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    private final TestNode node = new TestNode("node-1");
    private final TestNode other = new TestNode("node-2");

    @BeforeAll
    static void start(@TempDir Path directory) {
        file = directory.resolve("access.log");
        gateway = TestGateway.start(
                directory,
                "--holdfast.gateway.access-log.enabled=true",
                "--holdfast.gateway.access-log.file=" + file,
                "--holdfast.gateway.trusted-proxies=127.0.0.1",
                "--holdfast.gateway.warm-up-duration=200ms");
        assertThat(takeLines()).as("warm-up requests").isEmpty();
    }

    @AfterAll
    static void stopAndCheckLastLine() {
        gateway.get("/last");
        gateway.close();
        assertThat(file).content().contains("/last");
    }

    @BeforeEach
    void declare() {
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
    }

    @AfterEach
    void reset() {
        gateway.deleteClusters();
        node.close();
        other.close();
        assertThat(takeLines()).as("surplus lines").isEmpty();
    }

    /** Returns the lines that precede a marker request, without quotation marks, and deletes the file. */
    private static List<String> takeLines() {
        exchange("GET /marker HTTP/1.1\r\n\r\n");
        List<String> lines =
                await().until(AccessLogIT::read, all -> all.toString().contains("/marker"));
        assertThat(file.toFile().delete()).isTrue();
        return lines.stream()
                .filter(line -> !line.contains("/marker"))
                .map(line -> HoldfastJson.jsonMapper().readTree(line).toString().replace("\"", ""))
                .toList();
    }

    private static List<String> read() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private static List<String> lines(int count) {
        await().until(AccessLogIT::read, all -> all.size() >= count);
        List<String> lines = takeLines();
        assertThat(lines).hasSize(count);
        return lines;
    }

    private static String line() {
        return lines(1).getFirst();
    }

    private static void exchange(String request) {
        try (RawClient client = new RawClient(gateway)) {
            client.exchange(request, Duration.ofSeconds(10));
        }
    }

    @Test
    void logsForwardedRequestWithoutQuery() {
        String trace = "0123456789abcdef".repeat(2);
        HttpResponse<String> response = gateway.send(HttpRequest.newBuilder(gateway.url("/cart?token=secret"))
                .header("X-Forwarded-For", "192.0.2.7")
                .header("traceparent", "00-" + trace + "-0123456789abcdef-01"));

        assertThat(line().replaceAll("Ms:[0-9.]+", "Ms:N").replaceFirst("time:2[^,]+Z", "time:T"))
                .isEqualTo("{log:access,time:T,client:192.0.2.7,method:GET,host:"
                        + response.uri().getAuthority()
                        + ",path:/cart,protocol:HTTP/1.1,status:200,bytes:"
                        + response.body().length()
                        + ",route:*/,cluster:shop,node:node-1,attempts:1,nodeMs:N,firstByteMs:N,durationMs:N,traceId:"
                        + trace + "}");
    }

    @Test
    void logsNodeThatServedRetry() {
        gateway.addNode(other, "a");
        node.setBehavior(TestNode.status(503));
        gateway.get("/");
        gateway.get("/");
        assertThat(lines(2))
                .allMatch(line -> line.contains("node:node-2"))
                .anyMatch(line -> line.contains("attempts:2"));
    }

    @Test
    void countsRetryOnNewConnectionToSameNode() {
        try (RawNode raw = new RawNode()) {
            gateway.removeNode(node);
            gateway.addNode("raw", raw.address());
            gateway.get("/first");
            raw.closeAtNextRequest();

            gateway.get("/second");

            assertThat(lines(2)).anyMatch(line -> line.contains("path:/second") && line.contains("attempts:2"));
        }
    }

    @Test
    void logsGatewayErrors() {
        RateLimit limit = new RateLimit(1, Duration.ofHours(1), 1, Optional.empty());
        gateway.redeclare(
                TestSettings.withLimits(Limits.NONE, new Route("*", "/api").withRateLimit(Optional.of(limit))));
        node.setBehavior(TestNode.resetting());
        gateway.get("/");
        assertThat(line()).contains("status:404", "problem:no-route").doesNotContain("cluster");
        gateway.get("/api");
        assertThat(line()).contains("status:502", "node:node-1", "problem:bad-gateway");
        gateway.get("/api");
        assertThat(line()).contains("status:429", "route:*/api", "attempts:0", "problem:too-many-requests");
    }

    @Test
    void logsCacheMissAndHitButNotMirroredRequest() {
        ClusterId next = new ClusterId("next");
        gateway.declare(next, TestSettings.withoutRoutes(), List.of(other));
        gateway.redeclare(TestSettings.with(
                TestSettings.withLongTimeouts(false),
                Optional.of(CacheSettings.DEFAULT),
                Optional.of(new MirrorSettings(next, 100))));
        node.setBehavior((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Mono.just("page")));
        gateway.get("/");
        await().until(() -> other.requestCount() == 1);
        assertThat(line()).contains("cluster:shop,node:node-1,attempts:1");
        gateway.get("/");
        assertThat(line()).contains("status:200,bytes:4", "cluster:shop,attempts:0");
        exchange("HEAD / HTTP/1.0\r\n\r\n");
        assertThat(line()).contains("HTTP/1.0,status:200,bytes:0");
    }

    @Test
    void logsClientAbort() {
        node.setBehavior(TestNode.hanging());
        try (RawClient client = new RawClient(gateway)) {
            client.send("GET / HTTP/1.1\r\nHost: shop\r\n\r\n");
            await().until(() -> node.requestCount() == 1);
        }
        assertThat(line()).contains("status:499", "node:node-1", "aborted:true").doesNotContain("problem");
    }

    @Test
    void logsTruncatedResponse() {
        node.setBehavior(TestNode.truncating());
        assertThatThrownBy(() -> gateway.get("/")).hasCauseInstanceOf(IOException.class);
        assertThat(line()).contains("status:200,bytes:4", "problem:bad-gateway", "aborted:true");
    }

    @Test
    void logsWebSocketWhenItCloses() {
        node.setBehavior((request, response) -> response.sendWebsocket(
                (in, out) -> out.sendString(Mono.just("hello")).neverComplete()));
        try (RawClient client = new RawClient(gateway)) {
            client.send(RawClient.lines(
                            "GET / HTTP/1.1",
                            "Host: shop",
                            "Connection: upgrade",
                            "Upgrade: websocket",
                            "Sec-WebSocket-Version: 13",
                            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
                            ""))
                    .readUntil("hello");
            assertThat(takeLines()).isEmpty();
        }
        assertThat(line()).contains("status:101,bytes:7", "node:node-1").doesNotContain("aborted");
    }

    @Test
    void logsFinalStatusAfterContinue() {
        node.setBehavior((request, response) ->
                request.receive().then(Mono.defer(() -> response.status(201).send())));
        gateway.send(HttpRequest.newBuilder(gateway.url("/"))
                .expectContinue(true)
                .POST(HttpRequest.BodyPublishers.ofString("x")));
        assertThat(line()).contains("status:201");
    }

    @Test
    void logsPipelinedAndMalformedRequests() {
        exchange("GET /a HTTP/1.1\r\nHost: shop\r\n\r\nGET /b HTTP/1.1\r\nHost: shop\r\n\r\nGET /c HTTP/1.1\r\n\r\n");
        assertThat(lines(3))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("path:/a", "status:200", "node:node-1"),
                        line -> assertThat(line).contains("path:/b", "status:200", "node:node-1"),
                        line -> assertThat(line).contains("status:400", "problem:malformed-request"));
        exchange("nonsense\r\n\r\n");
        assertThat(line()).contains("client:127.0.0.1,status:400");
        exchange("GET http://user:secret@other/ HTTP/1.1\r\nHost: shop\r\n\r\n");
        assertThat(line()).contains("host:shop", "status:400").doesNotContain("secret");
    }

    @Test
    void logsHttp2Streams() {
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            client.send(RawHttp2Client.get("shop", "/a"));
            assertThat(line())
                    .contains("host:shop,path:/a,protocol:HTTP/2.0,status:200,bytes:13", "node:node-1")
                    .doesNotContain("aborted");
            node.setBehavior((request, response) -> response.sendString(Flux.just("two ", "chunks")));
            client.send(RawHttp2Client.get("shop", "/"));
            assertThat(line()).contains("status:200,bytes:10");
            client.send(RawHttp2Client.get("user:secret@shop", "/"));
            assertThat(line()).contains("HTTP/2.0,status:400").doesNotContain("secret");
        }
    }
}
