package dev.holdfast.agent.postgres.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.agent.postgres.config.DriftLog;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.UnusableDataMarker;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.model.id.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that replacing the WAL behind a {@code pg_wal} link loses neither the old nor the new WAL. */
class WalLinkIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private DataDirectoryCopier copier;
    private UnusableDataMarker marker;

    @BeforeEach
    void createDirectories() throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(Files.createDirectory(directory.resolve("wal")).resolve("old"), "old");
        Files.createSymbolicLink(data.resolve("pg_wal"), directory.resolve("wal"));
        Files.writeString(
                Files.createDirectories(directory.resolve("data.new/pg_wal")).resolve("new"), "new");
        EngineSettings settings = new EngineSettings(
                new NodeId("db-1"),
                data,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                directory.resolve("postgres.log"),
                new EngineSettings.Network(5432, "127.0.0.1", List.of("samenet"), List.of()),
                new EngineSettings.Credentials("holdfast", "secret", ReplicationTls.DEFAULT),
                Map.of(),
                Optional.empty(),
                new EngineSettings.Timeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT));
        PostgresBinaries binaries = new PostgresBinaries(directory, new UnprivilegedUser(directory, Optional.empty()));
        copier = new DataDirectoryCopier(settings, binaries, new DataDirectorySwap(data));
        marker = new LocalServer(
                        settings,
                        binaries,
                        new Poller(System::nanoTime, _ -> {}),
                        new DriftLog(InstantSource.system(), System::nanoTime),
                        () -> {})
                .unusableDataMarker();
    }

    private void assertBothWalsExist() {
        assertThat(directory.resolve("data/pg_wal/old")).hasContent("old");
        assertThat(directory.resolve("data.new/pg_wal")).isSymbolicLink();
        assertThat(directory.resolve("wal/new")).hasContent("new");
        assertThat(directory.resolve("wal/old")).doesNotExist();
    }

    @Test
    void repeatedAttemptKeepsNewWal() throws Exception {
        copier.preserveWalLink(marker);
        copier.preserveWalLink(marker);

        assertBothWalsExist();
    }

    @Test
    void attemptAfterCrashKeepsSavedWal() throws Exception {
        Files.writeString(
                Files.createDirectory(directory.resolve("data/pg_wal.saved")).resolve("old"), "old");
        marker.set(Optional.empty());

        copier.preserveWalLink(marker);

        assertBothWalsExist();
    }

    @Test
    void deletesNoWalIfItIsUnknownWhetherItWasSaved() throws Exception {
        Files.createDirectory(directory.resolve("data-unusable")); // The marker cannot be read.

        assertThatThrownBy(() -> copier.preserveWalLink(marker)).isInstanceOf(PostgresException.class);

        assertThat(directory.resolve("wal/old")).hasContent("old");
    }
}
