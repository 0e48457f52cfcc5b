package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.order.KilledMidway;
import dev.holdfast.agent.process.OrdinaryUser;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.Synchronous;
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

/** A whole failover by orders, on real servers: without {@code pg_basebackup} and {@code pg_rewind}, and with them. */
class FailoverOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    static List<Path> programs() throws Exception {
        List<Path> all = new ArrayList<>(List.of(PostgresForAgents.programs()));
        PostgresForAgents.installed().ifPresent(all::add);
        all.addAll(PostgresForAgents.ofOtherVersions());
        return all;
    }

    @ParameterizedTest
    @MethodSource("programs")
    void noAcknowledgedWriteIsLostAndTheOldPrimaryFollows(Path programs) throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            b.obey(1, 1, a.followed());
            Synchronous synchronous = new Synchronous(1, Set.of(b.node));
            a.obey(1, 2, new OrderAction.Synchronise(synchronous));
            a.sql("INSERT INTO orders VALUES (1)");
            a.awaitProbe("/primary", 200);
            b.awaitProbe("/replica?lag=10MB", 200);
            b.awaitProbe("/sync", 200);
            assertThat(b.probe("/async")).isEqualTo(503);
            assertThat(b.probe("/primary")).isEqualTo(503);
            assertThat(a.probe("/replica")).isEqualTo(503);
            assertThat(a.send("OPTIONS", "/primary").statusCode()).isEqualTo(200);
            assertThat(a.send("HEAD", "/read-only").statusCode()).isEqualTo(200);
            // As load balancers ask that were set up for Patroni.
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
            assertThat(before.sender().orElseThrow().inForce()).isEqualTo(synchronous);
            assertThat(before.sender().get().flushed()).containsKey(b.node);
            assertThat(before.forkedAt()).contains(Lsn.ZERO);
            assertThat(b.report().upstream()).contains(a.node);
            assertThat(b.report().clonedBy()).contains(new OrderNumber(1, 1));
            assertThat(a.obey(1, 3, new OrderAction.Verify()).detail()).contains("acknowledged");
            assertThat(a.sql("SELECT epoch || ' ' || step FROM holdfast.ledger"))
                    .isEqualTo("1 3");

            AgentReport detached = report(b.obey(2, 3, new OrderAction.Detach()));
            assertThat(detached.promotable()).isEqualTo(Promotable.DETACHED);
            assertThat(detached.upstream()).isEmpty();
            Future<?> commit = CompletableFuture.runAsync(
                    () -> insert(a, 2), task -> Thread.ofPlatform().start(task));
            Awaitility.await().atMost(PATIENCE).until(() -> waitsForStandby(a));

            AgentReport promoted = report(b.obey(2, 4, new OrderAction.Promote(Synchronous.NONE)));
            assertThat(promoted.role()).contains(PostgresRole.PRIMARY);
            assertThat(promoted.promotable()).isEqualTo(Promotable.NO);
            assertThat(promoted.position().orElseThrow().timeline())
                    .isEqualTo(detached.position().orElseThrow().timeline() + 1);
            assertThat(promoted.forkedAt().orElseThrow())
                    .isGreaterThanOrEqualTo(detached.position().get().flushed());
            assertThat(b.obey(2, 5, new OrderAction.Promote(Synchronous.NONE)).detail())
                    .isEqualTo("holds already");
            b.sql("INSERT INTO orders VALUES (3)");
            assertThat(commit).isNotDone();

            OrderAnswer followed = a.obey(2, 5, b.followed());
            assertThatThrownBy(commit::get).isInstanceOf(ExecutionException.class);
            assertThat(followed.keptDirectory())
                    .hasValueSatisfying(
                            kept -> assertThat(Path.of(kept, "PG_VERSION")).exists());
            boolean rewinds = Files.exists(programs.resolve("pg_rewind"));
            assertThat(followed.detail()).startsWith(rewinds ? "rewound" : "cloned");
            DivergedTail replaced = a.report().exposure().diverged().getLast();
            assertThat(replaced.kept()).isEqualTo(followed.keptDirectory());
            assertThat(followed.detail()).startsWith(replaced.how().orElseThrow());
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> a.sql("SELECT string_agg(id::text, ',' ORDER BY id) FROM orders")
                            .equals("1,3"));
            a.awaitProbe("/replica", 200);
            b.awaitProbe("/primary", 200);

            assertThatThrownBy(() -> a.api().order(a.order(1, 9, new OrderAction.Resume())))
                    .isInstanceOfSatisfying(
                            HttpClientErrorException.Conflict.class,
                            refusal -> assertThat(refusal.getResponseBodyAsString())
                                    .contains("\"stale-order\"", "step 9 of epoch 1", "step 5 of epoch 2"));
        }
    }

    @Test
    @Tag("system")
    void aKilledPrimaryIsNoticedStaysDownAndLetsClientsInOnceItsStandbyHasEverything() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs)
                        .with("holdfast.agent.postgres.stream-timeout", "5s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Synchronise(new Synchronous(1, Set.of(b.node))));
            a.signal("KILL");
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.CRASHED);
            assertThat(a.report().position()).isEmpty();
            assertThat(a.report().role()).contains(PostgresRole.PRIMARY);
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.exists(a.data().resolve("standby.signal")));
            assertThat(a.probe("/primary")).isEqualTo(503);

            a.obey(1, 3, new OrderAction.Resume());
            a.awaitProbe("/primary", 200);
            assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
            assertThat(a.data().resolve("standby.signal")).doesNotExist();

            b.signal("KILL");
            Awaitility.await().atMost(PATIENCE).until(() -> b.probe("/replica") == 503);
            b.awaitProbe("/replica", 200); // A standby is started again without an order.

            AgentReport stopped = report(a.obey(1, 4, new OrderAction.Fence(OrderAction.FenceMode.FAST)));
            assertThat(stopped.state()).isEqualTo(PostgresState.FENCED);
            assertThat(stopped.stoppedCleanly()).isTrue();
            assertThat(stopped.position()).isEqualTo(b.report().position()); // It had everything, to the byte.
            a.obey(1, 5, new OrderAction.Resume());
            a.awaitProbe("/primary", 200);

            b.obey(1, 6, new OrderAction.Fence(OrderAction.FenceMode.FAST));
            assertThat(b.report().state()).isEqualTo(PostgresState.FENCED);
            assertThat(b.report().stoppedCleanly()).isFalse();
            assertThat(b.obey(1, 7, new OrderAction.Fence(OrderAction.FenceMode.FAST))
                            .detail())
                    .isEqualTo("holds already");
            a.obey(1, 6, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));
            assertThat(a.data().resolve("postmaster.pid")).doesNotExist();
            OrderAnswer waits = a.api().order(a.order(1, 7, new OrderAction.Resume()));
            b.obey(1, 8, new OrderAction.Resume());
            assertThat(waits.detail()).contains("kept out");
            a.awaitProbe("/primary", 200);
        }
    }

    /** It was marked as a standby while it was down, so that nobody gets a second primary. */
    @Test
    @Tag("system")
    void aPrimaryThatSomebodyElseHasStartedAgainBecomesOneAgain() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.signal("KILL");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.exists(a.data().resolve("standby.signal")));
            List<String> start = new ArrayList<>(new OrdinaryUser(a.data(), Optional.empty()).prefix());
            start.addAll(List.of(
                    programs.resolve("postgres").toString(), "-D", a.data().toString()));
            start.addAll(List.of("-p", Integer.toString(a.address().port())));
            new ProcessBuilder(start)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("started-by-others.log").toFile())
                    .start();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> a.report().role().equals(Optional.of(PostgresRole.STANDBY)));

            a.obey(1, 2, new OrderAction.Resume());

            assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
            a.awaitProbe("/primary", 200);
        }
    }

    /** The copy needs the slot that the standby has. */
    @Test
    @Tag("system")
    void aStandbyThatRunsIsReplacedByACopy() throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());

            OrderAnswer cloned =
                    b.obey(1, 2, new OrderAction.Reinitialise(a.node, a.address(), Optional.of(new OrderNumber(1, 2))));

            assertThat(cloned.detail()).startsWith("cloned");
            b.awaitProbe("/replica", 200);
        }
    }

    @Test
    @Tag("system")
    void theEndOfAServerIsReportedAtOnceAndNotAtTheNextLook() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs())
                .with("holdfast.agent.interval", "10s")
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.signal("KILL");
            awaitCrashed(a);

            a.obey(1, 2, new OrderAction.Resume());
            a.stopAgent();
            a.start(); // Its server isn't this agent's child.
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

    /** The agent's own sessions go on while the server's first process hangs; nobody else gets in. */
    @Test
    @Tag("system")
    void aServerThatTakesNoNewSessionsIsNotVouchedFor() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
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
    void aServerThatAnswersItsAgentNoMoreIsNotTakenForOneThatStarts() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs())
                .with("holdfast.agent.postgres.call-timeout", "1s")
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            String sessions = a.sql(
                    "SELECT string_agg(pid::text, ' ') FROM pg_stat_activity WHERE application_name = 'holdfast-agent'");
            a.signal("STOP");
            for (String session : sessions.split(" ", -1)) {
                AgentUnderTest.signal("STOP", session);
            }

            a.awaitProbe("/health", 503);
            AgentReport silent = a.report();

            for (String session : sessions.split(" ", -1)) {
                AgentUnderTest.signal("CONT", session);
            }
            a.signal("CONT");
            assertThat(silent.state()).isEqualTo(PostgresState.RUNNING);
            assertThat(silent.position()).isEmpty();
        }
    }

    /** A switchover that was given up would else stop its primary all the same, once the checkpoint is done. */
    @Test
    @Tag("system")
    void aFenceThatWaitsForItsCheckpointIsCalledOffByTheNextEpoch() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            long server = a.postmaster();
            String checkpointer = a.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
            AgentUnderTest.signal("STOP", checkpointer);
            Thread fence = Thread.ofVirtual()
                    .start(() -> a.api().order(a.order(2, 2, new OrderAction.Fence(OrderAction.FenceMode.FAST))));
            Awaitility.await()
                    .until(() -> a.sql("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'")
                            .equals("1"));
            assertThat(a.probe("/primary")).isEqualTo(200); // It serves until it is told to stop.

            a.obey(3, 3, new OrderAction.Resume());

            AgentUnderTest.signal("CONT", checkpointer);
            fence.join();
            assertThat(a.postmaster()).isEqualTo(server);
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    @Tag("system")
    void aPrimaryThatHearsNeitherItsStandbysNorTheControlPlaneEndsItsSessionsAndStops() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs)
                        .with("holdfast.agent.isolation-timeout", "3s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Synchronise(new Synchronous(1, Set.of(b.node))));
            try (Connection before = a.connect();
                    Statement statement = before.createStatement()) {
                b.obey(1, 4, new OrderAction.Fence(OrderAction.FenceMode.FAST));
                a.awaitProbe("/health", 503); // Asking its state would be hearing the control plane.
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(a.report().stateDetail())
                    .hasValueSatisfying(why -> assertThat(why).contains("heard"));
        }
    }

    @Test
    @Tag("system")
    void anAgentThatWasKilledGoesOnWithWhatMakesNoPrimary() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            long postmaster = a.postmaster();
            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            assertThat(a.postmaster()).isEqualTo(postmaster);
            a.stopAgent();

            KilledMidway.accept(
                    a.folder.resolve("agent"), a.order(2, 3, new OrderAction.Fence(OrderAction.FenceMode.FAST)));
            a.start();
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(a.data().resolve("standby.signal")).exists();
            a.stopAgent();
            a.start();
            AgentReport report = a.report();
            assertThat(report.accepted()).isEqualTo(new OrderNumber(2, 3));
            Awaitility.await()
                    .during(Duration.ofSeconds(1))
                    .atMost(PATIENCE)
                    .until(() -> a.report().state() == PostgresState.FENCED);
        }
    }

    private static AgentReport report(OrderAnswer answer) {
        return answer.report().orElseThrow();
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
