package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the adoption guide on a real server, and reverts the adoption. */
@Tag("system")
class AdoptionGuideIT {

    @Test
    void revertLeavesOnlyTheUsersDataAndConfiguration(@TempDir Path directory) throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, binDir)
                .with("holdfast.agent.postgres.password", AdoptionGuide.PASSWORD)) {
            AdoptionGuide guide = new AdoptionGuide(node, binDir);
            TestPostgresBinaries.initdb(binDir, node.data(), "postgres", AdoptionGuide.PASSWORD);
            Path settings = node.data().resolve("postgresql.conf");
            Files.writeString(settings, "unix_socket_directories = ''\n", StandardOpenOption.APPEND);
            String originalSettings = Files.readString(settings);
            String originalHba = Files.readString(node.data().resolve("pg_hba.conf"));
            guide.startServer();
            guide.sql("CREATE SCHEMA holdfast; CREATE TABLE holdfast.orders AS SELECT 1 AS id");
            guide.run("Prepare the primary", "CREATE ROLE");
            node.start().execute(1, 1, new CommandAction.Synchronize(SyncQuorum.NONE));
            node.execute(1, 2, new CommandAction.Verify());
            node.sql("SELECT pg_create_physical_replication_slot('holdfast_db_2', true)");

            guide.removeAgent();
            guide.run("Revert the adoption", "standby.signal");
            guide.startServer();
            guide.removeDatabaseObjects();

            assertThat(guide.sql("INSERT INTO holdfast.orders VALUES (2); SELECT sum(id) FROM holdfast.orders"))
                    .isEqualTo("3");
            assertThat(Files.readString(settings).strip()).isEqualTo(originalSettings.strip());
            assertThat(node.data().resolve("pg_hba.conf")).hasContent(originalHba);
        }
    }

    /** An old server: it has comments in Latin-1, no final newline, and a synchronous standby that Holdfast replaces. */
    @Test
    void adoptsAndRevertsServerWithLegacyConfiguration(@TempDir Path directory) throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, binDir)
                .with("holdfast.agent.postgres.password", AdoptionGuide.PASSWORD)) {
            AdoptionGuide guide = new AdoptionGuide(node, binDir);
            TestPostgresBinaries.initdb(binDir, node.data(), "postgres", AdoptionGuide.PASSWORD);
            Path settings = node.data().resolve("postgresql.conf");
            Path hba = node.data().resolve("pg_hba.conf");
            append(settings, "unix_socket_directories = '' # Caf\u00e9\n");
            append(hba, "# Caf\u00e9\n");
            guide.startServer();
            guide.run("Prepare the primary", "CREATE ROLE");
            append(settings, "synchronous_standby_names = 'old_standby'");
            byte[] originalSettings = Files.readAllBytes(settings);
            byte[] originalHba = Files.readAllBytes(hba);

            // The agent changes nothing until the cluster is declared.
            node.start().awaitProbe("/health", 200);
            assertThat(settings).hasBinaryContent(originalSettings);
            assertThat(hba).hasBinaryContent(originalHba);

            node.execute(1, 1, new CommandAction.Synchronize(SyncQuorum.NONE));
            node.execute(1, 2, new CommandAction.Verify());

            guide.removeAgent();
            guide.run("Revert the adoption", "standby.signal");
            guide.startServer();
            assertThat(guide.sql("SHOW synchronous_standby_names")).isEmpty();
            guide.removeDatabaseObjects();
            assertThat(hba).hasBinaryContent(originalHba);
        }
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);
    }
}
