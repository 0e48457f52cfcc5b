package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.order.AgentRecord;
import dev.holdfast.agent.order.OrderDesk;
import dev.holdfast.agent.order.PostgresWork;
import dev.holdfast.agent.postgres.PostgresEngine;
import dev.holdfast.api.agent.AgentOrder;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.OrderOutcome;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary under a lease, on real servers. */
@Tag("system")
class LeaseOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration SHORT = Duration.ofSeconds(3);

    private static final Duration MEDIUM = Duration.ofSeconds(5);

    private static final Duration LONG = Duration.ofMinutes(5);

    private static Path programs;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack() throws Exception {
        programs = PostgresForAgents.programs();
    }

    private AgentUnderTest agent(String name) throws Exception {
        return new AgentUnderTest(name, folder, programs).start();
    }

    private static OrderAction lease(AgentUnderTest agent, Duration length) {
        AgentReport report = agent.report();
        return new OrderAction.Lease(report.instance(), report.uptime().plus(length));
    }

    private static boolean serves(AgentUnderTest agent) {
        return Files.exists(agent.data().resolve("postmaster.pid"))
                && agent.report().state() == PostgresState.RUNNING;
    }

    @Test
    void aPrimaryWhoseLeaseRunsOutEndsItsSessionsAndRunsAgainUnderANewOneOnly() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, lease(a, SHORT));
            assertThat(a.report().exposure().lease().orElseThrow()).isPositive();
            long postmaster = a.postmaster();
            try (Connection before = a.connect();
                    Statement statement = before.createStatement()) {
                Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.FENCED);
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            assertThat(ProcessHandle.of(postmaster).filter(ProcessHandle::isAlive))
                    .isEmpty();
            assertThat(a.report().stateDetail()).contains("its lease has run out");
            // The server is gone a little before.
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> a.report().exposure().lease().equals(Optional.of(Duration.ZERO)));

            OrderAnswer without = a.api().order(a.order(1, 3, new OrderAction.Resume()));
            assertThat(without.outcome()).isEqualTo(OrderOutcome.FAILED);
            assertThat(without.detail()).contains("none runs");

            a.obey(1, 3, lease(a, LONG));
            a.obey(1, 3, new OrderAction.Resume());
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    void theServerOfAnAgentThatIsGoneEndsWithItsLease() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, lease(a, MEDIUM));
            long postmaster = a.postmaster();
            try (Connection session = a.connect();
                    Statement statement = session.createStatement()) {
                a.stopAgent();
                assertThat(statement.execute("SELECT 1")).isTrue();
                Awaitility.await()
                        .atMost(PATIENCE)
                        .until(() -> ProcessHandle.of(postmaster)
                                .filter(ProcessHandle::isAlive)
                                .isEmpty());
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            a.start();
            AgentReport back = a.report();
            assertThat(back.exposure().lease()).contains(Duration.ZERO);
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.FENCED);
        }
    }

    @Test
    void anAgentThatComesBackGoesOnUnderTheLeaseThatRunsAndTakesNoneOfItsPredecessors() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, lease(a, LONG));
            long postmaster = a.postmaster();
            OrderAction predecessors = lease(a, LONG.plus(LONG));
            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            assertThat(a.postmaster()).isEqualTo(postmaster);
            assertThat(a.report().exposure().lease().orElseThrow()).isBetween(Duration.ofMinutes(1), LONG);

            OrderAnswer refused = a.api().order(a.order(1, 3, predecessors));
            assertThat(refused.outcome()).isEqualTo(OrderOutcome.FAILED);
            assertThat(refused.detail()).contains("an agent that has ended");
        }
    }

    @Test
    void aWatchdogThatIsKilledIsReplacedAndEndsWithTheNeedForALeaseWhichTheServerOutlives() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, lease(a, MEDIUM));
            Path lease = a.folder.resolve("agent/lease");
            assertThat(lease).exists();
            long first = watchdog(lease);
            ProcessHandle.of(first).orElseThrow().destroyForcibly();
            Awaitility.await().atMost(PATIENCE).until(() -> watchdog(lease) != first);
            long second = watchdog(lease);

            a.obey(1, 3, new OrderAction.Release());

            assertThat(a.report().exposure().lease()).isEmpty();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> !Files.exists(lease)
                            && ProcessHandle.of(second)
                                    .filter(ProcessHandle::isAlive)
                                    .isEmpty());
            Awaitility.await().during(MEDIUM).atMost(PATIENCE).until(() -> serves(a));
        }
    }

    @Test
    void aPrimaryWithoutTheLeaseThatItNeedsChangesNotWhomCommitsWaitFor() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, new OrderAction.Synchronise(new Synchronous(1, Set.of(new NodeId("db-2")))));
            String before = a.sql("SHOW synchronous_standby_names");
            AgentRecord own = a.part(OrderDesk.class).record();
            AgentRecord leased = new AgentRecord(
                    own.cluster(),
                    own.node(),
                    own.accepted(),
                    own.assignment(),
                    own.fenced(),
                    Optional.of(1L),
                    own.last());
            PrimaryLease lease = new PrimaryLease(
                    new BootClock(), Files.createDirectory(folder.resolve("lease")), a.data(), "this one");
            PostgresWork work = new PostgresWork(a.part(PostgresEngine.class), lease);
            AgentOrder order = a.order(1, 3, new OrderAction.Synchronise(Synchronous.NONE));

            assertThatThrownBy(() -> work.carryOut(order, leased)).hasMessageContaining("none runs");
            assertThat(a.sql("SHOW synchronous_standby_names")).isEqualTo(before);

            lease.take("this one", lease.uptime().plus(LONG));
            work.carryOut(order, leased);
            assertThat(a.sql("SHOW synchronous_standby_names")).isEmpty();
            lease.release();
        }
    }

    private static long watchdog(Path lease) throws Exception {
        return Long.parseLong(
                Files.readString(lease.resolveSibling("lease-watchdog.pid")).strip());
    }

    @Test
    void theLossIsCountedToTheTransactionWhenTheFormerPrimaryFollows() throws Exception {
        try (AgentUnderTest a = agent("db-1");
                AgentUnderTest b = agent("db-2")) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, lease(a, LONG));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY, filler text)");
            b.obey(1, 2, a.followed());
            a.sql("INSERT INTO orders VALUES (0, '')");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> b.sql("SELECT count(*) FROM orders").equals("1"));
            b.obey(2, 3, new OrderAction.Detach());
            OrderAnswer unleased = b.api().order(b.order(2, 4, new OrderAction.Release()));
            assertThat(unleased.outcome()).isEqualTo(OrderOutcome.FAILED);
            int lost = 0;
            a.sql("ALTER TABLE orders ALTER filler SET STORAGE EXTERNAL");
            lost++;
            for (int id = 1; id <= 20; id++) {
                a.sql("INSERT INTO orders VALUES (" + id + ", repeat('x', " + 3_000 * id + "))");
                lost++;
            }
            a.sql("SELECT pg_switch_wal()");
            a.sql("INSERT INTO orders VALUES (21, repeat('y', 20000000))"); // More than a segment.
            a.sql("INSERT INTO orders VALUES (22, '')");
            lost += 2;
            String end = a.sql("SELECT pg_current_wal_flush_lsn()");
            a.signal("KILL");

            b.obey(2, 4, lease(b, LONG));
            b.obey(2, 4, new OrderAction.Promote(Synchronous.NONE));
            b.sql("INSERT INTO orders VALUES (100, '')");
            OrderAnswer followed = a.obey(2, 5, b.followed());

            AgentReport report = followed.report().orElseThrow();
            assertThat(report.role()).contains(PostgresRole.STANDBY);
            assertThat(report.exposure().lease()).isEmpty();
            assertThat(report.exposure().diverged()).singleElement().satisfies(tail -> {
                assertThat(tail.epoch()).isEqualTo(2);
                DivergedTail.Extent extent = tail.extent().orElseThrow();
                assertThat(extent.transactions()).isBetween(23L, 26L); // The server commits a few of its own.
                assertThat(extent.end()).hasToString(end);
                assertThat(extent.from()).isEqualTo(b.report().forkedAt().orElseThrow());
                assertThat(Path.of(tail.kept().orElseThrow(), "PG_VERSION")).exists();
            });
            assertThat(lost).isEqualTo(23);
            assertThat(a.sql("SELECT count(*) FROM orders")).isEqualTo("2");
        }
    }
}
