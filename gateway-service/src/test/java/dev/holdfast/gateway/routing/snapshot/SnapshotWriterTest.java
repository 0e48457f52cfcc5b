package dev.holdfast.gateway.routing.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.feed.RoutingProjection;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotWriterTest {

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @TempDir
    private Path directory;

    private SnapshotFile file;
    private SnapshotWriter writer;
    private Path obstacle;

    @BeforeEach
    void start() {
        obstacle = directory.resolve("snapshot.json.new/in-the-way");
        file = new SnapshotFile(directory.resolve("snapshot.json"), Optional::empty);
        writer = new SnapshotWriter(file, InstantSource.system(), Executors.newSingleThreadScheduledExecutor(), meters);
    }

    @AfterEach
    void stop() {
        writer.close();
    }

    private static RoutingState state(long revision) {
        return RoutingProjection.of(new ClusterState(new Revision(revision), List.of(), Map.of()));
    }

    private Optional<Revision> written() {
        return file.read().map(snapshot -> snapshot.state().revision());
    }

    private double failures() {
        return meters.get("holdfast.gateway.snapshot.failures").counter().count();
    }

    @Test
    void writesWithoutBeingClosed() {
        writer.submit(state(1));
        await().until(() -> written().equals(Optional.of(new Revision(1))));
    }

    @Test
    @Tag("system")
    void retriesFailedWrite() throws IOException {
        Files.createDirectories(obstacle);
        writer.submit(state(1));
        await().until(() -> failures() > 0);
        assertThat(written()).isEmpty();

        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        await().atMost(Duration.ofSeconds(20)).until(() -> written().equals(Optional.of(new Revision(1))));
    }

    @Test
    @Tag("system")
    void writesNewerStateInsteadOfFailedOne() throws IOException {
        Files.createDirectories(obstacle);
        writer.submit(state(1));
        await().until(() -> failures() > 0);
        writer.submit(state(2));
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        await().atMost(Duration.ofSeconds(20)).until(() -> written().equals(Optional.of(new Revision(2))));
    }
}
