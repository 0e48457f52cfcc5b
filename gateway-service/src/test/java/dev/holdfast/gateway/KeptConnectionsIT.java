package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.topology.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that closes connections which it had kept, as it may. */
@Tag("system")
class KeptConnectionsIT {

    private final RawNode node = new RawNode();

    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) {
        gateway = TestGateway.start(folder, "--holdfast.gateway.upstream.max-idle=1h");
        gateway.declare(Settings.patient(false), List.of());
        gateway.addNode("raw", node.address());
    }

    @AfterEach
    void stop() {
        gateway.close();
        node.close();
    }

    /** It reads the next request, or as well might not have, and closes its connection without a word. */
    private void closeAtNextRequest() {
        AtomicBoolean closes = new AtomicBoolean(true);
        node.answer(request -> closes.getAndSet(false)
                ? new RawNode.Answer("", true)
                : new RawNode.Answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", false));
    }

    /** Nobody knows yet whether it has died, which closes them as well. */
    @Test
    void losesARepeatableRequestToAnotherNodeWhenItClosesAConnectionAsThatSetsOut() {
        gateway.get("/first");
        closeAtNextRequest();
        try (RawNode other = new RawNode()) {
            gateway.addNode("other", other.address());
            assertThat(gateway.get("/second").statusCode()).isEqualTo(200);
            assertThat(gateway.get("/third").statusCode()).isEqualTo(200);
            String lost = node.requests().get(1).line();
            assertThat(node.requests()).extracting(RawNode.Request::line).containsOnlyOnce(lost);
            assertThat(other.requests()).extracting(RawNode.Request::line).contains(lost);
        }
        assertThat(gateway.activity().lastFailure(new NodeId("raw"))).isEmpty();
    }

    @Test
    void getsARepeatableRequestAgainWhenThereIsNoOtherNode() {
        gateway.get("/first");
        closeAtNextRequest();
        assertThat(gateway.get("/second").statusCode()).isEqualTo(200);
        assertThat(node.requests())
                .extracting(RawNode.Request::line)
                .containsExactly("GET /first HTTP/1.1", "GET /second HTTP/1.1", "GET /second HTTP/1.1");
        assertThat(gateway.activity().lastFailure(new NodeId("raw"))).isEmpty();
    }

    @Test
    void getsNoRequestTwiceThatMayHaveChangedSomething() {
        gateway.post("/first", "a");
        closeAtNextRequest();
        assertThat(gateway.post("/second", "b").statusCode()).isEqualTo(502);
        assertThat(node.requests()).extracting(RawNode.Request::body).containsExactly("a", "b");
    }

    /** So no node with a usual configuration closes one just when such a request sets out. */
    @Test
    void seesConnectionsForSuchRequestsClosedSoonAndOthersKept() {
        gateway.get("/repeatable");
        assertThat(node.connections()).isEqualTo(1);
        gateway.post("/unrepeatable", "a");
        assertThat(node.connections()).isEqualTo(2);
        await().atMost(Duration.ofSeconds(10)).until(() -> node.connections() == 1);
        gateway.get("/repeatable");
        assertThat(node.connections()).isEqualTo(1);
    }
}
