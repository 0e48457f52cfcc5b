package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Tests fault injection and cache purges from the client's side. */
class FaultInjectionIT {

    private static final TestNode NODE = new TestNode("node-1");
    private static TestGateway gateway;

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        // Use long timeouts, because a node failure recorded on a busy machine would break the other tests.
        gateway.declare(
                TestSettings.withCache(TestSettings.withLongTimeouts(false), CacheSettings.DEFAULT), List.of(NODE));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        NODE.close();
    }

    private static void updateTraffic(BiFunction<ClusterTraffic, Instant, ClusterTraffic> update) {
        gateway.store().change(change -> {
            change.record(JournalEntry.of(EventType.FAULT_INJECTED, "test", "requested")
                    .about(TestGateway.SHOP));
            ClusterTraffic stored =
                    change.traffic(TestGateway.SHOP).orElseGet(() -> ClusterTraffic.none(TestGateway.SHOP));
            return change.put(update.apply(stored, change.now()));
        });
        gateway.awaitTable();
    }

    private static void inject(Optional<Duration> delay, Optional<Integer> abort, Duration length) {
        updateTraffic((stored, now) ->
                stored.withFault(Optional.of(new Fault(delay, abort, 100, now, now.plus(length), "test"))));
    }

    @Test
    void abortsRequestsWithoutRecordingNodeFailure() {
        inject(Optional.empty(), Optional.of(503), Duration.ofHours(1));
        int before = NODE.requestCount();
        for (int i = 0; i < 10; i++) {
            HttpResponse<String> response = gateway.get("/aborted");
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("X-Holdfast-Fault")).contains("abort");
        }
        assertThat(gateway.post("/aborted", "a body").statusCode()).isEqualTo(503);
        assertThat(NODE.requestCount()).isEqualTo(before);
        assertThat(gateway.activity().lastFailure(new NodeId("node-1"))).isEmpty();
        updateTraffic((stored, now) -> stored.withFault(Optional.empty()));
        assertThat(gateway.get("/aborted").statusCode()).isEqualTo(200);
    }

    @Test
    void servesStaleResponseDuringInjectedFault() {
        NODE.setBehavior((request, response) ->
                response.header("Cache-Control", "public, max-age=0").sendString(Mono.just("the page")));
        gateway.get("/cached");
        inject(Optional.empty(), Optional.of(503), Duration.ofHours(1));
        assertThat(gateway.get("/cached").body()).isEqualTo("the page");
        updateTraffic((stored, now) -> stored.withFault(Optional.empty()));
        NODE.setBehavior(NODE.responding());
    }

    @Test
    void forwardsDelayedRequestAndIgnoresExpiredFault() {
        inject(Optional.of(Duration.ofMillis(50)), Optional.empty(), Duration.ofHours(1));
        assertThat(gateway.get("/delayed").body()).startsWith("node-1");
        inject(Optional.of(Duration.ofHours(1)), Optional.of(500), Duration.ZERO);
        assertThat(gateway.get("/in-time").body()).startsWith("node-1");
    }

    @Test
    void doesNotServePurgedResponse() {
        NODE.setBehavior((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Mono.just("the old page")));
        gateway.get("/purged");
        NODE.setBehavior(NODE.responding());
        assertThat(gateway.get("/purged").body()).isEqualTo("the old page");
        Revision purge = gateway.store().read(view -> view.revision());
        updateTraffic((stored, now) -> stored.withCachePurged(purge));
        assertThat(gateway.get("/purged").body()).startsWith("node-1");
    }
}
