package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on real servers that the agent does not wait for what can delay a PostgreSQL shutdown by minutes. */
@Tag("system")
class ShutdownOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final CommandAction STOP = new CommandAction.Fence(CommandAction.FenceMode.FAST);

    /** Writes 32 MB of WAL, which the WAL sender cannot buffer. */
    private static final String OVERFLOW_SOCKET_BUFFERS =
            "SELECT count(pg_logical_emit_message(false, 'much', repeat('x', 1000000))) FROM generate_series(1, 32)";

    /** A process with the title of a backend. */
    private static final String FAKE_ORPHAN_BACKEND = "-a 'postgres: user postgres 127.0.0.1(5000) COMMIT' sleep 100";

    @TempDir
    private Path directory;

    @Test
    void frozenStandbyDoesNotDelayPrimaryStopOrRestart() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withLongStopTimeout(binDir)
                        .with("holdfast.agent.postgres.parameters.wal_sender_timeout", "1h")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            String frozen = freezeReceiver(b);
            a.sql(OVERFLOW_SOCKET_BUFFERS);

            assertThat(stopsCleanly(a, 2)).isTrue();

            AgentUnderTest.signal("CONT", frozen);
            a.execute(2, 3, new CommandAction.Resume());
            b.awaitProbe("/replica", 200);
            // A WAL sender that has not started to stream yet would not hold up the shutdown.
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")
                            .equals("1"));
            String frozenAgain = freezeReceiver(b);
            long stopping = a.postmaster();
            a.signal("INT");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(a.data().resolve("postmaster.pid")).contains("stopping"));

            a.execute(3, 4, new CommandAction.Resume());

            assertThat(a.postmaster()).isNotEqualTo(stopping);
            a.awaitProbe("/primary", 200);
            AgentUnderTest.signal("CONT", frozenAgain);
        }
    }

    @Test
    void slowArchiveDoesNotDelayStopOrLeavePartialFile() throws Exception {
        Path delay = Files.writeString(directory.resolve("pace"), "1");
        Path started = directory.resolve("begun");
        Path ended = directory.resolve("ended");
        try (AgentUnderTest a = withLongStopTimeout(TestPostgresBinaries.binDir())
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "echo %f >> " + started + " && sleep $(cat " + delay + ") && echo %f >> " + ended)
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            for (int table = 1; table <= 3; table++) {
                a.sql("CREATE TABLE t" + table + " (id int)");
                a.sql("SELECT pg_switch_wal()");
            }
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(started));

            assertThat(stopsCleanly(a, 2)).isTrue();
            assertThat(ended).hasSameTextualContentAs(started);

            Files.writeString(delay, "100");
            String before = Files.readString(started);
            a.execute(2, 3, new CommandAction.Resume());
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> !Files.readString(started).equals(before));

            assertThat(stopsCleanly(a, 3)).isTrue();
        }
    }

    /** An archiving server would send the unused rest of its segment after it has stopped accepting writes. */
    @Test
    void switchoverFillsSegmentInAdvanceUnseenByLogicalConsumers() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withLongStopTimeout(binDir)
                        .with("holdfast.agent.postgres.archive-command", "true")
                        .with("holdfast.agent.postgres.parameters.wal_level", "logical")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.sql("SELECT pg_create_logical_replication_slot('cdc', 'test_decoding')");
            Lsn before = Lsn.parse(a.sql("SELECT pg_current_wal_lsn()"));

            assertThat(stopsCleanly(a, 2)).isTrue();
            a.execute(2, 3, new CommandAction.Resume());

            String changes = "FROM pg_logical_slot_peek_changes('cdc', NULL, NULL)";
            Lsn lastCommit = Lsn.parse(a.sql("SELECT max(lsn) " + changes));
            assertThat(lastCommit.bytesAheadOf(before)).isGreaterThan(1 << 20);
            assertThat(a.sql("SELECT count(*) " + changes + " WHERE data !~ '^(BEGIN|COMMIT)'"))
                    .isEqualTo("0");
        }
    }

    @Test
    void reportsFinalPositionOnceStandbyHasItAlthoughPostmasterRemains() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withLongStopTimeout(binDir)
                        .with("holdfast.agent.postgres.archive-command", "true")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            ProcessHandle postmaster = ProcessHandle.of(a.postmaster()).orElseThrow();
            AgentUnderTest.signal("STOP", a.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'archiver'"));

            CompletableFuture<Boolean> stopped = CompletableFuture.supplyAsync(
                    () -> stopsCleanly(a, 2), task -> Thread.ofPlatform().start(task));
            AgentReport fenced =
                    Awaitility.await().atMost(TIMEOUT).until(a::report, now -> now.state() == PostgresState.FENCED);

            assertThat(postmaster.isAlive()).isTrue();
            assertThat(fenced.stoppedCleanly()).isTrue();
            assertThat(b.report().position()).isPresent().isEqualTo(fenced.position());
            assertThat(stopped.get()).isTrue();
            assertThat(a.report().position()).isEqualTo(fenced.position());
        }
    }

    /** With async durability, no other node has the most recent acknowledged commits. */
    @Test
    void leasedPrimaryWaitsForSlowStandbyToReceiveAllWal() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withLongStopTimeout(binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            AgentReport now = a.report();
            a.execute(1, 2, new CommandAction.Lease(now.instance(), now.uptime().plus(Duration.ofMinutes(5))));
            b.execute(1, 1, a.followAction());
            String frozen = freezeReceiver(b);
            CompletableFuture<AgentReport> stopped = CompletableFuture.supplyAsync(
                    () -> a.execute(2, 3, STOP).report().orElseThrow(),
                    task -> Thread.ofPlatform().start(task));
            Path process = a.data().resolve("postmaster.pid");
            Awaitility.await()
                    .atMost(TIMEOUT)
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
    void startsAfterServerWasKilledDuringShutdown() throws Exception {
        try (AgentUnderTest a =
                withLongStopTimeout(TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            Path pidFile = a.data().resolve("postmaster.pid");
            a.signal("KILL");
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.CRASHED);
            Files.writeString(pidFile, Files.readString(pidFile).replace("ready   ", "stopping"));
            assertThat(pidFile).content().contains("stopping");

            a.execute(1, 2, new CommandAction.Resume());

            a.awaitProbe("/primary", 200);
        }
    }

    /** The archiver waits for its command, even after the server has crashed. */
    @Test
    void startsDespiteHangingArchiverOfCrashedServer() throws Exception {
        Path hangs = Files.createFile(directory.resolve("hangs"));
        Path started = directory.resolve("begun");
        try (AgentUnderTest a = withLongStopTimeout(TestPostgresBinaries.binDir())
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "touch " + started + " && while test -e " + hangs + "; do sleep 0.1; done")
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.sql("CREATE TABLE orders (id int)");
            a.sql("SELECT pg_switch_wal()");
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(started));
            a.signal("KILL");
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.CRASHED);

            a.execute(1, 2, new CommandAction.Resume());

            a.awaitProbe("/primary", 200);
            Files.delete(hangs);
        }
    }

    /** With a standby's settings on disk, the next reload would block all commits. */
    @Test
    void resumeRemovesStandbyFilesLeftByCanceledStop() throws Exception {
        try (AgentUnderTest a =
                withLongStopTimeout(TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            Path settings = a.data().resolve("holdfast.conf");
            Path signal = a.data().resolve("standby.signal");
            String primarySettings = Files.readString(settings);
            a.execute(1, 2, STOP);
            String standbySettings = Files.readString(settings);
            a.execute(1, 3, new CommandAction.Resume());
            Files.writeString(settings, standbySettings);
            Files.createFile(signal);

            a.execute(1, 4, new CommandAction.Resume());

            assertThat(settings).hasContent(primarySettings);
            assertThat(signal).doesNotExist();
            assertThat(a.execute(1, 5, new CommandAction.Resume()).detail()).isEqualTo("already satisfied");
        }
    }

    /** A backend that has outlived the postmaster can still acknowledge its commit. */
    @Test
    void reportsFencedOnlyWhenNoProcessRemains() throws Exception {
        try (AgentUnderTest a = withLongStopTimeout(TestPostgresBinaries.binDir())
                .with("holdfast.agent.retry-interval", "10m")
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, STOP);

            Process operatorShell = startInDataDirectory(a, "sleep 100");
            Process ended = startInDataDirectory(a, FAKE_ORPHAN_BACKEND);
            assertThat(ended.onExit()).succeedsWithin(TIMEOUT);

            Process survivor = startInDataDirectory(a, FAKE_ORPHAN_BACKEND); // Survives until the next attempt.
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.STOPPED);
            survivor.destroy();
            Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.FENCED);
            assertThat(operatorShell.isAlive()).isTrue();
            operatorShell.destroy();
        }
    }

    private static Process startInDataDirectory(AgentUnderTest agent, String command) throws IOException {
        return new ProcessBuilder("bash", "-c", "exec " + command)
                .directory(agent.data().toFile())
                .start();
    }

    /** Creates an agent whose stop timeout is so long that a shutdown finishes in time only if it is cut short. */
    private AgentUnderTest withLongStopTimeout(Path binDir) throws IOException {
        return new AgentUnderTest("db-1", directory, binDir).with("holdfast.agent.postgres.stop-timeout", "1h");
    }

    private static boolean stopsCleanly(AgentUnderTest agent, long epoch) {
        AgentReport report = agent.execute(epoch, 2, STOP).report().orElseThrow();
        return report.stoppedCleanly() && report.state() == PostgresState.FENCED;
    }

    private static String freezeReceiver(AgentUnderTest standby) throws Exception {
        String receiver = standby.sql("SELECT pid FROM pg_stat_wal_receiver");
        AgentUnderTest.signal("STOP", receiver);
        return receiver;
    }
}
