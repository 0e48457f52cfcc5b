package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.NodeProtocol;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

class Http2IT {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final TestNode node = new TestNode("one");

    private static final ConnectionProvider connections = ConnectionProvider.builder("http2-test")
            .maxConnections(1)
            .pendingAcquireMaxCount(-1)
            .build();

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    /** Shared by all tests, because each client instance has its own connections. */
    @SuppressWarnings("NullAway.Init") // Created before all tests.
    private static HttpClient client;

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(node));
        client = HttpClient.create(connections)
                .protocol(HttpProtocol.H2C)
                .baseUrl(gateway.url("").toString());
    }

    @AfterAll
    static void stop() {
        connections.dispose();
        gateway.close();
        node.close();
    }

    private static void setNodeProtocol(NodeProtocol protocol) {
        gateway.redeclare(
                TestSettings.withLongTimeouts(false).with().protocol(protocol).build());
    }

    @ParameterizedTest
    @EnumSource(
            value = NodeProtocol.class,
            names = {"HTTP1", "H2C"})
    void forwardsOverEitherNodeProtocol(NodeProtocol protocol) {
        setNodeProtocol(protocol);
        node.setBehavior((request, response) -> response.header(
                        "x-version", request.requestHeaders().contains("x-http2-scheme") ? "H2C" : "HTTP1")
                .header("x-host", request.requestHeaders().get("Host"))
                .send(request.receive().retain()));
        byte[] body = new byte[3_000_000];
        HttpHeaders head = Objects.requireNonNull(client.post()
                .uri("/a")
                .send(ByteBufFlux.fromInbound(Flux.just(body)))
                .responseSingle((received, content) -> content.asByteArray()
                        .doOnNext(echo -> assertThat(echo).isEqualTo(body))
                        .thenReturn(received.responseHeaders()))
                .block(TIMEOUT));
        assertThat(head.get("x-version")).isEqualTo(protocol.name());
        assertThat(head.get("x-host"))
                .isEqualTo("127.0.0.1:" + gateway.process().dataPort());
    }

    @ParameterizedTest
    @EnumSource(
            value = NodeProtocol.class,
            names = {"HTTP1", "H2C"})
    void servesConcurrentStreamsOnOneConnection(NodeProtocol protocol) {
        setNodeProtocol(protocol);
        node.setBehavior((request, response) ->
                response.sendString(Mono.just(request.uri()).delayElement(Duration.ofMillis(100))));
        List<String> requested = IntStream.range(0, 50).mapToObj(i -> "/" + i).toList();
        List<String> responses = Flux.fromIterable(requested)
                .flatMapSequential(
                        path -> client.get()
                                .uri(path)
                                .responseContent()
                                .aggregate()
                                .asString(),
                        50)
                .collectList()
                .block(TIMEOUT);
        assertThat(responses).isEqualTo(requested);
    }

    @Test
    void encodesPathCharactersInvalidInHttp1() {
        setNodeProtocol(NodeProtocol.HTTP1);
        AtomicReference<String> requested = new AtomicReference<>();
        node.setBehavior((request, response) -> {
            requested.set(request.uri());
            return response.send();
        });
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            assertThat(client.send(RawHttp2Client.get("shop", "/a HTTP/1.1"))).isEqualTo("200");
            assertThat(requested).hasValue("/a%20HTTP/1.1");
            assertThat(client.send(RawHttp2Client.get("shop", "/b/../%61"))).isEqualTo("200");
            assertThat(requested).hasValue("/a");
        }
    }

    static List<Http2Headers> malformed() {
        return List.of(
                RawHttp2Client.get("shop", "/a HTTP/1.1\r\nx-hidden: yes"),
                RawHttp2Client.get("shop", "/").add("x-open", "a\r\nx-hidden: yes"),
                RawHttp2Client.get("shop", "*"),
                RawHttp2Client.get("shop", "/a/..;/b"),
                RawHttp2Client.get("shop", "http://shop/"),
                RawHttp2Client.get("shop/../evil", "/"),
                RawHttp2Client.get("shop", "/").add("host", "other"),
                RawHttp2Client.get("shop", "/").method("CONNECT"),
                RawHttp2Client.get("shop", "/").method("GET /b"),
                RawHttp2Client.get("shop", "/").method(""),
                new DefaultHttp2Headers(false).scheme("http").authority("shop").path("/"),
                new DefaultHttp2Headers(false).method("GET").authority("shop").path("/"),
                new DefaultHttp2Headers(false).add("accept", "*/*"),
                RawHttp2Client.get("shop", "/").add("transfer-encoding", "chunked"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void rejectsAmbiguousRequests(Http2Headers head) {
        int before = node.requestCount();
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            assertThat(client.send(head)).isEqualTo("PROTOCOL_ERROR");
        }
        assertThat(node.requestCount()).isEqualTo(before);
    }

    @Test
    void ignoresH2cUpgradeHeader() {
        setNodeProtocol(NodeProtocol.HTTP1);
        node.setBehavior(node.responding());
        try (RawClient client = new RawClient(gateway)) {
            client.send(RawClient.lines(
                    "GET /a HTTP/1.1",
                    "Host: shop",
                    "Connection: Upgrade, HTTP2-Settings, close",
                    "Upgrade: h2c",
                    "HTTP2-Settings: AAMAAABkAAQAoAAAAAIAAAAA",
                    ""));
            assertThat(client.readAll()).startsWith("HTTP/1.1 200 ").endsWith("one GET /a");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void resetsStreamWhoseBodyExceedsItsLengthWithoutLoggingAnError(CapturedOutput output) {
        setNodeProtocol(NodeProtocol.HTTP1);
        node.setBehavior(TestNode.hanging());
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            Http2Headers head = RawHttp2Client.get("shop", "/").method("POST").add("content-length", "1");
            assertThat(client.send(head, new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(new byte[4]), true)))
                    .isEqualTo("PROTOCOL_ERROR");
        }
        assertThat(output).doesNotContain(" ERROR ");
    }
}
