package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.command.InterruptedCommand;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an agent that is killed after accepting a command but before executing it, or after executing it but before
 * recording the result.
 */
@Tag("system")
class AgentCrashRecoveryIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void repeatedCommandCompletesAfterAgentCrash() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            SyncQuorum quorum = new SyncQuorum(1, Set.of(b.node));
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(quorum));
            a.sql("CREATE TABLE ledger (id int PRIMARY KEY)");

            crashAfterAccepting(b, 2, 3, new CommandAction.Detach());
            AgentReport detached = report(b.execute(2, 3, new CommandAction.Detach()));
            assertThat(detached.promotable()).isEqualTo(Promotable.DETACHED);
            assertThat(detached.upstream()).isEmpty();

            CommandAction promote = new CommandAction.Promote(new SyncQuorum(1, Set.of(a.node)));
            crashAfterAccepting(b, 2, 4, promote);
            AgentReport restarted = b.report();
            assertThat(restarted.role()).contains(PostgresRole.STANDBY);
            assertThat(restarted.promotable()).isEqualTo(Promotable.NO); // A promotion was requested.
            assertThat(restarted.lastCommand().orElseThrow().outcome()).isEqualTo(CommandOutcome.FAILED);

            b.stopAgent();
            b.sql("SELECT pg_promote()");
            b.start();
            AgentReport promoted = report(b.execute(2, 5, promote));
            assertThat(promoted.role()).contains(PostgresRole.PRIMARY);
            assertThat(promoted.sender().orElseThrow().effective()).isEqualTo(new SyncQuorum(1, Set.of(a.node)));

            crashAfterAccepting(a, 2, 6, b.followAction());
            AgentReport followed = report(a.execute(2, 7, b.followAction()));
            assertThat(followed.role()).contains(PostgresRole.STANDBY);
            assertThat(followed.upstream()).contains(b.node);
            b.sql("INSERT INTO ledger VALUES (1)");
        }
    }

    @Test
    void detachCancelsPendingPromotionAndSurvivesRestart() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            b.execute(2, 2, new CommandAction.Detach());
            crashAfterAccepting(b, 2, 3, new CommandAction.Promote(SyncQuorum.NONE));
            long postmaster = b.postmaster();

            AgentReport detached = report(b.execute(3, 3, new CommandAction.Detach()));

            assertThat(detached.promotable()).isEqualTo(Promotable.DETACHED);
            assertThat(b.postmaster()).isNotEqualTo(postmaster);
            assertThat(b.execute(4, 4, new CommandAction.Detach()).detail()).isEqualTo("already satisfied");

            long killed = b.postmaster();
            b.signal("KILL");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> hasRestarted(b, killed) && b.report().promotable() == Promotable.DETACHED);
            assertThat(b.report().position()).isEqualTo(detached.position());
            assertThat(b.report().upstream()).isEmpty();
        }
    }

    /** The control plane starts a stopped database before the first election only if it is reported as a primary. */
    @Test
    void reportsANewDatabaseWhoseFirstStartFailedAsAPrimary() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            try (var _ = new ServerSocket(agent.port, 1, InetAddress.getLoopbackAddress())) {
                for (CommandAction action : List.of(new CommandAction.Create(), new CommandAction.Resume())) {
                    assertThat(agent.api().execute(agent.command(1, 1, action)).outcome())
                            .isEqualTo(CommandOutcome.FAILED);
                    agent.stopAgent();
                    assertThat(agent.start().report().role()).contains(PostgresRole.PRIMARY);
                }
            }

            agent.execute(1, 1, new CommandAction.Resume());
            agent.sql("CREATE TABLE ledger (id int PRIMARY KEY)");

            assertNoRoleWithoutRecord(agent);
        }
    }

    @Test
    void forgetsThatADatabaseIsNewIfItsFirstStartCompletedUnobserved() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            agent.execute(1, 1, new CommandAction.Create());
            agent.stopAgent();
            Files.move(agent.directory.resolve("agent"), directory.resolve("unwritten"));
            new DataDirectory(agent.data(), agent.data()).markNew(true);

            agent.start().execute(1, 2, new CommandAction.Synchronize(SyncQuorum.NONE));

            assertNoRoleWithoutRecord(agent);
        }
    }

    /** Once a database has been in use, only the agent's record can tell that it is still the primary. */
    private void assertNoRoleWithoutRecord(AgentUnderTest agent) throws IOException {
        agent.execute(1, 3, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        agent.stopAgent();
        Files.move(agent.directory.resolve("agent"), directory.resolve("lost"));
        assertThat(agent.start().report().role()).isEmpty();
    }

    private static boolean hasRestarted(AgentUnderTest agent, long before) throws IOException {
        return Files.exists(agent.data().resolve("postmaster.pid")) && agent.postmaster() != before;
    }

    private static void crashAfterAccepting(AgentUnderTest agent, long epoch, long step, CommandAction action)
            throws Exception {
        agent.stopAgent();
        InterruptedCommand.persist(agent.directory.resolve("agent"), agent.command(epoch, step, action));
        agent.start();
    }

    private static AgentReport report(CommandResponse response) {
        return response.report().orElseThrow();
    }
}
