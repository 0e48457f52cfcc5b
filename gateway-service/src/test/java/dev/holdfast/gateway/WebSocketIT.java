package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.model.id.NodeId;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.WebsocketServerSpec;

class WebSocketIT {

    private static final int LARGE_MESSAGE_BYTES = 2 * 1024 * 1024;

    private final TestNode node = new TestNode("node-1");
    private final NodeId id = new NodeId("node-1");

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway(
            "--holdfast.gateway.upstream.max-connections=1", "--holdfast.gateway.limits.stream-idle-timeout=2s");

    private final TestGateway gateway = SHARED.get();

    @BeforeEach
    void start() {
        gateway.declare(TestSettings.withRequestTimeout(Duration.ofSeconds(3)), List.of(node));
        node.setBehavior((request, response) -> response.sendWebsocket(
                (in, out) -> out.sendObject(
                        in.aggregateFrames(4 * 1024 * 1024).receiveFrames().map(frame -> frame.retain())),
                WebsocketServerSpec.builder()
                        .maxFramePayloadLength(4 * 1024 * 1024)
                        .build()));
    }

    @AfterEach
    void stop() {

        node.close();
    }

    private URI url() {
        return URI.create("ws://127.0.0.1:" + gateway.process().dataPort() + "/chat?room=1");
    }

