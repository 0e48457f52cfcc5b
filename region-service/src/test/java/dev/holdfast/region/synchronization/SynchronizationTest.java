package dev.holdfast.region.synchronization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.region.ApiTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests synchronization against real hooks on the loopback interface. */
class SynchronizationTest extends ApiTest {

    private final AtomicInteger status = new AtomicInteger(503);

    private final AtomicInteger hookCalls = new AtomicInteger();

    private HttpServer hook = newServer();

    @BeforeEach
    void serve() {
        hook.createContext("/ready", exchange -> {
            hookCalls.incrementAndGet();
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        hook.start();
    }

    @AfterEach
    void stop() {
        hook.stop(0);
    }

    @Test
    void nodeWithoutHookReceivesTrafficOnceHealthy() {
        declareShop();
        setVerdict("shop-1", HealthStatus.HEALTHY, 3);
        await().atMost(Duration.ofSeconds(2))
                .until(() -> node("shop-1").synchronizedIn().equals(Optional.of(3L)));
        assertThat(lastEvent().entry().type()).isEqualTo(EventType.NODE_SYNCHRONIZED);
        assertThat(lastEvent().entry().actor()).isEqualTo("region-service");
        assertThat(lastEvent().entry().node()).contains(new NodeId("shop-1"));
        assertThat(get("/api/v1/nodes/shop-1"))
                .bodyJson()
                .extractingPath("$.status.takesTraffic")
                .isEqualTo(true);
        assertThat(node("shop-2").synchronizedIn()).isEmpty();
    }

    @Test
    void nodeWithHookWaitsForStatus200() {
        declareClusterWithHook();
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        await().until(() -> hookCalls.get() >= 3);
        assertThat(node("shop-1").synchronizedIn()).isEmpty();
        status.set(204);
        int before = hookCalls.get();
        await().until(() -> hookCalls.get() > before + 1);
        assertThat(node("shop-1").synchronizedIn()).isEmpty();
        status.set(200);
        await().until(() -> node("shop-1").synchronizedIn().equals(Optional.of(0L)));
        assertThat(String.valueOf(lastEvent().entry().evidence().get("response")))
                .contains("200 from GET");
    }

    @Test
    void callsHookAgainForNewIncarnation() {
        declareClusterWithHook();
        status.set(200);
        setVerdict("shop-1", HealthStatus.HEALTHY, 0);
        await().until(() -> node("shop-1").synchronizedIn().equals(Optional.of(0L)));
        status.set(503);
        setVerdict("shop-1", HealthStatus.UNHEALTHY, 1);
        int before = hookCalls.get();
        setVerdict("shop-1", HealthStatus.HEALTHY, 1);
        await().until(() -> hookCalls.get() > before + 1);
        assertThat(node("shop-1").synchronizedIn()).contains(0L);
        status.set(200);
        await().until(() -> node("shop-1").synchronizedIn().equals(Optional.of(1L)));
    }

    @Test
    void skipsNodeThatChangedBeforeMarking() {
        declareShop();
        JoiningNode before = new JoiningNode(
                new NodeId("shop-2"), node("shop-2").cluster(), node("shop-2").address(), 5, Optional.empty());
        List<JoiningNode> marked = store.change(
                change -> SynchronizationRecorder.markSynchronized(change, List.of(before), "node has no verdict"));
        assertThat(marked).isEmpty();
        var revision = revision();
        assertThat(List.of(node("shop-2").synchronizedIn())).containsExactly(Optional.empty());
        assertThat(revision()).isEqualTo(revision);
    }

    private void declareClusterWithHook() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(
                put("/api/v1/clusters/shop", """
                {"synchronization": {"path": "/ready", "interval": "100ms", "timeout": "1s"},
                 "nodes": [{"id": "shop-1", "region": "eu", "zone": "a", "address": "127.0.0.1:%d"}]}""".formatted(hook.getAddress().getPort())));
    }

    private static HttpServer newServer() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
