package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.gateway.routing.snapshot.SnapshotFile;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a gateway with the feed and the snapshot of a later version, in which every object has an unknown field. */
class VersionSkewIT {

    @Test
    void appliesARouteChangeAndServesItFromTheSnapshot(@TempDir Path directory) throws IOException {
        InMemoryClusterStateStore store = TestGateway.newStore();
        try (TestNode node = new TestNode("node-1")) {
            try (TestGateway gateway = TestGateway.start(store, directory)) {
                gateway.feed().imitateLaterVersion();
                gateway.declare(TestSettings.fast(), List.of(node));
                assertThat(gateway.get("/old").statusCode()).isEqualTo(200);

                gateway.redeclare(TestSettings.fast().withRoutes(List.of(new Route("*", "/new"))));

                assertServesOnlyTheNewRoute(gateway);
            }
            Path snapshot = directory.resolve("snapshot.json");
            Files.writeString(
                    snapshot,
                    LaterVersion.write(
                            new SnapshotFile(snapshot, Optional::empty).read().orElseThrow()));
            store.startOutage();

            try (TestGateway restarted = TestGateway.start(store, directory)) {
                assertServesOnlyTheNewRoute(restarted);
            }
        }
    }

    private static void assertServesOnlyTheNewRoute(TestGateway gateway) {
        assertThat(gateway.get("/new").statusCode()).isEqualTo(200);
        assertThat(gateway.get("/old").statusCode()).isEqualTo(404);
    }
}
