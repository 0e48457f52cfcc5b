package dev.holdfast.gateway.routing.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.feed.RoutingProjection;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class SnapshotFileTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.123456Z");

    @TempDir
    private Path directory;

    private String token = "first-token";

    private static RoutingState state() {
        Node node = TestClusters.node("n0", "a", 3, AdminState.DRAINING);
        NodeHealth health = TestClusters.health(node.id(), true);
        PostgresClusterBuilder orders = new PostgresClusterBuilder("orders")
                .readWrite(6000)
                .node("db-1", new Endpoint("10.0.0.1", 5432), Optional.of(new Endpoint("10.0.0.1", 9401)))
                .primary(3, "db-1");
        return RoutingProjection.of(new ClusterState(
                new Revision(42),
                List.of(new Region(
                        new RegionId("r"), "R", List.of(new ZoneId("a")), Map.of("k", "v"), new Revision(1))),
                Map.of(
                        orders.id(),
                        orders.members(),
                        new ClusterId("c"),
                        TestClusters.members(
                                TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT, new Route("*", "/x")),
                                List.of(node),
                                List.of(health))),
                Optional.empty(),
                DisabledRegions.ofAll(List.of(new RoutingControlId("r/c")))));
    }

    @Test
    void roundTripsState() throws IOException {
        SnapshotFile file = file();
        assertThat(file.read()).isEmpty();
        file.write(RoutingState.EMPTY, NOW);
        file.write(state(), NOW);
        assertThat(file.read()).contains(new SnapshotFile.Snapshot(2, NOW, state()));
        assertThat(directory.resolve("deep").toFile().list()).containsExactly("snapshot.json");
    }

    @Test
    void readsUnknownFieldsAndDoesNotTrustAnUnknownAvailability() throws IOException {
        Path path = directory.resolve("later.json");
        String later = LaterVersion.write(new SnapshotFile.Snapshot(2, NOW, state()));
        Files.writeString(path, later);
        assertThat(new SnapshotFile(path, Optional::empty).read().orElseThrow().state())
                .isEqualTo(state());

        Files.writeString(path, later.replace("\"CONFIRMED\"", "\"LATER\""));
        assertThat(LaterVersion.write(
                        new SnapshotFile(path, Optional::empty).read().orElseThrow()))
                .contains("\"UNCONFIRMED\"");
    }

    @Test
    void quarantinesUnreadableFile() throws IOException {
        SnapshotFile file = file();
        for (String content :
                List.of("", "{", "{\"format\":2}", "null", "{\"format\":2,\"writtenAt\":\"2026-01-02T03:04:05Z\"}")) {
            Files.createDirectories(directory.resolve("deep"));
            Files.writeString(directory.resolve("deep/snapshot.json"), content);
            assertThat(file.read()).as(content).isEmpty();
            assertThat(directory.resolve("deep/snapshot.json")).doesNotExist();
            assertThat(directory.resolve("deep/snapshot.json.unusable")).hasContent(content);
        }
    }

    @Test
    void keepsTheOldFileWhenANewOneCannotBeWritten() throws IOException {
        SnapshotFile file = file();
        file.write(state(), NOW);
        // A directory blocks the path of the temporary file.
        Files.createDirectories(directory.resolve("deep/snapshot.json.new/x"));
        assertThatThrownBy(() -> file.write(RoutingState.EMPTY, NOW)).isInstanceOf(IOException.class);
        assertThat(file.read()).map(SnapshotFile.Snapshot::state).contains(state());
    }

    @Test
    void restrictsPermissions() throws IOException {
        // A world-readable temporary file, as an interrupted write may have left.
        Files.createDirectories(directory.resolve("deep"));
        Files.writeString(directory.resolve("deep/snapshot.json.new"), "half");

        file().write(state(), NOW);

        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(directory.resolve("deep/snapshot.json"))))
                .isEqualTo("rw-------");
    }

    @Test
    void rejectsOlderFormatAndLeavesFileUnchanged() throws IOException {
        String older = "{\"format\":1,\"writtenAt\":\"2026-01-02T03:04:05Z\",\"state\":{\"renamed\":true}}";
        Path path = Files.createDirectories(directory.resolve("deep")).resolve("snapshot.json");
        Files.writeString(path, older);

        assertThatThrownBy(file()::read).hasMessageContaining("has format 1, but this gateway requires format 2");

        assertThat(path).hasContent(older);
        assertThat(directory.resolve("deep").toFile().list()).containsExactly("snapshot.json");
    }

    /** {@code FeedRecordsTest} pins the format of the state. */
    @Test
    void storesTheStateOfTheFeedInAnEnvelope() throws IOException {
        JsonMapper json = HoldfastJson.jsonMapper();

        file().write(state(), NOW);

        assertThat(json.readTree(directory.resolve("deep/snapshot.json")))
                .isEqualTo(json.readTree("""
                        {"format": 2, "writtenAt": "%s", "state": %s}""".formatted(NOW, json.writeValueAsString(state()))));
    }

    private static RoutingState stateWithSecrets() {
        Route route = HoldfastJson.yamlMapper().readValue("""
                predicates: ['Header=A, hidden']
                filters: [{name: SetRequestHeader, args: {name: B, value: 'hidden, too'}}, 'AddRequestHeader=C, secret-file:c']
                """, Route.class);
        return RoutingProjection.of(new ClusterState(
                new Revision(1),
                List.of(),
                Map.of(
                        new ClusterId("c"),
                        TestClusters.members(
                                TestClusters.settings(Balancing.DEFAULT, Ejection.DEFAULT, route),
                                List.of(),
                                List.of()))));
    }

    @Test
    void encryptsSecrets() throws IOException {
        file().write(stateWithSecrets(), NOW);

        assertThat(directory.resolve("deep/snapshot.json")).content().doesNotContain("hidden", token, "***");
        assertThat(file().read()).map(SnapshotFile.Snapshot::state).contains(stateWithSecrets());
    }

    @Test
    void masksSecretsThatAnotherTokenEncryptedAndKeepsTheRest() throws IOException {
        file().write(stateWithSecrets(), NOW);
        token = "second-token";

        assertThat(file().read())
                .map(SnapshotFile.Snapshot::state)
                .contains(SecretFields.map(stateWithSecrets(), secret -> Secret.of(secret.toString())));
    }

    @Test
    void isRewrittenAfterTokenRotation() throws IOException {
        SnapshotFile file = file();
        file.write(stateWithSecrets(), NOW);
        token = "second-token";

        try (SnapshotWriter writer = new SnapshotWriter(
                file, () -> NOW, Executors.newSingleThreadScheduledExecutor(), new SimpleMeterRegistry())) {
            writer.rewriteIfKeyIsOutdated(SnapshotFileTest::stateWithSecrets);
        }

        assertThat(file().read()).map(SnapshotFile.Snapshot::state).contains(stateWithSecrets());
    }

    private SnapshotFile file() {
        return new SnapshotFile(directory.resolve("deep/snapshot.json"), () -> Optional.of(token));
    }
}
