package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.AgentRecordFile;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.command.PostgresCommandHandler;
import dev.holdfast.agent.command.RoleAssignment;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.lease.PrimaryLease;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the primary lease on real servers. */
@Tag("system")
class LeaseOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration SHORT = Duration.ofSeconds(3);

    private static final Duration MEDIUM = Duration.ofSeconds(5);

    private static final Duration LONG = Duration.ofMinutes(5);

    private static Path binDir;

    @TempDir
    private Path directory;

    @BeforeAll
    static void unpack() throws Exception {
        binDir = TestPostgresBinaries.binDir();
    }

    private AgentUnderTest agent(String name) throws Exception {
        return new AgentUnderTest(name, directory, binDir).start();
    }

    private static CommandAction lease(AgentUnderTest agent, Duration duration) {
        AgentReport report = agent.report();
        return new CommandAction.Lease(report.instance(), report.uptime().plus(duration));
    }

    private static boolean isServing(AgentUnderTest agent) {
        return Files.exists(agent.data().resolve("postmaster.pid"))
                && agent.report().state() == PostgresState.RUNNING;
    }

    @Test
    void primaryStopsOnLeaseExpiryAndResumesOnlyWithNewLease() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, SHORT));
            assertThat(a.report().exposure().leaseRemaining().orElseThrow()).isPositive();
            long postmaster = a.postmaster();
            try (Connection before = a.connect();
                    Statement statement = before.createStatement()) {
                Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            assertThat(ProcessHandle.of(postmaster).filter(ProcessHandle::isAlive))
                    .isEmpty();
            assertThat(a.report().stateDetail()).contains("the primary lease expired");
            // The server stops shortly before expiry.
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.report().exposure().leaseRemaining().equals(Optional.of(Duration.ZERO)));

            CommandResponse withoutLease = a.api().execute(a.command(1, 3, new CommandAction.Resume()));
            assertThat(withoutLease.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(withoutLease.detail()).contains("without a valid lease");

            a.execute(1, 3, lease(a, LONG));
            a.execute(1, 3, new CommandAction.Resume());
            a.awaitProbe("/primary", 200);
        }
    }

    /** Bootstrap starts such a primary with the token that the agent already has. */
    @Test
    void primaryWhoseLeaseExpiredResumesAfterRelease() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, SHORT));
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);

            a.execute(1, 2, new CommandAction.Release());
            // While the file exists, the watchdog kills the server at expiry.
            assertThat(a.directory.resolve("agent/lease")).doesNotExist();
            assertThat(a.report().exposure().leaseRemaining()).isEmpty();
            a.execute(1, 2, new CommandAction.Resume());

            a.awaitProbe("/primary", 200);
        }
    }

    /** The controller detaches a candidate that it has abandoned, and waits for its lease before it promotes another. */
    @Test
    void detachKeepsLeaseOfServerThatWasPromotedUnobserved() throws Exception {
        try (AgentUnderTest a = agent("db-1");
                AgentUnderTest b = agent("db-2")) {
            requestPromotion(a, b);
            assertThat(b.sql("SELECT pg_promote()")).isEqualTo("t");
            ProcessHandle postmaster = ProcessHandle.of(b.postmaster()).orElseThrow();
            b.execute(2, 4, lease(b, MEDIUM));

            CommandResponse detached = b.api().execute(b.command(3, 5, new CommandAction.Detach()));

            assertThat(detached.outcome()).isNotEqualTo(CommandOutcome.DONE);
            Awaitility.await().atMost(TIMEOUT).until(() -> !postmaster.isAlive());
        }
    }

    @Test
    void candidateWhoseLeaseExpiredBeforePromotionIsDetachedAgain() throws Exception {
        try (AgentUnderTest a = agent("db-1");
                AgentUnderTest b = agent("db-2")) {
            requestPromotion(a, b);
            b.execute(2, 4, lease(b, SHORT));
            Awaitility.await().atMost(TIMEOUT).until(() -> b.report().state() == PostgresState.FENCED);

            b.execute(3, 5, new CommandAction.Detach());

            assertThat(b.sql("SELECT pg_is_in_recovery()")).isEqualTo("t");
            assertThat(b.report().exposure().leaseRemaining()).isEmpty();
        }
    }

    /** Leaves the candidate as an agent does that is killed after it has accepted a promotion. */
    private static void requestPromotion(AgentUnderTest primary, AgentUnderTest candidate) throws Exception {
        primary.execute(1, 1, new CommandAction.Create());
        candidate.execute(1, 2, primary.followAction());
        candidate.execute(2, 3, new CommandAction.Detach());
        AgentRecord record = candidate.bean(CommandExecutor.class).record();
        candidate.stopAgent();
        RoleAssignment promoting = new RoleAssignment(
                PostgresRole.STANDBY,
                Optional.empty(),
                Optional.of(2L),
                Optional.empty(),
                Optional.empty(),
                Optional.of(SyncQuorum.NONE));
        new AgentRecordFile(candidate.directory.resolve("agent"), record.cluster(), record.node())
                .save(record.withAssignment(Optional.of(promoting)));
        candidate.start();
    }

    @Test
    void watchdogStopsServerWhenAgentIsDown() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, MEDIUM));
            long postmaster = a.postmaster();
            try (Connection session = a.connect();
                    Statement statement = session.createStatement()) {
                a.stopAgent();
                assertThat(statement.execute("SELECT 1")).isTrue();
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> ProcessHandle.of(postmaster)
                                .filter(ProcessHandle::isAlive)
                                .isEmpty());
                assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
            }
            a.start();
            AgentReport afterRestart = a.report();
            assertThat(afterRestart.exposure().leaseRemaining()).contains(Duration.ZERO);
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);
        }
    }

    @Test
    void restartedAgentKeepsLeaseAndRejectsGrantsToPredecessor() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, LONG));
            long postmaster = a.postmaster();
            CommandAction staleLease = lease(a, LONG.plus(LONG));
            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            assertThat(a.postmaster()).isEqualTo(postmaster);
            assertThat(a.report().exposure().leaseRemaining().orElseThrow()).isBetween(Duration.ofMinutes(1), LONG);

            CommandResponse rejected = a.api().execute(a.command(1, 3, staleLease));
            assertThat(rejected.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(rejected.detail()).contains("a previous agent process");
        }
    }

    @Test
    void watchdogIsRestartedAndExitsOnReleaseWithoutStoppingServer() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, MEDIUM));
            Path lease = a.directory.resolve("agent/lease");
            assertThat(lease).exists();
            long first = watchdog(lease);
            ProcessHandle.of(first).orElseThrow().destroyForcibly();
            Awaitility.await().atMost(TIMEOUT).until(() -> watchdog(lease) != first);
            long second = watchdog(lease);

            a.execute(1, 3, new CommandAction.Release());

            assertThat(a.report().exposure().leaseRemaining()).isEmpty();
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> !Files.exists(lease)
                            && ProcessHandle.of(second)
                                    .filter(ProcessHandle::isAlive)
                                    .isEmpty());
            Awaitility.await().during(MEDIUM).atMost(TIMEOUT).until(() -> isServing(a));
        }
    }

    @Test
    void primaryWithoutValidLeaseDoesNotChangeQuorum() throws Exception {
        try (AgentUnderTest a = agent("db-1")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(new NodeId("db-2")))));
            String before = a.sql("SHOW synchronous_standby_names");
            AgentRecord current = a.bean(CommandExecutor.class).record();
            AgentRecord leased = new AgentRecord(
                    current.cluster(),
                    current.node(),
                    current.accepted(),
                    current.assignment(),
                    current.fenced(),
                    Optional.of(1L),
                    current.last());
            PrimaryLease lease = new PrimaryLease(
                    new BootClock(), Files.createDirectory(directory.resolve("lease")), a.data(), "this one");
            PostgresCommandHandler handler =
                    new PostgresCommandHandler(a.bean(PostgresEngine.class), lease, InstantSource.system());
            AgentCommand command = a.command(1, 3, new CommandAction.Synchronize(SyncQuorum.NONE));

            assertThatThrownBy(() -> handler.execute(command, leased)).hasMessageContaining("without a valid lease");
            assertThat(a.sql("SHOW synchronous_standby_names")).isEqualTo(before);

            lease.acquire("this one", lease.uptime().plus(LONG));
            handler.execute(command, leased);
            assertThat(a.sql("SHOW synchronous_standby_names")).isEmpty();
            lease.release();
        }
    }

    private static long watchdog(Path lease) throws Exception {
        return Long.parseLong(
                Files.readString(lease.resolveSibling("lease-watchdog.pid")).strip());
    }

    @Test
    void countsLostTransactionsWhenFormerPrimaryRejoins() throws Exception {
        try (AgentUnderTest a = agent("db-1");
                AgentUnderTest b = agent("db-2")) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, lease(a, LONG));
            a.sql("CREATE TABLE orders (id int PRIMARY KEY, filler text)");
            b.execute(1, 2, a.followAction());
            a.sql("INSERT INTO orders VALUES (0, '')");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> b.sql("SELECT count(*) FROM orders").equals("1"));
            b.execute(2, 3, new CommandAction.Detach());
            CommandResponse unleased = b.api().execute(b.command(2, 4, new CommandAction.Release()));
            assertThat(unleased.outcome()).isEqualTo(CommandOutcome.FAILED);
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

            b.execute(2, 4, lease(b, LONG));
            b.execute(2, 4, new CommandAction.Promote(SyncQuorum.NONE));
            b.sql("INSERT INTO orders VALUES (100, '')");
            CommandResponse followed = a.execute(2, 5, b.followAction());

            AgentReport report = followed.report().orElseThrow();
            assertThat(report.role()).contains(PostgresRole.STANDBY);
            assertThat(report.exposure().leaseRemaining()).isEmpty();
            assertThat(report.exposure().divergedWal()).singleElement().satisfies(wal -> {
                assertThat(wal.epoch()).isEqualTo(2);
                DivergedWal.Extent extent = wal.extent().orElseThrow();
                assertThat(extent.transactions()).isBetween(23L, 26L); // The server adds a few commits.
                assertThat(extent.end()).hasToString(end);
                assertThat(extent.from()).isEqualTo(b.report().forkedAt().orElseThrow());
                assertThat(Path.of(wal.retainedDirectory().orElseThrow(), "PG_VERSION"))
                        .exists();
            });
            assertThat(lost).isEqualTo(23);
            assertThat(a.sql("SELECT count(*) FROM orders")).isEqualTo("2");
        }
    }
}
