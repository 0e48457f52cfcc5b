package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStartIT {

    @TempDir
    private Path directory;

    @Test
    void servesFromSnapshotWhileStoreIsDownAndSkipsUnhealthyNodes() {
        InMemoryClusterStateStore store = TestGateway.newStore();
        try (TestNode one = new TestNode("node-1");
                TestNode two = new TestNode("node-2");
                TestNode three = new TestNode("node-3")) {
            try (TestGateway before = TestGateway.start(store, directory)) {
                before.declare(TestSettings.fast(), List.of(one, two, three));
                before.setHealth(two, HealthStatus.UNHEALTHY);
                assertThat(before.get("/").statusCode()).isEqualTo(200);
            }
            assertThat(Files.exists(directory.resolve("snapshot.json"))).isTrue();
            store.startOutage();
            try (TestGateway after = TestGateway.start(store, directory)) {
                for (int i = 0; i < 10; i++) {
                    assertThat(after.get("/").statusCode()).isEqualTo(200);
                }
                assertThat(two.requestCount()).isZero();
                assertThat(after.isStoreReachable()).isFalse();
                Gauge connected = after.process()
                        .shared()
                        .getBean(MeterRegistry.class)
                        .get("holdfast.gateway.feed.connected")
                        .gauge();
                assertThat(connected.value()).isZero();
                store.endOutage();
                await().until(after::isStoreReachable);
                assertThat(connected.value()).isOne();
                after.removeNode(one);
                assertThat(after.activity().nodeView(new NodeId("node-1")).inTable())
                        .isFalse();
            }
        }
    }

    @Test
    void keepsRoutingAndEjectingWhileStoreIsUnavailable() {
        InMemoryClusterStateStore store = TestGateway.newStore();
        try (TestNode one = new TestNode("node-1");
                TestNode two = new TestNode("node-2");
                TestGateway gateway = TestGateway.start(store, directory)) {
            gateway.declare(TestSettings.withLongEjections(), List.of(one, two));
            store.startOutage();
            two.kill();
            try (LoadGenerator load = new LoadGenerator(gateway, 8)) {
                load.awaitResponses(300);
                assertThat(load.stop()).containsOnlyKeys("200");
            }
            assertThat(gateway.activity().nodeView(new NodeId("node-2")).ejectedUntil())
                    .isPresent();
        }
    }

    @Test
    void startsWithEmptyTableWithoutStoreOrSnapshot() throws java.io.IOException {
        Files.writeString(directory.resolve("snapshot.json"), "not json");
        InMemoryClusterStateStore store = TestGateway.newStore();
        store.startOutage();
        try (TestGateway gateway = TestGateway.start(store, directory)) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(404);
            assertThat(gateway.get("/").body()).contains("no-route");
            assertThat(gateway.get("/webjars/swagger-ui/index.html").statusCode())
                    .isEqualTo(404);
            assertThat(gateway.get("/actuator/health").statusCode()).isEqualTo(404);
        }
    }
}
