package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentReport.Sender;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class SyncQuorumOnPostgresIT {

    @TempDir
    private Path directory;

    @Test
    void quorumTakesEffectOnlyAfterAllWalSendersReload() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir)
                        .with("holdfast.agent.postgres.call-timeout", "1s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start();
                AgentUnderTest c = new AgentUnderTest("db-3", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            c.execute(1, 1, a.followAction());
            assertThat(a.report().sender().orElseThrow().effective()).isEqualTo(SyncQuorum.NONE);

            assertThat(applyQuorum(a, 2, new SyncQuorum(1, Set.of(b.node)))).isEqualTo("ANY 1 (\"db-2\")");
            assertThat(applyQuorum(a, 3, new SyncQuorum(1, Set.of(b.node, c.node))))
                    .isEqualTo("ANY 1 (\"db-2\", \"db-3\")");
            assertThat(applyQuorum(a, 4, new SyncQuorum(2, Set.of(b.node, c.node))))
                    .isEqualTo("ANY 2 (\"db-2\", \"db-3\")");
            assertThat(applyQuorum(a, 5, new SyncQuorum(1, Set.of(c.node)))).isEqualTo("ANY 1 (\"db-3\")");
            assertThat(applyQuorum(a, 6, SyncQuorum.NONE)).isEmpty();
            assertThat(applyQuorum(a, 7, new SyncQuorum(1, Set.of(c.node)))).isEqualTo("ANY 1 (\"db-3\")");

            String sender = a.sql("SELECT pid FROM pg_stat_replication WHERE application_name = 'db-3'");
            signal("STOP", sender);
            CommandAction toB = new CommandAction.Synchronize(new SyncQuorum(1, Set.of(b.node)));
            CommandResponse stuck = a.api().execute(a.command(1, 8, toB));
            assertThat(stuck.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(stuck.detail()).contains("WAL sender");
            assertThat(a.report().sender()).isEmpty();

            signal("CONT", sender);
            assertThat(applyQuorum(a, 9, new SyncQuorum(1, Set.of(b.node)))).isEqualTo("ANY 1 (\"db-2\")");
            assertThat(a.execute(1, 10, toB).detail()).isEqualTo("already satisfied");

            b.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            CommandResponse unacknowledged = a.api().execute(a.command(1, 11, new CommandAction.Verify()));
            assertThat(unacknowledged.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(unacknowledged.detail()).contains("was not acknowledged");
            assertThat(a.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
                    .isEqualTo("0");
        }
    }

    /** Applies the quorum and returns the resulting {@code synchronous_standby_names}. */
    private static String applyQuorum(AgentUnderTest primary, long step, SyncQuorum quorum) throws Exception {
        CommandResponse response = primary.execute(1, step, new CommandAction.Synchronize(quorum));
        Sender sender = response.report().orElseThrow().sender().orElseThrow();
        assertThat(sender.effective()).isEqualTo(quorum);
        primary.sql("SELECT pg_logical_emit_message(true, 'test', '')");
        return primary.sql("SHOW synchronous_standby_names");
    }

    private static void signal(String signal, String pid) throws IOException {
        new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, pid)
                .start()
                .onExit()
                .join();
    }
}
