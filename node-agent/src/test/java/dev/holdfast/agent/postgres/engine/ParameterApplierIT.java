package dev.holdfast.agent.postgres.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.config.DeclaredParameters;
import dev.holdfast.agent.postgres.config.DriftLog;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.ServerParameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests parameter changes on a stopped server whose {@code postgres} binary is a script. */
class ParameterApplierIT {

    private static final Map<String, String> VALID = Map.of("work_mem", "8MB");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private EngineSettings settings() {
        return new EngineSettings(
                new NodeId("db-1"),
                directory.resolve("data"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                directory.resolve("postgres.log"),
                new EngineSettings.Network(5432, "127.0.0.1", List.of("samenet"), List.of()),
                new EngineSettings.Credentials("holdfast", "secret", ReplicationTls.DEFAULT),
                Map.of(),
                Optional.empty(),
                new EngineSettings.Timeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT));
    }

    private PostgresBinaries binaries() {
        return new PostgresBinaries(directory, new UnprivilegedUser(directory, Optional.empty()));
    }

    private LocalServer server() {
        Poller poller = new Poller(System::nanoTime, pause -> {});
        return new LocalServer(
                settings(), binaries(), poller, new DriftLog(InstantSource.system(), System::nanoTime), () -> {});
    }

    private ParameterApplier applier() {
        return new ParameterApplier(server(), binaries());
    }

    private NodeParameters status() throws PostgresException {
        return applier().parameterStatus(Optional.empty());
    }

    private void writeFakePostgres(String script) throws IOException {
        Path program = directory.resolve("postgres");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void marksParametersRejectedOnlyIfPostgresRejectsThem() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("PG_VERSION"), "18");

        writeFakePostgres("kill -KILL $$");
        assertThatThrownBy(() -> applier().configure(VALID, Optional.empty())).isInstanceOf(PostgresException.class);
        assertThat(status().rejected()).isEmpty();

        writeFakePostgres("echo 'FATAL:  it is too much'; exit 1");
        assertThatThrownBy(() -> applier().configure(VALID, Optional.empty())).isInstanceOf(PostgresException.class);
        assertThat(status().rejected())
                .contains(new NodeParameters.RejectedParameters(ServerParameters.digest(VALID), "it is too much"));
    }

    @Test
    void reappliesInterruptedChange() throws Exception {
        new DeclaredParameters(settings()).beginChange(VALID);

        assertThat(applier().isConfigured(VALID)).isFalse();
        assertThat(applier().isConfigured(Map.of())).isFalse();
        assertThat(status().digest()).isNotIn(ServerParameters.digest(VALID), ServerParameters.digest(Map.of()));

        applier().configure(VALID, Optional.empty());

        assertThat(applier().isConfigured(VALID)).isTrue();
        assertThat(status().digest()).isEqualTo(ServerParameters.digest(VALID));
    }

    @Test
    void doesNotTakeCanceledLoginForRefusal() {
        LocalServer server = server();
        FutureTask<?> login = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            return server.newSessionError();
        });
        Thread.startVirtualThread(login);

        assertThatThrownBy(login::get).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void readsFileWithoutOptionalFields() throws Exception {
        Files.writeString(
                directory.resolve("parameters.json"), "{\"desired\": {\"work_mem\": \"8MB\"}, \"lastKnownGood\": {}}");

        assertThat(applier().isConfigured(VALID)).isTrue();
    }
}
