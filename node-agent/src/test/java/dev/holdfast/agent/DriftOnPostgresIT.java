package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that operators, tools and applications make to a primary and its synchronous standby. */
@Tag("system")
class DriftOnPostgresIT {

    private static final String QUORUM_NAMES = "ANY 1 (\"db-2\")";

    @TempDir
    private Path tempDirectory;

    private Path binDir;
    private AgentUnderTest primary;
    private AgentUnderTest standby;
    private SyncQuorum quorum;

    @BeforeEach
    void startCluster() throws Exception {
        binDir = TestPostgresBinaries.installedOrSkip();
        primary = new AgentUnderTest("db-1", tempDirectory, binDir)
                .with("holdfast.agent.postgres.stream-timeout", "10s")
                .start();
        standby = new AgentUnderTest("db-2", tempDirectory, binDir)
                .with("holdfast.agent.postgres.parameters.max_standby_streaming_delay", "-1")
                .start();
        quorum = new SyncQuorum(1, Set.of(standby.node));
        primary.execute(1, 1, new CommandAction.Create());
        standby.execute(1, 1, primary.followAction());
        primary.execute(1, 2, new CommandAction.Synchronize(quorum));
        primary.sql("CREATE TABLE orders AS SELECT 0 AS id");
    }

    @AfterEach
    void stopCluster() throws IOException {
        for (AgentUnderTest node : new AgentUnderTest[] {primary, standby}) {
            if (node != null) {
                node.close();
            }
        }
    }

    @Test
    void restoresManagedSettingsAndKeepsUserSettings() throws Exception {
        primary.sql("ALTER SYSTEM SET work_mem = '7MB'");
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = ''");
        primary.sql("SELECT pg_reload_conf()");

        assertThat(awaitDrift(primary, "overrode synchronous_standby_names").weakensDurability())
                .isTrue();
        await().until(() -> primary.sql("SHOW synchronous_standby_names").equals(QUORUM_NAMES));
        assertThat(primary.data().resolve("postgresql.auto.conf"))
                .content()
                .contains("work_mem")
                .doesNotContain("synchronous_standby_names");

        Files.writeString(
                standby.data().resolve("postgresql.auto.conf"),
                "# Caf\u00e9\nPrimary_Conninfo 'host=127.0.0.1 port=1 password=hidden'\n",
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.APPEND);
        standby.execute(2, 3, new CommandAction.Detach());

        Drift drift = awaitDrift(standby, "overrode primary_conninfo");
        assertThat(drift.description()).doesNotContain("hidden");
        assertThat(drift.weakensDurability()).isFalse();
        assertThat(standby.data().resolve("postgresql.auto.conf"))
                .content(StandardCharsets.ISO_8859_1)
                .endsWith("# Caf\u00e9\n");
    }

    @Test
    void reportsSettingsThatItCannotRestore() throws Exception {
        // This hides the server's value from the agent's new sessions.
        primary.sql("ALTER DATABASE postgres SET synchronous_commit = on");
        primary.execute(1, 3, new CommandAction.Restart("new-sessions"));
        primary.sql("CREATE ROLE shop");
        primary.sql("ALTER ROLE shop IN DATABASE postgres SET synchronous_commit = off");
        primary.sql("ALTER SYSTEM SET synchronous_commit = local");
        Files.writeString(
                primary.data().resolve("postgresql.conf"),
                "synchronous_standby_names = ''\n",
                StandardOpenOption.APPEND);
        primary.sql("SELECT pg_reload_conf()");

        assertThat(awaitDrift(primary, "local for the server, off for role shop in database postgres")
                        .weakensDurability())
                .isTrue();
        await().until(() -> primary.report().sender().isEmpty());
        assertThat(send(primary, 1, 4, new CommandAction.Synchronize(quorum)).outcome())
                .isEqualTo(CommandOutcome.FAILED);
        assertThat(awaitDrift(primary, "synchronous_standby_names was changed").weakensDurability())
                .isTrue();
    }

    @Test
    void reportsSessionsThatKeepRemovedDefault() throws Exception {
        primary.sql("ALTER DATABASE postgres SET synchronous_commit = off");
        try (Connection pooled = primary.connect()) {
            awaitDrift(primary, "is off for database postgres");
            primary.sql("ALTER DATABASE postgres RESET ALL");

            assertThat(awaitDrift(primary, "was off for database postgres still use")
                            .weakensDurability())
                    .isTrue();
            assertThat(pooled.isValid(5)).isTrue();
        }
        await().until(() -> primary.report().exposure().drift().stream().noneMatch(Drift::ongoing));
    }