    private WebSocket open(MessageCollector messages) {
        return gateway.client()
                .newWebSocketBuilder()
                .buildAsync(url(), messages)
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    private RawClient openRaw() {
        RawClient client = new RawClient(gateway);
        client.send(RawClient.lines(
                        "GET / HTTP/1.1",
                        "Host: h",
                        "Connection: Upgrade",
                        "Upgrade: websocket",
                        "Sec-WebSocket-Version: 13",
                        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                        ""))
                .readHead();
        return client;
    }

    @Test
    void relaysTextAndLargeFramesInBothDirections() {
        MessageCollector messages = new MessageCollector();
        WebSocket socket = open(messages);
        socket.sendText("hello", true).join();
        assertThat(messages.text.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo("hello");

        byte[] large = new byte[LARGE_MESSAGE_BYTES];
        large[large.length - 1] = 42;
        socket.sendBinary(ByteBuffer.wrap(large), true).join();
        assertThat(messages.binary.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo(large);
        assertThat(gateway.activity().nodeView(id).outstanding()).isEqualTo(1);

        socket.sendClose(WebSocket.NORMAL_CLOSURE, "done").join();
        messages.closed.orTimeout(10, TimeUnit.SECONDS).join();
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
        assertThat(gateway.activity().lastFailure(id)).isEmpty();
    }

    @Test
    void doesNotUsePooledConnections() {
        WebSocket first = open(new MessageCollector());
        WebSocket second = open(new MessageCollector());
        node.setBehavior(node.responding());
        assertThat(gateway.get("/a").statusCode()).isEqualTo(200);
        assertThat(gateway.post("/a", "b").statusCode()).isEqualTo(200);
        first.abort();
        second.abort();
    }

    private int statusOfHandshake() {
        return assertThatThrownBy(() -> open(new MessageCollector()))
                .cause()
                .asInstanceOf(type(WebSocketHandshakeException.class))
                .actual()
                .getResponse()
                .statusCode();
    }

    @Test
    @Tag("system")
    void returns504WhenHandshakeTimesOut() {
        node.setBehavior(TestNode.hanging());
        assertThat(statusOfHandshake()).isEqualTo(504);
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
        await().untilAsserted(() -> assertThat(gateway.activity().lastFailure(id))
                .map(ObservedFailure::kind)
                .contains("timeout"));
    }

    @Test
    void returns502WhenOnlyNodeIsDown() {
        node.kill();
        assertThat(statusOfHandshake()).isEqualTo(502);
        assertThat(gateway.activity().lastFailure(id))
                .map(ObservedFailure::kind)
                .contains("refused");
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
    }

    @Test
    void namesTheLimitWhenStreamsOccupyAllConnections() {
        node.setBehavior((request, response) -> response.sendHeaders().then().then(Mono.never()));
        try (RawClient stream = new RawClient(gateway)) {
            stream.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n").readHead();

            var rejected = gateway.get("/");

            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.body()).contains("upstream.max-connections");
        }
    }

    @Test
    void forwardsHandshakeRejection() {
        node.setBehavior(TestNode.status(403));
        assertThat(statusOfHandshake()).isEqualTo(403);
        assertThat(gateway.activity().lastFailure(id)).isEmpty();
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
    }

    @Test
    void retriesHandshakeOnAnotherNode() {
        try (TestNode dead = new TestNode("node-0")) {
            dead.kill();
            gateway.addNode(dead, "b");
            for (int i = 0; i < 4; i++) {
                MessageCollector messages = new MessageCollector();
                WebSocket socket = open(messages);
                socket.sendText("hello", true).join();
                assertThat(messages.text.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo("hello");
                socket.abort();
            }
        }
        await().until(() -> gateway.activity().nodeView(id).outstanding() == 0);
    }

    @Test
    void negotiatesSubprotocolChosenByNode() {
        node.setBehavior((request, response) -> response.sendWebsocket(
                (in, out) -> out.sendString(Mono.just(String.valueOf(in.selectedSubprotocol()))),
                WebsocketServerSpec.builder().protocols("v2").build()));
        MessageCollector messages = new MessageCollector();
        WebSocket socket = gateway.client()
                .newWebSocketBuilder()
                .subprotocols("v1", "v2")
                .buildAsync(url(), messages)
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
        assertThat(socket.getSubprotocol()).isEqualTo("v2");
        assertThat(messages.text.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo("v2");
    }

    /** Uses a socket, because the WebSocket client of JDK 25 can lose bytes that immediately follow the handshake. */
    @RepeatedTest(20)
    void deliversAllMessagesAndCloseCode() {
        node.setBehavior((request, response) -> response.sendWebsocket((in, out) -> out.sendString(
                        Flux.range(0, 500).map(number -> "x".repeat(100)))
                .then()
                .then(out.sendClose(4401, "expired"))));
        String textFrame = "\u0081" + (char) 100 + "x".repeat(100);
        String closeFrame = "\u0088" + (char) 9 + (char) (4401 >> 8) + (char) (4401 & 0xff) + "expired";
        try (RawClient client = openRaw()) {
            assertThat(client.readAll()).isEqualTo(textFrame.repeat(500) + closeFrame);
        }
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> gateway.activity().nodeView(id).outstanding() == 0);
    }

    @Test
    void forwardsHandshakeHeadersAndBytesThatFollowThem() {
        try (RawNode raw = new RawNode();
                RawClient client = new RawClient(gateway)) {
            gateway.removeNode(node);
            gateway.addNode("raw", raw.address());
            raw.respondWith(request -> new RawNode.Response(
                    RawClient.lines(
                                    "HTTP/1.1 101 Switching Protocols",
                                    "Connection: Upgrade",
                                    "Upgrade: websocket",
                                    "Sec-WebSocket-Accept: abc",
                                    "Sec-WebSocket-Extensions: permessage-deflate",
                                    "Set-Cookie: session=1",
                                    "")
                            + "first bytes",
                    true));
            client.send(RawClient.lines(
                    "GET / HTTP/1.1",
                    "Host: h",
                    "Connection: keep-alive, Upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Key: key",
                    "Sec-WebSocket-Protocol: v1",
                    ""));
            assertThat(client.readHead().toLowerCase(Locale.ROOT).lines())
                    .containsExactlyInAnyOrder(
                            "http/1.1 101 switching protocols",
                            "connection: upgrade",
                            "upgrade: websocket",
                            "sec-websocket-accept: abc",
                            "sec-websocket-extensions: permessage-deflate",
                            "set-cookie: session=1",
                            "");
            assertThat(client.readAll()).isEqualTo("first bytes");
            assertThat(raw.requests().getFirst().header("Sec-WebSocket-Key")).containsExactly("key");
        }
    }

    @Test
    void forwardsBodyAndHeadersOfRejectedHandshake() {
        node.setBehavior((request, response) ->
                response.status(401).header("WWW-Authenticate", "Bearer").sendString(Mono.just("sign in")));
        try (RawClient client = new RawClient(gateway)) {
            client.send(RawClient.lines("GET / HTTP/1.1", "Host: h", "Connection: Upgrade", "Upgrade: websocket", ""));
            assertThat(client.readUntil("sign in")).startsWith("HTTP/1.1 401 ").contains("WWW-Authenticate: Bearer");
        }
    }

    @Test
    void stopsReadingFromNodeWhileClientDoesNotRead() {
        AtomicLong sent = new AtomicLong();
        node.setBehavior((request, response) ->
                response.sendWebsocket((in, out) -> out.sendByteArray(Flux.range(0, 32 * 1024)
                        .map(number -> new byte[16 * 1024])
                        .doOnNext(part -> sent.addAndGet(part.length)))));
        try (RawClient _ = openRaw()) {
            AtomicLong seen = new AtomicLong(-1);
            await().pollInterval(Duration.ofMillis(200)).until(() -> seen.getAndSet(sent.get()) == sent.get());
            assertThat(sent.get()).isBetween(1L, 64L * 1024 * 1024);
        }
    }

    @Test
    @Tag("system")
    void closesIdleWebSocket() {
        MessageCollector messages = new MessageCollector();
        open(messages);
        messages.closed.orTimeout(10, TimeUnit.SECONDS).join();
        await().atMost(Duration.ofSeconds(5))
                .until(() -> gateway.activity().nodeView(id).outstanding() == 0);
    }

    /** Collects the messages that the client receives. */
    private static final class MessageCollector implements WebSocket.Listener {

        private final CompletableFuture<String> text = new CompletableFuture<>();
        private final CompletableFuture<byte[]> binary = new CompletableFuture<>();
        private final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final StringBuilder textSoFar = new StringBuilder();
        private final ByteArrayOutputStream bytesSoFar = new ByteArrayOutputStream();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            textSoFar.append(data);
            if (last) {
                text.complete(textSoFar.toString());
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            bytesSoFar.writeBytes(bytes);
            if (last) {
                binary.complete(bytesSoFar.toByteArray());
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            closed.complete(status);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            closed.completeExceptionally(error);
        }
    }
}
