package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryWindow;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the repository claims to be recoverable after a tablespace was created and dropped. */
@Tag("system")
class DroppedTablespaceOnPostgresIT {

    @TempDir
    Path directory;

    private BackupLocation location;

    @BeforeEach
    void createRepository() throws IOException {
        location = BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("repository")).toString()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endsWindowUntilNextBackup(boolean usesPgBackRest) throws Exception {
        try (BackupNode node = node("db-1", usesPgBackRest).create(location)) {
            node.backUp(location, BackupType.FULL);
            node.insert(1, 1);
            node.configure(location);
            createTablespace(node);
            Instant during = node.insert(2, 2);
            node.agent.sql("DROP TABLESPACE other");
            node.succeed(location, new JobAction.ArchiveWal());
            node.agent.stopAgent();
            node.agent.start();

            RecoveryPlanner afterDrop = planner(node);

            assertThat(afterDrop.findTablespaceProblem()).isPresent();
            assertThat(afterDrop.furthestPlan()).isEmpty();
            assertThat(afterDrop.windows()).hasSize(1);
            RecoveryWindow window = afterDrop.windows().getFirst();
            assertThat(window.until()).isBefore(during);
            assertThat(node.fail(location, BackupNode.stage(LATEST))).contains("had a tablespace");

            Backup later = node.backUp(location, BackupType.FULL);

            RecoveryPlanner afterBackup = planner(node);
            assertThat(afterBackup.findTablespaceProblem()).isEmpty();
            assertThat(afterBackup.windows()).hasSize(2).startsWith(window);
            assertThatThrownBy(() -> afterBackup.plan(LATEST.withTime(Optional.of(during)), true))
                    .hasMessageContaining("had a tablespace");
            assertThat(node.fail(location, new JobAction.DeleteBackups(List.of(later.label()))))
                    .contains("No other backup");
            node.succeed(location, BackupNode.stage(LATEST));
            node.restore(2, location, LATEST.withTime(Optional.of(window.until())));
            assertThat(node.ledger()).isEqualTo("1/1");
            node.succeed(location, new JobAction.ArchiveWal());
            assertThat(planner(node).findTablespaceProblem()).isEmpty();
        }
    }

    @Test
    void opensNoWindowFromBackupThatHasTablespace() throws Exception {
        try (BackupNode node = node("db-1", true).create(location)) {
            createTablespace(node);
            node.backUp(location, BackupType.FULL);
            node.agent.sql("DROP TABLESPACE other");

            assertThat(planner(node).windows()).isEmpty();
            assertThat(planner(node).findTablespaceProblem()).isPresent();

            node.backUp(location, BackupType.DIFFERENTIAL);

            assertThat(planner(node).findTablespaceProblem()).isEmpty();
            node.succeed(location, BackupNode.stage(LATEST));
        }
    }

    @Test
    void noticesTablespaceAfterPrimaryIsLost() throws Exception {
        try (BackupNode first = node("db-1", false).create(location);
                BackupNode second = node("db-2", false)) {
            second.agent.start().execute(1, 2, first.agent.followAction());
            second.agent.execute(1, 3, new CommandAction.Configure(BackupSettings.PARAMETERS));
            second.agent.execute(1, 4, new CommandAction.Restart("archive_mode"));
            second.configure(location);
            first.backUp(location, BackupType.FULL);
            // Two servers on one machine cannot share a location.
            first.agent.sql("ALTER ROLE CURRENT_USER SET allow_in_place_tablespaces = on");
            first.agent.sql("CREATE TABLESPACE other LOCATION ''");
            first.agent.sql("DROP TABLESPACE other");
            first.insert(1, 1);
            await().until(() -> second.ledger().equals("1/1"));
            first.agent.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            second.agent.execute(2, 5, new CommandAction.Detach());
            second.agent.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
            second.succeed(location, new JobAction.ArchiveWal());

            assertThat(planner(second).findTablespaceProblem()).isPresent();
        }
    }

    private BackupNode node(String id, boolean usesPgBackRest) throws IOException {
        return new BackupNode(
                id,
                directory,
                TestPostgresBinaries.binDir(),
                usesPgBackRest ? OptionalTools.pgbackrest().toString() : "");
    }

    private void createTablespace(BackupNode node) throws Exception {
        node.agent.sql("CREATE TABLESPACE other LOCATION '" + Files.createDirectory(directory.resolve("other")) + "'");
    }

    /** Makes the calls from which failover-service derives the backup status. */
    private RecoveryPlanner planner(BackupNode node) {
        node.configure(location);
        return new RecoveryPlanner(node.api().catalog(location));
    }
}
