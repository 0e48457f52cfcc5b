package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.PostgresState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What PostgreSQL waits for when it stops, for minutes if need be, and nobody else is to wait for; on real servers. */
@Tag("system")
class StoppingOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final OrderAction STOP = new OrderAction.Fence(OrderAction.FenceMode.FAST);

    /** 32 MB, of which the sender can't get rid. */
    private static final String MORE_THAN_A_CONNECTION_HOLDS =
            "SELECT count(pg_logical_emit_message(false, 'much', repeat('x', 1000000))) FROM generate_series(1, 32)";

    /** With the title that a session gives itself. */
    private static final String LEFT_OVER = "-a 'postgres: user postgres 127.0.0.1(5000) COMMIT' sleep 100";

    @TempDir
    private Path folder;

    @Test
    void aFrozenStandbyHoldsUpNeitherTheStopOfItsPrimaryNorItsReturn() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = patient(programs)
                        .with("holdfast.agent.postgres.parameters.wal_sender_timeout", "1h")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            String frozen = freezeReceiver(b);
            a.sql(MORE_THAN_A_CONNECTION_HOLDS);

            assertThat(hasStoppedCleanly(a, 2)).isTrue();

            AgentUnderTest.signal("CONT", frozen);
            a.obey(2, 3, new OrderAction.Resume());
            b.awaitProbe("/replica", 200);
            String frozenAgain = freezeReceiver(b);
            long stopping = a.postmaster();
            a.signal("INT");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() ->
                            Files.readString(a.data().resolve("postmaster.pid")).contains("stopping"));

            a.obey(3, 4, new OrderAction.Resume());

            assertThat(a.postmaster()).isNotEqualTo(stopping);
            a.awaitProbe("/primary", 200);
            AgentUnderTest.signal("CONT", frozenAgain);
        }
    }

    @Test
    void aSlowArchiveHoldsNoStopUpAndNoFileIsArchivedByHalf() throws Exception {
        Path pace = Files.writeString(folder.resolve("pace"), "1");
        Path begun = folder.resolve("begun");
        Path ended = folder.resolve("ended");
        try (AgentUnderTest a = patient(PostgresForAgents.programs())
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "echo %f >> " + begun + " && sleep $(cat " + pace + ") && echo %f >> " + ended)
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            for (int table = 1; table <= 3; table++) {
                a.sql("CREATE TABLE t" + table + " (id int)");
                a.sql("SELECT pg_switch_wal()");
            }
            Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(begun));

            assertThat(hasStoppedCleanly(a, 2)).isTrue();
            assertThat(ended).hasSameTextualContentAs(begun);

            Files.writeString(pace, "100");
            String before = Files.readString(begun);
            a.obey(2, 3, new OrderAction.Resume());
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> !Files.readString(begun).equals(before));

            assertThat(hasStoppedCleanly(a, 3)).isTrue();
        }
    }

    /** In async durability nobody else has what was acknowledged last. */
    @Test
    void aPrimaryUnderALeaseHandsAllOfItsLogOnHoweverLateAStandbyTakesIt() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = patient(programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            AgentReport now = a.report();
            a.obey(1, 2, new OrderAction.Lease(now.instance(), now.uptime().plus(Duration.ofMinutes(5))));
            b.obey(1, 1, a.followed());
            String frozen = freezeReceiver(b);
            CompletableFuture<AgentReport> stopped = CompletableFuture.supplyAsync(
                    () -> a.obey(2, 3, STOP).report().orElseThrow(),
                    task -> Thread.ofPlatform().start(task));
            Path process = a.data().resolve("postmaster.pid");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.readString(process).contains("stopping"));

            Awaitility.await()
                    .during(Duration.ofSeconds(3))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> Files.exists(process));
            AgentUnderTest.signal("CONT", frozen);

            assertThat(stopped.get().stoppedCleanly()).isTrue();
            assertThat(b.report().position()).isEqualTo(stopped.get().position());
        }
    }

    @Test
    void aServerStartsWhereOneWasKilledWhileItStopped() throws Exception {
        try (AgentUnderTest a = patient(PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            Path left = a.data().resolve("postmaster.pid");
            a.signal("KILL");
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.CRASHED);
            Files.writeString(left, Files.readString(left).replace("ready   ", "stopping"));
            assertThat(left).content().contains("stopping");

            a.obey(1, 2, new OrderAction.Resume());

            a.awaitProbe("/primary", 200);
        }
    }

    /** What archives waits for its command, whatever has become of the server. */
    @Test
    void aServerStartsWhereTheArchiverOfOneThatCrashedHangs() throws Exception {
        Path hangs = Files.createFile(folder.resolve("hangs"));
        Path begun = folder.resolve("begun");
        try (AgentUnderTest a = patient(PostgresForAgents.programs())
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "touch " + begun + " && while test -e " + hangs + "; do sleep 0.1; done")
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.sql("CREATE TABLE orders (id int)");
            a.sql("SELECT pg_switch_wal()");
            Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(begun));
            a.signal("KILL");
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.CRASHED);

            a.obey(1, 2, new OrderAction.Resume());

            a.awaitProbe("/primary", 200);
            Files.delete(hangs);
        }
    }

    /** With a standby's settings the next reload would hold up all commits. */
    @Test
    void aPrimaryThatResumesHasNothingOfTheStandbyThatACalledOffStopWasToLeave() throws Exception {
        try (AgentUnderTest a = patient(PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            Path settings = a.data().resolve("holdfast.conf");
            Path signal = a.data().resolve("standby.signal");
            String ofThePrimary = Files.readString(settings);
            a.obey(1, 2, STOP);
            String ofAStandby = Files.readString(settings);
            a.obey(1, 3, new OrderAction.Resume());
            Files.writeString(settings, ofAStandby);
            Files.createFile(signal);

            a.obey(1, 4, new OrderAction.Resume());

            assertThat(settings).hasContent(ofThePrimary);
            assertThat(signal).doesNotExist();
            assertThat(a.obey(1, 5, new OrderAction.Resume()).detail()).isEqualTo("holds already");
        }
    }

    /** A session that has outlived the first process may still acknowledge what it was doing. */
    @Test
    void aServerIsFencedOnlyWhenNothingOfItIsLeft() throws Exception {
        try (AgentUnderTest a = patient(PostgresForAgents.programs())
                .with("holdfast.agent.repair-pause", "10m")
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, STOP);

            Process operators = inDataOf(a, "sleep 100");
            Process ended = inDataOf(a, LEFT_OVER);
            assertThat(ended.onExit()).succeedsWithin(PATIENCE);

            Process stays = inDataOf(a, LEFT_OVER); // Until the next attempt.
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.STOPPED);
            stays.destroy();
            Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(operators.isAlive()).isTrue();
            operators.destroy();
        }
    }

    private static Process inDataOf(AgentUnderTest agent, String command) throws IOException {
        return new ProcessBuilder("bash", "-c", "exec " + command)
                .directory(agent.data().toFile())
                .start();
    }

    /** Its stops have all the time that there is, so that only what ends them early lets them be done in time. */
    private AgentUnderTest patient(Path programs) throws IOException {
        return new AgentUnderTest("db-1", folder, programs).with("holdfast.agent.postgres.stop-timeout", "1h");
    }

    private static boolean hasStoppedCleanly(AgentUnderTest agent, long epoch) {
        AgentReport report = agent.obey(epoch, 2, STOP).report().orElseThrow();
        return report.stoppedCleanly() && report.state() == PostgresState.FENCED;
    }

    private static String freezeReceiver(AgentUnderTest standby) throws Exception {
        String receiver = standby.sql("SELECT pid FROM pg_stat_wal_receiver");
        AgentUnderTest.signal("STOP", receiver);
        return receiver;
    }
}