    @Test
    void reportsServerValueThatWasResetWithoutReload() throws Exception {
        primary.sql("ALTER SYSTEM SET synchronous_commit = local");
        primary.sql("SELECT pg_reload_conf()");
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> primary.sql("SHOW synchronous_commit").equals("local"));
        primary.sql("ALTER SYSTEM RESET synchronous_commit");

        awaitDrift(primary, "local for the server");
        await().during(Duration.ofSeconds(12))
                .until(() -> awaitDrift(primary, "local for the server").ongoing());
    }

    @Test
    void reportsFaultsThatOnlyFailoverWouldExpose() throws Exception {
        Path file = standby.data().resolve("postgresql.conf");
        String valid = Files.readString(file);
        Files.writeString(file, valid + "work_mem = 16 MB\n");
        awaitMisconfigured("postgresql.conf:" + (valid.lines().count() + 1) + ": syntax error");
        assertThat(standby.bean(PostgresEngine.class).reload().errors())
                .singleElement()
                .asString()
                .endsWith("syntax error");
        Files.writeString(file, valid);

        standby.sql("""
                SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots;
                SELECT count(pg_create_physical_replication_slot('other_' || number))
                FROM generate_series(1, current_setting('max_replication_slots')::int) AS number""");
        awaitMisconfigured("no free replication slot");
        standby.sql("SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots");
        await().until(() -> standby.report().exposure().conditions().problems().isEmpty());

        primary.sql("ALTER ROLE " + AgentUnderTest.USER + " PASSWORD 'rotated'");
        awaitMisconfigured("password authentication failed");
    }

    @Test
    void reportsAuditThatCannotReadItsEvidence() throws Exception {
        primary.sql("SET allow_system_table_mods = on; ALTER VIEW pg_catalog.pg_file_settings RENAME TO hidden");
        await().untilAsserted(() -> assertThat(
                        primary.report().exposure().conditions().problems())
                .anyMatch(problem -> problem.type() == NodeProblem.Type.AUDIT_FAILED
                        && problem.description().startsWith("cannot check durability")));

        primary.sql("SET allow_system_table_mods = on; ALTER VIEW pg_catalog.hidden RENAME TO pg_file_settings");
        await().until(() -> primary.report().exposure().conditions().problems().isEmpty());
    }

    private void awaitMisconfigured(String text) {
        await().untilAsserted(() -> assertThat(
                        standby.report().exposure().conditions().problems())
                .anyMatch(problem -> problem.type() == NodeProblem.Type.MISCONFIGURED
                        && problem.description().contains(text)));
    }

    @Test
    void remembersWhatDisconnectedStandbyConfirmed() throws Exception {
        WalPosition flushed = standby.report().position().orElseThrow();
        await().until(() -> primary.report()
                .exposure()
                .conditions()
                .confirmed()
                .filter(confirmed -> !confirmed.flushed().isBefore(flushed.flushed()))
                .isPresent());
        standby.execute(2, 3, new CommandAction.Detach());
        crashPrimary();

        assertThat(primary.report()
                        .exposure()
                        .conditions()
                        .confirmed()
                        .orElseThrow()
                        .flushed())
                .isGreaterThanOrEqualTo(flushed.flushed());
    }

    @Test
    void reportsStandbyThatDoesNotFlush() throws Exception {
        standby.sql("ALTER SYSTEM SET fsync = off");
        standby.sql("SELECT pg_reload_conf()");

        assertThat(awaitDrift(standby, "fsync is off").weakensDurability()).isTrue();
    }

    @Test
    void rejoinsFormerPrimaryWithLeftoverRecoveryTarget() throws Exception {
        primary.sql("ALTER SYSTEM SET recovery_target_time = '2020-01-01 00:00:00+00'");
        primary.sql("ALTER SYSTEM SET recovery_target_action = promote");
        primary.execute(2, 3, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        standby.execute(2, 3, new CommandAction.Detach());
        standby.execute(2, 4, new CommandAction.Promote(new SyncQuorum(1, Set.of(primary.node))));

        primary.execute(2, 5, standby.followAction());
        standby.sql("INSERT INTO orders VALUES (7)");

        await().until(() -> primary.sql("SELECT max(id) FROM orders").equals("7"));
        assertThat(primary.sql("SELECT pg_is_in_recovery()")).isEqualTo("t");
        awaitDrift(primary, "overrode recovery_target_time");
    }

    @Test
    void repointsAndPromotesStandbyWhoseReplayIsPaused() throws Exception {
        standby.sql("SELECT pg_wal_replay_pause()");
        primary.sql("INSERT INTO orders VALUES (7)");
        standby.execute(2, 3, new CommandAction.Detach());
        awaitDrift(standby, "WAL replay was paused");

        standby.sql("SELECT pg_wal_replay_pause()");
        standby.execute(2, 4, primary.followAction());

        standby.sql("SELECT pg_wal_replay_pause()");
        primary.sql("INSERT INTO orders VALUES (8)");
        standby.execute(3, 5, new CommandAction.Detach());
        standby.execute(3, 6, new CommandAction.Promote(SyncQuorum.NONE));

        assertThat(standby.sql("SELECT max(id) FROM orders")).isEqualTo("8");
    }

    @Test
    void aBaseBackupOfAStandbyCannotConnectInItsPlace() throws Exception {
        Path copy = tempDirectory.resolve("copy");
        assertThat(run("pg_basebackup", "-D", copy.toString(), "-c", "fast", "-d", connection(standby))
                        .waitFor())
                .isZero();
        standby.execute(2, 3, new CommandAction.Detach());

        Process server = run("postgres", "-D", copy.toString(), "-p", Integer.toString(FreePort.find()));
        try {
            await().until(() ->
                    Files.readString(tempDirectory.resolve("postgres.log")).contains("no password supplied"));
            assertThat(primary.sql("SELECT count(*) FROM pg_stat_replication")).isEqualTo("0");
        } finally {
            AgentUnderTest.signal("QUIT", Long.toString(server.pid()));
            server.waitFor();
        }
    }

    @Test
    void terminatesAnotherReceiverWithAStandbysNameAndLeavesOthersAlone() throws Exception {
        Process archiver = receiveWal("archiver");
        Process impostor = receiveWal("DB-2");
        try {
            assertThat(awaitDrift(primary, "application_name \"DB-2\"").weakensDurability())
                    .isTrue();
            await().until(() -> !impostor.isAlive());
            assertThat(archiver.isAlive()).isTrue();
            assertThat(primary.report().exposure().drift()).hasSize(1);
        } finally {
            archiver.destroyForcibly().waitFor();
            impostor.destroyForcibly().waitFor();
        }
    }

    @Test
    void doesNotStartARolledBackPrimaryOrRewindTheStandbyThatIsAhead() throws Exception {
        Path snapshot = tempDirectory.resolve("snapshot");
        crashPrimary();
        assertThat(new ProcessBuilder("cp", "-a", primary.data().toString(), snapshot.toString())
                        .start()
                        .waitFor())
                .isZero();
        primary.execute(1, 3, resumeAtStandbysPosition());
        primary.sql("INSERT INTO orders SELECT generate_series(1, 100)");
        // After a segment switch the standby's position lies behind blank pages, which is no sign of a rollback.
        primary.sql("SELECT pg_switch_wal()");
        await().until(() -> standby.report().position().equals(primary.report().position()));
        crashPrimary();
        primary.execute(1, 4, resumeAtStandbysPosition());

        crashPrimary();
        // One rename, because the agent recreates standby.signal in a directory that is deleted file by file.
        Files.move(primary.data(), tempDirectory.resolve("replaced"));
        Files.move(snapshot, primary.data());
        CommandResponse resumed = send(primary, 1, 5, resumeAtStandbysPosition());

        assertThat(resumed.outcome()).isEqualTo(CommandOutcome.FAILED);
        awaitDrift(primary, "was rolled back");
        assertThat(primary.report().state()).isEqualTo(PostgresState.CRASHED);

        // Without a position the server starts, as it does when an operator starts it.
        send(primary, 1, 6, new CommandAction.Resume());
        CommandResponse followed = send(standby, 1, 7, primary.followAction());

        assertThat(followed.detail()).contains("ahead of the primary");
        assertThat(standby.sql("SELECT count(*) FROM orders")).isEqualTo("101");
    }

    @Test
    void restartedStandbyKeepsItsWalFromARolledBackPrimaryThatHasOvertakenIt() throws Exception {
        rollBackPrimaryWhileStandbyIsDown();

        standby.start();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> standby.report().exposure().conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY)
                        && standby.report().position().isPresent());
        assertThat(send(standby, 1, 7, primary.followAction()).detail()).contains("ahead of the primary");
        assertThat(standby.sql("SHOW primary_conninfo")).isEmpty();

        // The former primary has WAL before the fork that the new one lacks, which pg_rewind would not undo.
        primary.execute(2, 8, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        standby.execute(2, 8, new CommandAction.Detach());
        standby.execute(2, 9, new CommandAction.Promote(SyncQuorum.NONE));
        assertThat(primary.execute(2, 10, standby.followAction()).detail()).startsWith("cloned");
        for (AgentUnderTest node : List.of(primary, standby)) {
            assertThat(node.sql("SELECT count(*) FROM orders")).isEqualTo("101");
            assertThat(node.report().exposure().conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY))
                    .isFalse();
        }
    }

    @Test
    void damagedWalOnAStandbyIsNoEvidenceAgainstThePrimary() throws Exception {
        primary.sql("SELECT pg_switch_wal()");
        primary.sql("INSERT INTO orders SELECT generate_series(1, 100)");
        String segment = primary.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
        standby.execute(2, 3, new CommandAction.Detach());
        Path file = standby.data().resolve("pg_wal").resolve(segment);
        long end = standby.report().position().orElseThrow().flushed().value() % Files.size(file);

        // Without one intact record, nothing can be compared.
        byte[] original = Files.readAllBytes(file);
        overwrite(file, 40, new byte[Math.toIntExact(end - 40)]);
        assertThat(send(standby, 2, 4, primary.followAction()).detail()).contains("no intact record");
        assertThat(standby.report().exposure().conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY))
                .isFalse();

        // Otherwise the agent retries the comparison while the file is being rewritten.
        standby.execute(2, 5, new CommandAction.Detach());

        // The last 200 bytes were not written.
        overwrite(file, 0, original);
        overwrite(file, end - 200, new byte[200]);
        standby.execute(2, 6, primary.followAction());
        primary.sql("SET synchronous_commit = remote_apply; INSERT INTO orders VALUES (1)");
        assertThat(standby.sql("SELECT count(*) FROM orders")).isEqualTo("102");
        assertThat(standby.report().exposure().drift()).isEmpty();
    }

    private static void overwrite(Path file, long offset, byte[] content) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            open.write(content);
        }
    }

    @Test
    void standbyThatIsAheadKeepsItsDataUntilItIsReinitialized() throws Exception {
        rollBackPrimaryWhileStandbyIsDown();
        standby.start();
        assertThat(send(standby, 1, 5, primary.followAction()).detail()).contains("ahead of the primary");

        // A clone is promoted, which lacks the segment to compare, and the standby's agent is restarted.
        try (AgentUnderTest third = new AgentUnderTest("db-3", tempDirectory, binDir).start()) {
            third.execute(1, 5, primary.followAction());
            third.execute(2, 6, new CommandAction.Detach());
            third.execute(2, 7, new CommandAction.Promote(SyncQuorum.NONE));
            standby.stopAgent();
            standby.start();
            assertThat(send(standby, 2, 7, third.followAction()).detail()).contains("ahead of the primary");
            assertThat(standby.sql("SHOW primary_conninfo")).isEmpty();
            assertThat(standby.sql("SELECT count(*) FROM orders")).isEqualTo("101");

            standby.execute(2, 9, new CommandAction.Reinitialize(third.node, third.address(), Optional.empty()));
            assertThat(standby.sql("SELECT count(*) FROM orders")).isEqualTo("5001");
            assertThat(standby.report().exposure().conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY))
                    .isFalse();
        }
    }

    private void rollBackPrimaryWhileStandbyIsDown() throws Exception {
        Path snapshot = tempDirectory.resolve("snapshot");
        crashPrimary();
        assertThat(new ProcessBuilder("cp", "-a", primary.data().toString(), snapshot.toString())
                        .start()
                        .waitFor())
                .isZero();
        primary.execute(1, 3, resumeAtStandbysPosition());
        primary.sql("INSERT INTO orders SELECT generate_series(1, 100)");
        crashStandbyWithItsAgent();
        crashPrimary();
        Files.move(primary.data(), tempDirectory.resolve("replaced"));
        Files.move(snapshot, primary.data());
        send(primary, 1, 4, new CommandAction.Resume());
        primary.sql("SET synchronous_commit = local; INSERT INTO orders SELECT generate_series(1, 5000)");
    }

    private void crashStandbyWithItsAgent() throws Exception {
        standby.stopAgent();
        ProcessHandle postmaster = ProcessHandle.of(standby.postmaster()).orElseThrow();
        standby.signal("QUIT");
        await().until(() -> !postmaster.isAlive());
    }

    @Test
    void standbyThatStartedWithoutItsPrimaryConnectsWithoutACommand() throws Exception {
        crashStandbyWithItsAgent();
        crashPrimary();
        standby.start();
        await().until(() -> standby.report().position().isPresent());
        assertThat(standby.sql("SHOW primary_conninfo")).isEmpty();

        send(primary, 1, 3, resumeAtStandbysPosition());

        await().until(() -> standby.report().upstream().isPresent());
    }

    @Test
    void standbyThatRanAsAPrimaryIsNoEvidenceAgainstThePrimary() throws Exception {
        PostgresEngine engine = standby.bean(PostgresEngine.class);
        crashStandbyWithItsAgent();
        Files.delete(standby.data().resolve("standby.signal"));
        engine.localServer().start();
        standby.sql("SET synchronous_commit = local; INSERT INTO orders VALUES (1)");
        primary.sql("SET synchronous_commit = local; INSERT INTO orders SELECT generate_series(1, 5000)");
        standby.start();

        assertThat(send(standby, 1, 3, primary.followAction()).detail()).contains("last ran as a primary");
        assertThat(standby.report().exposure().conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY))
                .isFalse();
    }

    @Test
    void doesNotReportItsOwnIntermediateQuorumAsDrift() throws Exception {
        // Pinning the intermediate value makes only the last step of the change fail, as a timeout would.
        Path file = primary.data().resolve("postgresql.conf");
        String original = Files.readString(file);
        Files.writeString(
                file, original + "synchronous_standby_names = 'FIRST 1 (\"holdfast nobody\", \"db-2\", \"db-3\")'\n");
        CommandAction change =
                new CommandAction.Synchronize(new SyncQuorum(1, Set.of(standby.node, new NodeId("db-3"))));
        assertThat(send(primary, 1, 3, change).outcome()).isEqualTo(CommandOutcome.FAILED);
        Files.writeString(file, original);

        primary.execute(1, 4, change);

        assertThat(primary.report().exposure().drift()).isEmpty();
    }

    @Test
    void reportsNoneOfItsOwnChangesAsDrift() throws Exception {
        // A clone streams WAL through the standby's slot under another name.
        standby.execute(
                1,
                3,
                new CommandAction.Reinitialize(primary.node, primary.address(), Optional.of(new FencingToken(1, 3))));
        // The change from async durability goes through a quorum that no standby satisfies.
        primary.execute(1, 4, new CommandAction.Synchronize(SyncQuorum.NONE));
        primary.execute(1, 5, new CommandAction.Synchronize(quorum));
        // The agent has defaults for the first parameter, and a value for its own sessions for the second.
        for (AgentUnderTest node : List.of(standby, primary)) {
            node.execute(
                    1, 6, new CommandAction.Configure(Map.of("wal_keep_size", "2GB", "statement_timeout", "1min")));
        }
        // A canceled switchover leaves a primary's settings on the standby, and a standby's on the primary.
        SyncQuorum reversed = new SyncQuorum(1, Set.of(primary.node));
        standby.execute(2, 7, new CommandAction.Prepare(reversed));
        primary.execute(2, 7, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        primary.execute(3, 8, new CommandAction.Resume());
        standby.execute(3, 8, primary.followAction());
        primary.execute(3, 9, new CommandAction.Synchronize(quorum));
        // pg_rewind copies the new primary's files, including its settings.
        standby.execute(4, 10, new CommandAction.Detach(reversed));
        primary.sql("SET synchronous_commit = local; INSERT INTO orders VALUES (1)");
        primary.execute(4, 10, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        standby.execute(4, 11, new CommandAction.Promote(reversed));
        assertThat(primary.execute(4, 11, standby.followAction()).detail()).startsWith("rewound");
        standby.execute(4, 12, new CommandAction.Synchronize(reversed));

        await().during(Duration.ofSeconds(4))
                .untilAsserted(() -> assertThat(List.of(primary, standby)).allSatisfy(node -> {
                    assertThat(node.report().exposure().drift()).isEmpty();
                    assertThat(node.report().exposure().conditions().problems()).isEmpty();
                }));
    }

    @Test
    void reportsSubscriptionsAndTheirCommitSetting() throws Exception {
        primary.sql(
                "CREATE SUBSCRIPTION feed CONNECTION 'host=127.0.0.1 port=1' PUBLICATION news WITH (connect = false)");
        primary.sql("ALTER SUBSCRIPTION feed ENABLE");
        assertThat(awaitDrift(primary, "off for subscription feed").weakensDurability())
                .isTrue();

        primary.sql("ALTER SUBSCRIPTION feed SET (synchronous_commit = on)");
        await().until(() -> !awaitDrift(primary, "off for subscription feed").ongoing());
        for (AgentUnderTest node : List.of(primary, standby)) {
            assertThat(node.report().exposure().conditions().subscriptions()).containsExactly("feed");
        }
    }

    @Test
    void promotesAStandbyWhoseReplayWaitsForALock() throws Exception {
        promoteDuringConflict("ALTER TABLE orders ADD note text");
    }

    @Test
    void promotesAStandbyWhoseReplayWaitsForASnapshot() throws Exception {
        promoteDuringConflict("DELETE FROM orders", "VACUUM (TRUNCATE off) orders");
    }

    @Test
    void worksUnderRestrictiveSessionDefaults() throws Exception {
        primary.sql("""
                ALTER DATABASE postgres SET default_transaction_read_only = on;
                ALTER DATABASE postgres SET default_transaction_isolation = serializable;
                ALTER DATABASE postgres SET idle_session_timeout = '500ms'""");
        primary.execute(1, 3, new CommandAction.Verify());

        standby.execute(1, 4, new CommandAction.Restart("new-sessions"));
        standby.execute(2, 5, new CommandAction.Detach());
        standby.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
        standby.execute(2, 7, new CommandAction.Verify());
    }

    private void promoteDuringConflict(String... conflicting) throws Exception {
        await().ignoreExceptions().until(() -> standby.sql("TABLE orders").equals("0"));
        try (Connection reader = standby.connect();
                Statement query = reader.createStatement();
                Connection idle = standby.connect()) {
            query.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE orders");
            for (String sql : conflicting) {
                primary.sql(sql);
            }
            primary.sql("INSERT INTO orders VALUES (7)");

            standby.execute(2, 3, new CommandAction.Detach());
            standby.execute(2, 4, new CommandAction.Promote(SyncQuorum.NONE));

            assertThat(standby.sql("SELECT max(id) FROM orders")).isEqualTo("7");
            assertThat(reader.isValid(5)).isFalse();
            assertThat(idle.isValid(5)).isTrue();
        }
    }

    private void crashPrimary() throws IOException {
        primary.signal("QUIT");
        await().until(() -> primary.report().state() == PostgresState.CRASHED
                && Files.exists(primary.data().resolve("standby.signal")));
    }

    private CommandAction resumeAtStandbysPosition() {
        Optional<WalPosition> position = standby.report().position();
        assertThat(position).isPresent();
        return new CommandAction.Resume(position);
    }

    private static CommandResponse send(AgentUnderTest node, long epoch, long step, CommandAction action) {
        return node.api().execute(node.command(epoch, step, action));
    }

    private static Drift awaitDrift(AgentUnderTest node, String text) {
        return await().until(
                        () -> node.report().exposure().drift().stream()
                                .filter(drift -> drift.description().contains(text))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    private Process receiveWal(String name) throws IOException {
        Path directory = Files.createDirectory(tempDirectory.resolve(name + "-wal"));
        return run(
                "pg_receivewal",
                "--synchronous",
                "--no-loop",
                "-D",
                directory.toString(),
                "-d",
                connection(primary) + " application_name=" + name);
    }

    private static String connection(AgentUnderTest node) {
        return "host=127.0.0.1 port=" + node.port + " user=" + AgentUnderTest.USER;
    }

    /** Starts a PostgreSQL program that logs to PROGRAM.log. Only client programs get the password. */
    private Process run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(TestPostgresBinaries.unprivilegedPrefix());
        command.add(binDir.resolve(program).toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        tempDirectory.resolve(program + ".log").toFile()));
        if (!program.equals("postgres")) {
            builder.environment().put("PGPASSWORD", AgentUnderTest.PASSWORD);
        }
        return builder.start();
    }
}
