package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that closes keep-alive connections, which it may do at any time. */
@Tag("system")
class ConnectionPoolIT {

    private final RawNode node = new RawNode();

    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory, "--holdfast.gateway.upstream.max-idle=1h");
        gateway.declare(TestSettings.withLongTimeouts(false), List.of());
        gateway.addNode("raw", node.address());
    }

    @AfterEach
    void stop() {
        gateway.close();
        node.close();
    }

    /** The gateway cannot yet tell whether the node has crashed, which also closes its connections. */
    @Test
    void retriesOnAnotherNodeWhenPooledConnectionCloses() {
        gateway.get("/first");
        node.closeAtNextRequest();
        try (RawNode other = new RawNode()) {
            gateway.addNode("other", other.address());
            assertThat(gateway.get("/second").statusCode()).isEqualTo(200);
            assertThat(gateway.get("/third").statusCode()).isEqualTo(200);
            String retried = node.requests().get(1).line();
            assertThat(node.requests()).extracting(RawNode.Request::line).containsOnlyOnce(retried);
            assertThat(other.requests()).extracting(RawNode.Request::line).contains(retried);
        }
        assertThat(gateway.activity().lastFailure(new NodeId("raw"))).isEmpty();
    }

    @Test
    void retriesOnSameNodeWhenNoOtherIsAvailable() {
        gateway.get("/first");
        node.closeAtNextRequest();
        assertThat(gateway.get("/second").statusCode()).isEqualTo(200);
        assertThat(node.requests())
                .extracting(RawNode.Request::line)
                .containsExactly("GET /first HTTP/1.1", "GET /second HTTP/1.1", "GET /second HTTP/1.1");
        assertThat(gateway.activity().lastFailure(new NodeId("raw"))).isEmpty();
    }

    @Test
    void doesNotRetryNonIdempotentRequest() {
        gateway.post("/first", "a");
        node.closeAtNextRequest();
        assertThat(gateway.post("/second", "b").statusCode()).isEqualTo(502);
        assertThat(node.requests()).extracting(RawNode.Request::body).containsExactly("a", "b");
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
