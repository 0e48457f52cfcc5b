package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.command.AgentRecordFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.disk.StateDirectory;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a file whose status cannot be read is not treated as absent. */
class UnknownFileStatusTest {

    private static final NodeId NODE = new NodeId("db-1");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private PostgresEngine engine;

    @BeforeEach
    void createEngine() throws Exception {
        EngineSettings settings = new EngineSettings(
                NODE,
                Files.createDirectory(directory.resolve("data")),
                Optional.of(directory),
                Optional.of(directory),
                Optional.empty(),
                directory.resolve("postgres.log"),
                new EngineSettings.Network(5432, "127.0.0.1", List.of("samenet"), List.of()),
                new EngineSettings.Credentials("holdfast", "secret", ReplicationTls.DEFAULT),
                Map.of(),
                Optional.empty(),
                new EngineSettings.Timeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT));
        engine = PostgresEngine.of(settings, new Poller(() -> 0, _ -> {}), InstantSource.system(), () -> {});
    }

    @Test
    void agentRecordIsNotEmpty() throws IOException {
        breakFile("agent-record.json");

        assertThatIOException().isThrownBy(new AgentRecordFile(directory, new ClusterId("orders"), NODE)::load);
    }

    @Test
    void stateDirectoryIsNotInitializedAgain() throws IOException {
        breakFile("format");

        assertThatIOException().isThrownBy(() -> StateDirectory.initialize(directory));
    }

    @Test
    void deletionDoesNotSucceed() throws IOException {
        Path parent = breakFile("parent");

        assertThatIOException().isThrownBy(() -> FileTree.delete(parent.resolve("tree")));
    }

    @Test
    void dataIsNotUsable() throws IOException {
        assertFailsOn("data-unusable", engine.localServer()::start);
    }

    @Test
    void nodeIsNotFenced() throws Exception {
        breakFile("data/PG_VERSION");

        assertThat(engine.queries().isFenced()).isFalse();
        engine.localServer().markAsStandby();
        assertThat(directory.resolve("data/standby.signal")).exists();
    }

    @Test
    void settingsAreNotFreeOfOverrides() throws IOException {
        assertFailsOn("data/postgresql.auto.conf", engine.audit()::hasSettingOverrides);
    }

    @Test
    void userConfigurationIsNotSkipped() throws IOException {
        assertFailsOn("pg_hba.conf", () -> engine.localServer().dataDirectory().copyUserConfigurationFrom(directory));
    }

    @Test
    void cloneIsNotTakenForOriginalData() throws IOException {
        Files.writeString(directory.resolve("data/PG_VERSION"), "18");

        assertFailsOn("data/holdfast.cloned-by", engine.localServer()::clonedBy);
    }

    @Test
    void replacedDatabaseIsNotSkippedAfterInterruptedSwap() throws IOException {
        String replaced = "data.replaced-20260101T120000.000Z";
        Files.createDirectory(directory.resolve(replaced));

        assertFailsOn(replaced + "/PG_VERSION", new DataDirectorySwap(directory.resolve("data"))::recover);
    }

    private void assertFailsOn(String name, ThrowingCallable action) throws IOException {
        breakFile(name);
        assertThatThrownBy(action).isInstanceOf(PostgresException.class).hasMessageContaining(name);
    }

    /** Creates a link to itself, whose status not even root can read. */
    private Path breakFile(String name) throws IOException {
        return Files.createSymbolicLink(directory.resolve(name), directory.resolve(name));
    }
}
