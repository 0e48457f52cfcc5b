package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.command.InterruptedCommand;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.client.HttpClientErrorException;

/** Tests a complete failover on real servers, with and without {@code pg_basebackup} and {@code pg_rewind}. */
class FailoverOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    static List<Path> binDirs() throws Exception {
        List<Path> all = new ArrayList<>(List.of(TestPostgresBinaries.binDir()));
        TestPostgresBinaries.installed().ifPresent(all::add);
        all.addAll(TestPostgresBinaries.otherVersions());
        return all;
    }

    @ParameterizedTest
    @MethodSource("binDirs")
    void failoverLosesNoAcknowledgedWriteAndFormerPrimaryRejoins(Path binDir) throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            b.execute(1, 1, a.followAction());
            SyncQuorum quorum = new SyncQuorum(1, Set.of(b.node));
            a.execute(1, 2, new CommandAction.Synchronize(quorum));
            a.sql("INSERT INTO orders VALUES (1)");
            a.awaitProbe("/primary", 200);
            b.awaitProbe("/replica?lag=10MB", 200);
            b.awaitProbe("/sync", 200);
            assertThat(b.probe("/async")).isEqualTo(503);
            assertThat(b.probe("/primary")).isEqualTo(503);
            assertThat(a.probe("/replica")).isEqualTo(503);
            assertThat(a.send("OPTIONS", "/primary").statusCode()).isEqualTo(200);
            assertThat(a.send("HEAD", "/read-only").statusCode()).isEqualTo(200);
            // The requests of load balancers that were configured for Patroni.
            assertThat(a.send("OPTIONS", "/").statusCode()).isEqualTo(200);
            assertThat(a.probe("/master")).isEqualTo(200);
            assertThat(a.probe("/standby-leader")).isEqualTo(503);
            assertThat(a.probe("/read-only-sync")).isEqualTo(200);
            assertThat(b.probe("/")).isEqualTo(503);
            assertThat(b.probe("/quorum")).isEqualTo(200);
            assertThat(a.probe("/primary?lag=much")).isEqualTo(400);
            assertThat(a.probe("/primary?wait=2s")).isEqualTo(400);
            assertThat(b.probe("/primary?wait=50ms")).isEqualTo(503);

            AgentReport before = a.report();
            assertThat(before.sender().orElseThrow().effective()).isEqualTo(quorum);
            assertThat(before.sender().get().flushed()).containsKey(b.node);
            assertThat(before.forkedAt()).contains(Lsn.ZERO);
            assertThat(b.report().upstream()).contains(a.node);
            assertThat(b.report().clonedBy()).contains(new FencingToken(1, 1));
            assertThat(a.execute(1, 3, new CommandAction.Verify()).detail()).contains("acknowledged");
            assertThat(a.sql("SELECT current_schema()")).isEqualTo("public");
            assertThat(a.sql("SELECT epoch || ' ' || step FROM holdfast_agent.ledger"))
                    .isEqualTo("1 3");

            AgentReport detached = report(b.execute(2, 3, new CommandAction.Detach()));
            assertThat(detached.promotable()).isEqualTo(Promotable.DETACHED);
            assertThat(detached.upstream()).isEmpty();
            Future<?> commit = CompletableFuture.runAsync(
                    () -> insert(a, 2), task -> Thread.ofPlatform().start(task));
            Awaitility.await().atMost(TIMEOUT).until(() -> waitsForStandby(a));

            AgentReport promoted = report(b.execute(2, 4, new CommandAction.Promote(SyncQuorum.NONE)));
            assertThat(promoted.role()).contains(PostgresRole.PRIMARY);
            assertThat(promoted.promotable()).isEqualTo(Promotable.NO);
            assertThat(promoted.position().orElseThrow().timeline())
                    .isEqualTo(detached.position().orElseThrow().timeline() + 1);
            assertThat(promoted.forkedAt().orElseThrow())
                    .isGreaterThanOrEqualTo(detached.position().get().flushed());
            assertThat(b.execute(2, 5, new CommandAction.Promote(SyncQuorum.NONE))
                            .detail())
                    .isEqualTo("already satisfied");
            b.sql("INSERT INTO orders VALUES (3)");
            assertThat(commit).isNotDone();

            CommandResponse followed = a.execute(2, 5, b.followAction());
            assertThatThrownBy(commit::get).isInstanceOf(ExecutionException.class);
            assertThat(followed.retainedDirectory())
                    .hasValueSatisfying(retained ->
                            assertThat(Path.of(retained, "PG_VERSION")).exists());
            boolean rewinds = Files.exists(binDir.resolve("pg_rewind"));
            assertThat(followed.detail()).startsWith(rewinds ? "rewound" : "cloned");
            DivergedWal replaced = a.report().exposure().divergedWal().getLast();
            assertThat(replaced.retainedDirectory()).isEqualTo(followed.retainedDirectory());
            assertThat(followed.detail()).startsWith(replaced.rejoinMethod().orElseThrow());
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.sql("SELECT string_agg(id::text, ',' ORDER BY id) FROM orders")
                            .equals("1,3"));
            a.awaitProbe("/replica", 200);
            b.awaitProbe("/primary", 200);

            assertThatThrownBy(() -> a.api().execute(a.command(1, 9, new CommandAction.Resume())))
                    .isInstanceOfSatisfying(
                            HttpClientErrorException.Conflict.class,
                            rejection -> assertThat(rejection.getResponseBodyAsString())
                                    .contains("\"stale-command\"", "step 9 of epoch 1", "step 5 of epoch 2"));
        }
    }

    @Test
    @Tag("system")
    void killedPrimaryStaysDownAndAcceptsClientsAfterStandbyCatchesUp() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir)
                        .with("holdfast.agent.postgres.stream-timeout", "5s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(b.node))));
            a.signal("KILL");
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.CRASHED);
            assertThat(a.report().position()).isEmpty();
            assertThat(a.report().role()).contains(PostgresRole.PRIMARY);
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(a.data().resolve("standby.signal")));
            assertThat(a.probe("/primary")).isEqualTo(503);

            a.execute(1, 3, new CommandAction.Resume());
            a.awaitProbe("/primary", 200);
            assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
            assertThat(a.data().resolve("standby.signal")).doesNotExist();

            b.signal("KILL");
            Awaitility.await().atMost(TIMEOUT).until(() -> b.probe("/replica") == 503);
            b.awaitProbe("/replica", 200); // A standby is restarted without a command.

            AgentReport stopped = report(a.execute(1, 4, new CommandAction.Fence(CommandAction.FenceMode.FAST)));
            assertThat(stopped.state()).isEqualTo(PostgresState.FENCED);
            assertThat(stopped.stoppedCleanly()).isTrue();
            assertThat(stopped.position()).isEqualTo(b.report().position()); // The standby has all WAL.
            a.execute(1, 5, new CommandAction.Resume());
            a.awaitProbe("/primary", 200);

            b.execute(1, 6, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            assertThat(b.report().state()).isEqualTo(PostgresState.FENCED);
            assertThat(b.report().stoppedCleanly()).isFalse();
            assertThat(b.execute(1, 7, new CommandAction.Fence(CommandAction.FenceMode.FAST))
                            .detail())
                    .isEqualTo("already satisfied");
            a.execute(1, 6, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            assertThat(a.data().resolve("postmaster.pid")).doesNotExist();
            CommandResponse blocked = a.api().execute(a.command(1, 7, new CommandAction.Resume()));
            b.execute(1, 8, new CommandAction.Resume());
            assertThat(blocked.detail()).contains("Clients remain blocked");
            a.awaitProbe("/primary", 200);
        }
    }

    /**
     * The server was marked as a standby while it was down, so that an external start cannot create a second primary.
     */
    @Test
    @Tag("system")
    void resumesPrimaryThatWasStartedExternally() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.signal("KILL");
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(a.data().resolve("standby.signal")));
            List<String> start = new ArrayList<>(new UnprivilegedUser(a.data(), Optional.empty()).commandPrefix());
            start.addAll(List.of(
                    binDir.resolve("postgres").toString(), "-D", a.data().toString()));
            start.addAll(List.of("-p", Integer.toString(a.address().port())));
            new ProcessBuilder(start)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("started-by-others.log").toFile())
                    .start();
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().role().equals(Optional.of(PostgresRole.STANDBY)));

            a.execute(1, 2, new CommandAction.Resume());

            assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
            a.awaitProbe("/primary", 200);
        }
    }

    /** The clone needs the slot that the standby is using. */
    @Test
    @Tag("system")
    void reinitializesRunningStandby() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());

            CommandResponse cloned = b.execute(
                    1, 2, new CommandAction.Reinitialize(a.node, a.address(), Optional.of(new FencingToken(1, 2))));

            assertThat(cloned.detail()).startsWith("cloned");
            b.awaitProbe("/replica", 200);
        }
    }

    @Test
    @Tag("system")
    void reportsServerExitBeforeNextCheck() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.interval", "10s")
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.signal("KILL");
            awaitCrashed(a);

            a.execute(1, 2, new CommandAction.Resume());
            a.stopAgent();
            a.start(); // The server is not a child of this agent.
            a.awaitProbe("/health", 200);
            a.signal("KILL");
            awaitCrashed(a);
        }
    }

    private static void awaitCrashed(AgentUnderTest agent) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(5))
                .until(() -> agent.report().state() == PostgresState.CRASHED);
    }

    /** The agent's existing sessions keep working while the postmaster hangs, but no client can connect. */
    @Test
    @Tag("system")
    void reportsNoPositionWhilePostmasterHangs() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            assertThat(a.report().position()).isPresent();

            a.signal("STOP");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> a.report().position().isEmpty());

            a.signal("CONT");
            assertThat(a.report().position()).isPresent();
        }
    }

    @Test
    @Tag("system")
    void doesNotReportUnresponsiveServerAsStarting() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.call-timeout", "1s")
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            String sessions = a.sql(
                    "SELECT string_agg(pid::text, ' ') FROM pg_stat_activity WHERE application_name = 'holdfast-agent'");
            a.signal("STOP");
            for (String session : sessions.split(" ", -1)) {
                AgentUnderTest.signal("STOP", session);
            }

            a.awaitProbe("/health", 503);
            AgentReport unresponsive = a.report();

            for (String session : sessions.split(" ", -1)) {
                AgentUnderTest.signal("CONT", session);
            }
            a.signal("CONT");
            assertThat(unresponsive.state()).isEqualTo(PostgresState.RUNNING);
            assertThat(unresponsive.position()).isEmpty();
        }
    }

    /** Otherwise an aborted switchover would still stop its primary when the checkpoint completes. */
    @Test
    @Tag("system")
    void nextEpochCancelsFenceWaitingForCheckpoint() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            long server = a.postmaster();
            String checkpointer = a.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
            AgentUnderTest.signal("STOP", checkpointer);
            Thread fence = Thread.ofVirtual()
                    .start(() ->
                            a.api().execute(a.command(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST))));
            Awaitility.await()
                    .until(() -> a.sql("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'")
                            .equals("1"));
            assertThat(a.probe("/primary")).isEqualTo(200); // It serves until its shutdown starts.

            a.execute(3, 3, new CommandAction.Resume());

            AgentUnderTest.signal("CONT", checkpointer);
            fence.join();
            assertThat(a.postmaster()).isEqualTo(server);
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    @Tag("system")
    void isolatedPrimaryTerminatesSessionsAndStops() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir)
                        .with("holdfast.agent.isolation-timeout", "3s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(b.node))));
            try (Connection before = a.connect();
                    Statement statement = before.createStatement()) {
                b.execute(1, 4, new CommandAction.Fence(CommandAction.FenceMode.FAST));
                a.awaitProbe("/health", 503); // A state request would count as control plane contact.
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(a.report().stateDetail())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("no contact"));
        }
    }

    @Test
    @Tag("system")
    void restartedAgentAdoptsServerAndResumesFence() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            long postmaster = a.postmaster();
            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            assertThat(a.postmaster()).isEqualTo(postmaster);
            a.stopAgent();

            InterruptedCommand.persist(
                    a.directory.resolve("agent"),
                    a.command(2, 3, new CommandAction.Fence(CommandAction.FenceMode.FAST)));
            a.start();
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(a.data().resolve("standby.signal")).exists();
            a.stopAgent();
            a.start();
            AgentReport report = a.report();
            assertThat(report.acceptedToken()).isEqualTo(new FencingToken(2, 3));
            Awaitility.await()
                    .during(Duration.ofSeconds(1))
                    .atMost(TIMEOUT)
                    .until(() -> a.report().state() == PostgresState.FENCED);
        }
    }

    private static AgentReport report(CommandResponse response) {
        return response.report().orElseThrow();
    }

    private static void insert(AgentUnderTest agent, int id) {
        try {
            agent.sql("INSERT INTO orders VALUES (" + id + ")");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean waitsForStandby(AgentUnderTest agent) throws SQLException {
        try (Connection connection = agent.connect();
                Statement statement = connection.createStatement()) {
            return statement
                    .executeQuery("SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                    .next();
        }
    }
}
