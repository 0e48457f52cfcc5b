package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Tests the mirroring of requests from cluster shop to cluster shop-next. */
class MirrorIT {

    private static final ClusterId NEXT = new ClusterId("shop-next");

    private final List<TestNode> nodes = List.of(new TestNode("node-1"));
    private final List<TestNode> next = List.of(new TestNode("next-1"), new TestNode("next-2"));

    /** The source cluster and the body of each mirrored request, by path. */
    private final Map<String, String> copies = new ConcurrentHashMap<>();

    private TestGateway gateway;

    @BeforeEach
    void start(@TempDir Path directory) {
        // A body is mirrored only if the node reads it completely.
        nodes.forEach(node -> node.setBehavior((request, response) -> request.receive()
                .then(response.sendString(Mono.just("node-1 " + request.method()))
                        .then())));
        gateway = TestGateway.start(directory);
        gateway.declare(mirrored(TestSettings.fast(), NEXT), nodes);
        // This cluster would mirror requests back if mirrored requests were mirrored again.
        gateway.declare(NEXT, mirrored(TestSettings.withoutRoutes(), TestGateway.SHOP), next);
        next.forEach(node -> node.setBehavior((request, response) -> request.receive()
                .aggregate()
                .asString()
                .defaultIfEmpty("")
                .flatMap(body -> {
                    copies.put(request.uri(), request.requestHeaders().get("X-Holdfast-Mirror-Of") + ": " + body);
                    return response.sendString(Mono.just("discarded")).then();
                })));
    }

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
        next.forEach(TestNode::close);
    }

    private static HttpClusterSpec mirrored(HttpClusterSpec settings, ClusterId cluster) {
        return TestSettings.with(settings, Optional.empty(), Optional.of(new MirrorSettings(cluster, 100)));
    }

    @Test
    void sendsMarkedCopiesAndDiscardsTheirResponses() {
        assertThat(gateway.get("/a?b=c").body()).startsWith("node-1 GET");
        assertThat(gateway.post("/order", "two apples").body()).startsWith("node-1 POST");
        assertThat(gateway.post("/upload", "x".repeat(300_000)).body()).startsWith("node-1 POST");
        gateway.get("/last");
        await().until(() -> copies.containsKey("/last") && copies.containsKey("/order"));
        assertThat(copies)
                .containsEntry("/a?b=c", "shop: ")
                .containsEntry("/order", "shop: two apples")
                .doesNotContainKey("/upload");
        await().untilAsserted(() -> assertThat(gateway.outstanding(next)).isZero());
        assertThat(TestNode.requestCount(nodes)).isEqualTo(4);
    }

    /** Labels and rate limits apply only to the source cluster's nodes and clients. */
    @Test
    void routeSettingsDoNotApplyToMirroredRequests() {
        RateLimit three = new RateLimit(3, Duration.ofHours(1), 3, Optional.empty());
        gateway.redeclare(mirrored(TestSettings.fast(), NEXT)
                .with()
                .routes(List.of(
                        new Route("*", "/").withNodes(Map.of("version", "v1")).withRateLimit(Optional.of(three))))
                .build());
        gateway.setLabels(nodes.getFirst(), Map.of("version", "v1"));
        for (int i = 0; i < 3; i++) {
            assertThat(gateway.get("/" + i).statusCode()).isEqualTo(200);
        }
        assertThat(gateway.get("/too-often").statusCode()).isEqualTo(429);
        await().until(() -> copies.keySet().containsAll(List.of("/0", "/1", "/2")));
    }

    @Test
    void mirrorFailuresDoNotAffectClientsAndAreNotRetried() {
        next.forEach(node -> node.setBehavior(TestNode.status(503)));
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        await().until(() -> next.stream()
                .anyMatch(node ->
                        gateway.activity().lastFailure(new NodeId(node.name())).isPresent()));
        assertThat(TestNode.requestCount(next)).isEqualTo(1);
        next.forEach(node -> node.setBehavior(TestNode.hanging()));
        for (int i = 0; i < 10; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
        next.forEach(TestNode::kill);
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        gateway.store().change(change -> {
            change.record(
                    JournalEntry.of(EventType.CLUSTER_DELETED, "test", "gone").about(NEXT));
            change.delete(NEXT);
            return true;
        });
        gateway.awaitTable();
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
    }
}
