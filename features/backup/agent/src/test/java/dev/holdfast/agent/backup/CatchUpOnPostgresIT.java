package dev.holdfast.agent.backup;

import dev.holdfast.agent.RejoinTestBase;
import dev.holdfast.agent.AgentUnderTest;


import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a standby that needs WAL from the repository. */
@Tag("system")
class CatchUpOnPostgresIT extends RejoinTestBase {

    @Test
    void standbyCatchesUpFromPgBackRestAfterSwitchover() throws Exception {
        String pgbackrest = OptionalTools.pgbackrest().toString();
        BackupLocation location = BackupNode.location(Map.of("directory", archive.toString()));
        List<AgentUnderTest> nodes = new ArrayList<>();
        for (String name : List.of("db-1", "db-2", "db-3")) {
            BackupNode node = new BackupNode(name, directory, binDir, pgbackrest);
            resources.add(node);
            node.agent.with("holdfast.agent.postgres.parameters.wal_keep_size", "0");
            if (nodes.isEmpty()) {
                node.create(location).agent.sql("CREATE TABLE orders (name text)");
            } else {
                run(node.agent.start(), nodes.getFirst().followAction());
                run(node.agent, new CommandAction.Configure(BackupSettings.PARAMETERS));
                run(node.agent, new CommandAction.Restart("archive"));
                node.api().configureArchive(location);
            }
            nodes.add(node.agent);
        }
        AgentUnderTest a = nodes.get(0);
        AgentUnderTest b = nodes.get(1);
        AgentUnderTest c = nodes.get(2);
        run(c, STOP);
        writeSegments(a, 2);
        switchOver(a, b);
        run(a, b.followAction());
        String last = writeSegments(b, 2).getLast();
        await().until(() -> a.report().retainedDirectories().isEmpty());
        removeWal(b, last);

        assertThat(run(c, b.followAction()).detail()).endsWith("after restoring WAL from the archive");

        awaitReplay(c, b);
        assertThat(c.sql(ROWS)).isEqualTo("4");
    }
}
