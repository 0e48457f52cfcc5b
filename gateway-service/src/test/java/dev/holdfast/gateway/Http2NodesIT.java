package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.NodeProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a single HTTP/2 node that uses all that the protocol allows. There is no other node to retry on. */
@Tag("system")
class Http2NodesIT {

    private final RawHttp2Node node = new RawHttp2Node();

    @SuppressWarnings("NullAway.Init") // Started before each test.
    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory, "--holdfast.gateway.upstream.max-idle=1h");
        gateway.declare(
                TestSettings.withLongTimeouts(false)
                        .with()
                        .protocol(NodeProtocol.H2C)
                        .build(),
                List.of());
        gateway.addNode("raw", node.address());
    }

    @AfterEach
    void stop() {
        gateway.close();
        node.close();
    }

    @Test
    void acceptsEarlyHintsBeforeResponse() {
        node.respondWith(RawHttp2Node::okAfterHints);
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        assertThat(gateway.post("/", "a").statusCode()).isEqualTo(200);
    }

    static List<Arguments> refusals() {
        IntFunction<byte[]> goAway = RawHttp2Node::goAway;
        IntFunction<byte[]> refused = RawHttp2Node::refused;
        return List.of(Arguments.argumentSet("GOAWAY", goAway), Arguments.argumentSet("REFUSED_STREAM", refused));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void resendsRequestAfterRefusedStream(IntFunction<byte[]> refusal) {
        assertThat(gateway.post("/first", "").statusCode()).isEqualTo(200);
        AtomicBoolean refuses = new AtomicBoolean(true);
        node.respondWith(stream -> refuses.getAndSet(false) ? refusal.apply(stream) : RawHttp2Node.ok(stream));
        assertThat(gateway.post("/second", "").statusCode()).isEqualTo(200);
        assertThat(node.requests()).isEqualTo(3);
        assertThat(gateway.activity().lastFailure(new NodeId("raw"))).isEmpty();
    }

    /** This prevents a typically configured node from closing a connection just as a non-retryable request is sent. */
    @Test
    void closesIdleNonRetryableConnectionsEarlyAndRetainsOthers() {
        gateway.get("/retryable");
        assertThat(node.connections()).isEqualTo(1);
        gateway.post("/non-retryable", "a");
        assertThat(node.connections()).isEqualTo(2);
        await().atMost(Duration.ofSeconds(10)).until(() -> node.connections() == 1);
        gateway.get("/retryable");
        assertThat(node.connections()).isEqualTo(1);
    }
}
