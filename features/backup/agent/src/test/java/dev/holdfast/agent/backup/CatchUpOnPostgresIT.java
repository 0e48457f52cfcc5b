package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.RejoinTestBase;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.testing.OptionalTools;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
