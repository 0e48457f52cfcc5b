package dev.holdfast.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.process.OrdinaryUser;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.topology.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parameters of a server that doesn't run, and whose program is a script. */
class ConfiguringIT {

    private static final Map<String, String> GOOD = Map.of("work_mem", "8MB");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir
    private Path folder;

    private EngineSettings settings() {
        return new EngineSettings(
                new NodeId("db-1"),
                folder.resolve("data"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                folder.resolve("postgres.log"),
                new EngineSettings.Network(5432, "127.0.0.1", List.of("samenet"), List.of()),
                new EngineSettings.Access("holdfast", "secret", ReplicationTls.DEFAULT),
                Map.of(),
                Optional.empty(),
                new EngineSettings.Limits(LIMIT, LIMIT, LIMIT, LIMIT, LIMIT, LIMIT));
    }

    private Configuring configuring() {
        Programs programs = new Programs(folder, new OrdinaryUser(folder, Optional.empty()));
        Patience patience = new Patience(System::nanoTime, pause -> {});
        return new Configuring(
                new LocalServer(
                        settings(),
                        programs,
                        patience,
                        new DriftLog(InstantSource.system(), System::nanoTime),
                        () -> {}),
                programs);
    }

    private NodeParameters told() throws PostgresException {
        return configuring().state(Optional.empty());
    }

    private void postgres(String script) throws IOException {
        Path program = folder.resolve("postgres");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void onlyWhatPostgresDeclinesIsRefused() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("PG_VERSION"), "18");

        postgres("kill -KILL $$");
        assertThatThrownBy(() -> configuring().configure(GOOD, Optional.empty()))
                .isInstanceOf(PostgresException.class);
        assertThat(told().refused()).isEmpty();

        postgres("echo 'FATAL:  it is too much'; exit 1");
        assertThatThrownBy(() -> configuring().configure(GOOD, Optional.empty()))
                .isInstanceOf(PostgresException.class);
        assertThat(told().refused())
                .contains(new NodeParameters.Refused(ServerParameters.digest(GOOD), "it is too much"));
    }

    @Test
    void whatAKilledAgentLeftHalfDoneIsDoneAgain() throws Exception {
        new DeclaredParameters(settings()).want(GOOD);

        assertThat(configuring().isConfigured(GOOD)).isFalse();
        assertThat(configuring().isConfigured(Map.of())).isFalse();
        assertThat(told().digest()).isNotIn(ServerParameters.digest(GOOD), ServerParameters.digest(Map.of()));

        configuring().configure(GOOD, Optional.empty());

        assertThat(configuring().isConfigured(GOOD)).isTrue();
        assertThat(told().digest()).isEqualTo(ServerParameters.digest(GOOD));
    }

    @Test
    void whatAnOlderAgentHasConfiguredIsThere() throws Exception {
        Files.writeString(folder.resolve("parameters.json"), "{\"wanted\": {\"work_mem\": \"8MB\"}, \"proven\": {}}");

        assertThat(configuring().isConfigured(GOOD)).isTrue();
    }
}
