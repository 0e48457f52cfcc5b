package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.command.InterruptedCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests restarts and clones that an operator requests, on real servers. */
@Tag("system")
class RestartOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void restartsOncePerIdAndKeepsRole() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir)
                        .with("holdfast.agent.postgres.stop-timeout", "2s")
                        .start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            SyncQuorum quorum = new SyncQuorum(1, Set.of(b.node));
            a.execute(1, 2, new CommandAction.Synchronize(quorum));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");

            long standby = b.postmaster();
            b.execute(1, 3, new CommandAction.Restart("one"));
            long restarted = b.postmaster();
            assertThat(restarted).isNotEqualTo(standby);
            assertThat(b.report().lastRestartId()).contains("one");
            assertThat(b.execute(1, 4, new CommandAction.Restart("one")).detail())
                    .isEqualTo("already satisfied");
            b.stopAgent();
            b.start();
            assertThat(b.execute(1, 5, new CommandAction.Restart("one")).detail())
                    .isEqualTo("already satisfied");
            assertThat(b.postmaster()).isEqualTo(restarted);
            b.awaitProbe("/replica", 200);

            long primary = a.postmaster();
            AgentReport report =
                    a.execute(1, 6, new CommandAction.Restart("two")).report().orElseThrow();
            assertThat(a.postmaster()).isNotEqualTo(primary);
            assertThat(report.lastRestartId()).contains("two");
            assertThat(report.sender().orElseThrow().effective()).isEqualTo(quorum);
            a.awaitProbe("/primary", 200);
            a.sql("INSERT INTO orders VALUES (1)");

            // A frozen server does not respond, but can still be restarted.
            b.signal("STOP");
            b.execute(1, 7, new CommandAction.Restart("three"));
            b.awaitProbe("/replica", 200);
            assertThat(b.report().lastRestartId()).contains("three");
        }
    }

    @Test
    void interruptedRestartResumesOnlyWhenCommandIsRepeated() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            long before = a.postmaster();
            a.stopAgent();
            InterruptedCommand.persist(a.directory.resolve("agent"), a.command(1, 2, new CommandAction.Restart("one")));
            a.start();
            assertThat(a.report().lastCommand().orElseThrow().outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(a.postmaster()).isEqualTo(before);

            a.execute(1, 3, new CommandAction.Restart("one"));

            assertThat(a.postmaster()).isNotEqualTo(before);
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    void clonesAgainInSameEpochOnNewerRequest() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            CommandAction clone =
                    new CommandAction.Reinitialize(a.node, a.address(), Optional.of(new FencingToken(1, 5)));

            assertThat(b.execute(1, 6, clone).detail()).startsWith("cloned");
            assertThat(b.report().clonedBy()).contains(new FencingToken(1, 6));
            assertThat(b.execute(1, 7, clone).detail()).isEqualTo("already satisfied");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> b.report().upstream().filter(a.node::equals).isPresent());
        }
    }
}
