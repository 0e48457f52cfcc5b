package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.replication.SyncQuorum;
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
}
