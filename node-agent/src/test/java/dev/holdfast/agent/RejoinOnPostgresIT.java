package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what former primaries and absent standbys keep, and how they catch up, after a change of primary. */
@Tag("system")
class RejoinOnPostgresIT extends RejoinTestBase {

    private static final String PREPARED =
            "SELECT coalesce(string_agg(gid, ' ' ORDER BY gid), '') FROM pg_prepared_xacts";

    private static final CommandAction CRASH = new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE);

    /** PostgreSQL 17.10 and 18.6 keep the state file that pg_rewind has copied, and then skip the transaction's WAL. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rewoundNodeKeepsPreparedTransactions(boolean inPlace) throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        Optional<AgentUnderTest> c = inPlace ? Optional.of(join(agent("db-3"), a)) : Optional.empty();
        prepare(a, "before-checkpoint");
        a.sql("CHECKPOINT");
        prepare(a, "after-checkpoint");
        prepare(a, "committed-only-here");
        awaitReplay(b, a);
        epoch++;
        c.ifPresent(standby -> run(standby, new CommandAction.Detach()));
        run(b, new CommandAction.Detach());
        a.sql("COMMIT PREPARED 'committed-only-here'");
        prepare(a, "diverged");
        run(a, CRASH);
        run(b, new CommandAction.Promote(SyncQuorum.NONE));
        c.ifPresent(standby -> run(standby, b.followAction()));
        prepare(b, "on-new-primary");

        assertThat(run(a, b.followAction()).detail()).startsWith(inPlace ? "rewound in place" : "rewound to");
        assertThat(a.report()
                        .exposure()
                        .divergedWal()
                        .getLast()
                        .extent()
                        .orElseThrow()
                        .transactions())
                .as("one commit of a prepared transaction, one ordinary commit and one prepare")
                .isEqualTo(3);
        switchOver(b, a);

        assertThat(a.sql(PREPARED)).isEqualTo("after-checkpoint before-checkpoint committed-only-here on-new-primary");
        a.sql("COMMIT PREPARED 'after-checkpoint'");
        assertThat(a.sql(ROWS + " WHERE name = 'after-checkpoint'")).isEqualTo("1");
    }

    /** {@code pg_rewind} takes the first recorded switch point as the fork, and then reports that it has nothing to do. */
    @Test
    void clonesFormerPrimaryIfRecoveryStoppedBeforeItsTargetTimelineBegan() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        awaitReplay(b, a);
        epoch++;
        run(b, new CommandAction.Detach());
        prepare(a, "abandoned");
        a.sql("COMMIT PREPARED 'abandoned'");
        run(a, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        Files.writeString(b.data().resolve("pg_wal/00000002.history"), "1\t1/0\tno recovery target specified\n");
        run(b, new CommandAction.Restart("target"));
        run(b, new CommandAction.Promote(SyncQuorum.NONE));
        assertThat(b.data().resolve("pg_wal/00000003.history")).content().contains("1\t1/0", "2\t0/");

        assertThat(run(a, b.followAction()).detail()).startsWith("cloned");

        assertThat(a.sql(ROWS + " WHERE name = 'abandoned'")).isEqualTo("0");
    }

    /** A WAL sender serves an ancestor timeline up to the recorded switch point, although it lacks that WAL. */
    @ParameterizedTest
    @ValueSource(ints = {0x1000, 0x4000000})
    void laggingStandbyRejoinsIfRecoveryStoppedBeforeItsTargetTimelineBegan(int missingBytes) throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        AgentUnderTest c = join(agent("db-3"), a);
        awaitReplay(c, a);
        epoch++;
        run(c, new CommandAction.Detach());
        commitAndReplay("missed", a, b);
        run(b, new CommandAction.Detach());
        String switchPoint = a.sql("SELECT pg_current_wal_lsn() + " + missingBytes);
        run(a, CRASH);
        Files.writeString(b.data().resolve("pg_wal/00000002.history"), "1\t" + switchPoint + "\tno reason\n");
        run(b, new CommandAction.Restart("target"));
        run(b, new CommandAction.Promote(SyncQuorum.NONE));
        assertThat(b.data().resolve("pg_wal/00000003.history")).content().contains("1\t" + switchPoint);

        assertThat(run(c, b.followAction()).detail()).startsWith("cloned");

        commitAndReplay("later", b, c);
        assertThat(c.sql(ROWS + " WHERE name IN ('missed', 'later')")).isEqualTo("2");
    }

    /** The standby has the history file of a candidate that failed, and never replaces it with the primary's. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void standbyRejoinsWithHistoryFileOfAbandonedTimeline(int newest) throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        AgentUnderTest c = join(agent("db-3"), a);
        awaitReplay(c, a);
        epoch++;
        run(c, new CommandAction.Detach());
        awaitReplay(b, a);
        run(b, new CommandAction.Detach());
        run(a, CRASH);
        for (int timeline = 2; timeline <= newest; timeline++) {
            Files.writeString(c.data().resolve("pg_wal/0000000" + timeline + ".history"), "1\t1/0\tno reason\n");
        }
        run(c, new CommandAction.Restart("target"));
        run(b, new CommandAction.Promote(SyncQuorum.NONE));

        assertThat(run(c, b.followAction()).detail()).startsWith("streaming");

        commitAndReplay("later", b, c);
        assertThat(c.sql(ROWS + " WHERE name = 'later'")).isEqualTo("1");
    }

    /** A checkpoint writes the state files before it updates pg_control. */
    @Test
    void primaryKeepsPreparedTransactionAfterCrashDuringCheckpoint() throws Throwable {
        AgentUnderTest a = create(agent("db-1"));
        crashDuringCheckpoint(a, "acknowledged", () -> run(a, CRASH));

        run(a, new CommandAction.Resume());

        assertThat(a.sql(PREPARED)).isEqualTo("acknowledged");
    }

    @Test
    void reportsPreparedTransactionThatPrimaryHasNotLoaded() throws Throwable {
        AgentUnderTest a = create(agent("db-1"));
        prepare(a, "acknowledged");
        a.stopAgent();
        crashDuringCheckpoint(a, "skipped", () -> pgCtl(a, "stop -m immediate"));
        startWithoutAgent(a);
        assertThat(a.sql(PREPARED)).isEqualTo("acknowledged");

        a.start();

        await().untilAsserted(() -> assertThat(problems(a)).contains("has not loaded prepared transaction"));
        run(a, new CommandAction.Restart("load"));
        assertThat(a.sql(PREPARED)).isEqualTo("acknowledged skipped");
        await().untilAsserted(() -> assertThat(problems(a)).isEmpty());
    }

    /** Version 0.1.0 started rewound nodes in this state, and their servers keep running when the agent is upgraded. */
    @Test
    void restartsStandbyThatMayHaveSkippedPreparedTransaction() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        a.sql("CHECKPOINT");
        b.stopAgent();
        pgCtl(b, "stop");
        Path label = directory.resolve("backup_label");
        try (var connection = a.connect();
                var statement = connection.createStatement()) {
            statement.execute("SELECT pg_backup_start('test', true)");
            prepare(a, "during-backup");
            a.sql("CHECKPOINT");
            shell("mkdir saved; cp -a %1$s/*.conf %1$s/standby.signal %1$s/*.pgpass saved; rm -r %1$s;"
                            .formatted(b.data())
                    + " cp -a %2$s %1$s; rm -r %1$s/postmaster.pid %1$s/pg_replslot/*; cp -a saved/* %1$s"
                            .formatted(b.data(), a.data()));
            var result = statement.executeQuery("SELECT labelfile FROM pg_backup_stop(false)");
            result.next();
            Files.writeString(label, result.getString(1));
        }
        Files.move(label, b.data().resolve("backup_label"));
        startWithoutAgent(b);
        long first = b.postmaster();

        b.start();

        await().ignoreExceptions().until(() -> b.postmaster() != first && b.probe("/replica") == 200);
        switchOver(a, b);
        assertThat(b.sql(PREPARED)).isEqualTo("during-backup");
    }

    /** The standby cannot create a segment of the new timeline, and removes the old ones as soon as it can. */
    @Test
    void formerPrimaryWithFullWalVolumeKeepsUnarchivedWal() throws Exception {
        TestPostgresBinaries.requireRoot();
        AgentUnderTest a = create(archiving(agent("db-1")));
        AgentUnderTest b = join(agent("db-2"), a);
        run(a, STOP);
        Path volume = mount("wal", "200m");
        shell("cp -a %1$s/pg_wal/. wal; rm -r %1$s/pg_wal; ln -s %2$s %1$s/pg_wal".formatted(a.data(), volume));
        run(a, new CommandAction.Resume());
        Path closed = Files.createFile(archive.resolve("closed"));
        List<String> waiting = writeSegments(a, 3);
        awaitReplay(b, a);
        switchOver(a, b);
        shell("cat /dev/zero >wal/filler || true");

        CommandResponse response = attempt(a, b.followAction());

        assertThat(response.outcome()).as(response.detail()).isEqualTo(CommandOutcome.FAILED);
        assertThat(response.detail()).contains("pg_wal is full");
        assertThat(a.report().upstream()).isEmpty();
        assertThat(problems(a)).contains("pg_wal is full");
        Files.delete(closed);
        awaitArchived(waiting);
        Files.delete(volume.resolve("filler"));
        run(a, b.followAction());
        await().until(() -> a.report().retainedDirectories().isEmpty());
    }

    @Test
    void savesUnarchivedWalBeforeStartEvenIfAgentThenStops() throws Exception {
        AgentUnderTest a = create(archiving(agent("db-1")).with("holdfast.agent.retry-interval", "10m"));
        AgentUnderTest b = join(agent("db-2"), a);
        Path closed = Files.createFile(archive.resolve("closed"));
        List<String> waiting = writeSegments(a, 2);
        switchOver(a, b);

        run(a, b.followAction());
        a.stopAgent();
        writeSegments(b, 1);
        await().until(() -> {
            b.sql("CHECKPOINT");
            awaitReplay(a, b);
            a.sql("SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots");
            a.sql("CHECKPOINT");
            return !hasSegment(a, waiting.getFirst());
        });
        Files.delete(closed);
        a.with("holdfast.agent.retry-interval", "200ms").start();

        awaitArchived(waiting);
    }

    @Test
    void movesArchiveBacklogAndCopiesOnlyRecentWal() throws Exception {
        AgentUnderTest a = create(archiving(agent("db-1")));
        AgentUnderTest b = join(agent("db-2"), a);
        Path closed = Files.createFile(archive.resolve("closed"));
        List<String> waiting = writeSegments(a, 6);
        switchOver(a, b);

        run(a, b.followAction());

        assertThat(hasSegment(a, waiting.getFirst())).isFalse();
        assertThat(hasSegment(a, waiting.getLast())).isTrue();
        Files.delete(closed);
        awaitArchived(waiting);
    }

    @Test
    void movesUnarchivedWalIfCopyDoesNotFit() throws Exception {
        TestPostgresBinaries.requireRoot();
        Path volume = mount("db-1", "400m");
        AgentUnderTest a = create(archiving(agent("db-1")));
        AgentUnderTest b = join(agent("db-2"), a);
        Path closed = Files.createFile(archive.resolve("closed"));
        List<String> waiting = writeSegments(a, 5);
        switchOver(a, b);
        shell("fallocate -l %d db-1/filler".formatted(volume.toFile().getUsableSpace() - (60 << 20)));

        run(a, b.followAction());

        assertThat(hasSegment(a, waiting.getFirst())).isFalse();
        Files.delete(closed);
        awaitArchived(waiting);
    }

    @Test
    void formerPrimaryStaysStoppedUntilItsWalIsSavedOrArchived() throws Exception {
        AgentUnderTest a = create(archiving(agent("db-1")));
        AgentUnderTest b = join(agent("db-2"), a);
        Path closed = Files.createFile(archive.resolve("closed"));
        List<String> waiting = writeSegments(a, 2);
        switchOver(a, b);
        TestPostgresBinaries.requireRoot();
        mount("db-1/pgdata.wal", "1m"); // The staging directory cannot be replaced.

        CommandResponse response = attempt(a, b.followAction());

        assertThat(response.outcome()).isEqualTo(CommandOutcome.FAILED);
        assertThat(response.detail()).contains("neither be saved nor archived");
        assertThat(a.data().resolve("postmaster.pid")).doesNotExist();
        Files.delete(closed);
        run(a, b.followAction());
        assertThat(waiting).allSatisfy(file -> assertThat(archive.resolve(file)).exists());
    }

    @Test
    void absentStandbyStreamsWalFromBeforeAndAfterPromotions() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        AgentUnderTest c = join(agent("db-3"), a);
        await().untilAsserted(() -> assertThat(b.report().slots()).contains(SlotName.of(a.node), SlotName.of(c.node)));
        run(c, STOP);
        writeSegments(a, 2);
        a.sql("CHECKPOINT");
        awaitReplay(b, a);
        b.sql("CHECKPOINT");
        switchOver(a, b);
        run(a, b.followAction());
        writeSegments(b, 2);
        b.sql("CHECKPOINT");
        switchOver(b, a);
        writeSegments(a, 1);
        a.sql("CHECKPOINT");

        assertThat(run(c, a.followAction()).detail()).isEqualTo("streaming from " + a.address());

        awaitReplay(c, a);
        assertThat(c.sql(ROWS)).isEqualTo("5");
    }

    @Test
    void standbyRetainsNoWalForNodesThatHaveCaughtUpOrLeft() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        a.sql("SELECT pg_create_physical_replication_slot('holdfast_db_9', true)");
        String first = writeSegments(a, 2).getFirst();
        await().until(() -> b.report().slots().contains("holdfast_db_9"));

        run(a, new CommandAction.DropSlots(Set.of("holdfast_db_9")));

        await().until(() -> {
            a.sql("CHECKPOINT");
            awaitReplay(b, a);
            b.sql("CHECKPOINT");
            return !hasSegment(b, first);
        });
        assertThat(b.report().slots()).containsExactly(SlotName.of(a.node));
    }

    @Test
    void standbyRetainsWalForPrimaryOnlyFromLastCommonCheckpoint() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        String redo = "SELECT redo_lsn FROM pg_control_checkpoint()";
        String slot = "SELECT max(restart_lsn) FROM pg_replication_slots";
        String first = writeSegments(a, 2).getFirst();
        a.sql("CHECKPOINT");
        String common = a.sql(redo);

        await().untilAsserted(() -> assertThat(b.sql(slot)).isEqualTo(common));
        b.sql("CHECKPOINT");
        assertThat(hasSegment(b, first)).isFalse();

        writeSegments(a, 1);
        awaitReplay(b, a);
        b.sql("SELECT pg_wal_replay_pause()");
        await().until(() -> b.sql("SELECT pg_get_wal_replay_pause_state()").equals("paused"));
        a.sql("CHECKPOINT");
        // Each pass of the agent drops stray slots, so the second drop shows that a whole pass has run.
        for (int pass = 0; pass < 2; pass++) {
            String stray = "holdfast_stray_" + pass;
            b.sql("SELECT pg_create_physical_replication_slot('" + stray + "')");
            await().until(() ->
                    b.sql("SELECT count(*) FROM pg_replication_slots").equals("1"));
        }
        assertThat(b.sql(slot)).isEqualTo(common);
    }

    /** The archive also has WAL that the first primary wrote after the fork, and a timeline that was abandoned. */
    @Test
    void standbyCatchesUpFromArchiveAcrossTimelines() throws Exception {
        AgentUnderTest a = create(archiving(agent("db-1")));
        AgentUnderTest b = join(archiving(agent("db-2")), a);
        AgentUnderTest c = join(archiving(agent("db-3")), a);
        run(c, STOP);
        writeSegments(a, 2);
        a.sql("INSERT INTO orders VALUES ('last before the fork')");
        awaitReplay(b, a);
        epoch++;
        run(b, new CommandAction.Detach());
        awaitArchived(writeSegments(a, 2));
        run(a, CRASH);
        run(b, new CommandAction.Promote(SyncQuorum.NONE));
        String fork = writeSegments(b, 2).getFirst();
        removeWal(b, fork);
        Files.writeString(archive.resolve("00000003.history"), "1\t0/FF000000\tabandoned\n");
        Path hidden = Files.move(archive.resolve(fork), directory.resolve(fork));

        CommandResponse response = attempt(c, b.followAction());

        assertThat(response.outcome()).as(response.detail()).isEqualTo(CommandOutcome.FAILED);
        assertThat(response.detail()).contains(fork, "archive");
        Files.move(hidden, archive.resolve(fork));
        assertThat(run(c, b.followAction()).detail()).endsWith("after restoring WAL from the archive");
        awaitReplay(c, b);
        assertThat(c.sql(ROWS)).isEqualTo("5");
        assertThat(c.sql("SHOW restore_command")).isEmpty();
        assertThat(problems(c)).isEmpty();
    }

    @Test
    void followFailsAndNamesSegmentThatNoArchiveHas() throws Exception {
        AgentUnderTest a = create(agent("db-1"));
        AgentUnderTest b = join(agent("db-2"), a);
        AgentUnderTest c = join(agent("db-3"), a);
        run(c, STOP);
        switchOver(a, b);
        removeWal(b, writeSegments(b, 2).getFirst());

        for (int attempt = 0; attempt < 3; attempt++) {
            CommandResponse response = attempt(c, b.followAction());
            assertThat(response.outcome()).as(response.detail()).isEqualTo(CommandOutcome.FAILED);
            assertThat(response.detail()).contains("has removed WAL segment", "no archive", "Reinitialize");
        }

        assertThat(problems(c)).contains("has removed WAL segment");
        assertThat(c.probe("/replica")).isEqualTo(503);
        run(c, new CommandAction.Reinitialize(b.node, b.address(), Optional.empty()));
        assertThat(problems(c)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void formerPrimaryRejoinsAfterUpstreamHasRemovedWalSinceFork(boolean archived) throws Exception {
        AgentUnderTest a = create(archived ? archiving(agent("db-1")) : agent("db-1"));
        AgentUnderTest b = join(archived ? archiving(agent("db-2")) : agent("db-2"), a);
        a.sql("ALTER SYSTEM SET wal_keep_size = '1GB'");
        epoch++;
        run(b, new CommandAction.Detach());
        a.sql("INSERT INTO orders VALUES ('diverged')");
        run(a, CRASH);
        run(b, new CommandAction.Promote(SyncQuorum.NONE));
        removeWal(b, writeSegments(b, 3).get(1));

        assertThat(run(a, b.followAction()).detail()).startsWith(archived ? "rewound" : "cloned");

        awaitReplay(a, b);
        assertThat(a.sql(ROWS)).isEqualTo("3");
    }

    @Test
    void vacuumRemovesRowsWhileStandbyStaysAway() throws Exception {
        AgentUnderTest a = create(synchronizingSlots(agent("db-1")));
        AgentUnderTest b = join(synchronizingSlots(agent("db-2")), a);
        a.sql("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput', false, false, true)");
        String standbySlot = " FROM pg_replication_slots WHERE slot_type = 'physical'";
        await().until(() ->
                a.sql("SELECT count(xmin) + count(catalog_xmin)" + standbySlot).equals("2"));
        run(b, CRASH);
        String kept = a.sql("SELECT (catalog_xmin, restart_lsn)" + standbySlot);
        a.sql("INSERT INTO orders SELECT generate_series(1, 5000)");
        a.sql("DELETE FROM orders");
        writeSegments(a, 1);
        a.sql("DELETE FROM orders");

        await().pollInterval(Duration.ofSeconds(2)).until(() -> {
            a.sql("VACUUM orders");
            return a.sql("SELECT pg_relation_size('orders')").equals("0");
        });

        assertThat(a.sql("SELECT (catalog_xmin, restart_lsn)" + standbySlot)).isEqualTo(kept);
        assertThat(run(b, a.followAction()).detail()).isEqualTo("streaming from " + a.address());
        assertThat(a.report().exposure().drift()).isEmpty();
    }

    /** This turns on {@code hot_standby_feedback}. */
    private static AgentUnderTest synchronizingSlots(AgentUnderTest agent) {
        return agent.with("holdfast.agent.postgres.parameters.wal_level", "logical")
                .with("holdfast.agent.postgres.parameters.sync_replication_slots", "on");
    }

    /** The archive rejects files while the file {@code closed} exists. */
    private AgentUnderTest archiving(AgentUnderTest agent) {
        return agent.with(
                        "holdfast.agent.postgres.archive-command",
                        "test ! -e @/closed && cp %p @/%f.$$ && mv @/%f.$$ @/%f".replace("@", archive.toString()))
                .with("holdfast.agent.postgres.restore-command", "cp " + archive + "/%f %p");
    }

    private AgentUnderTest join(AgentUnderTest agent, AgentUnderTest primary) {
        resources.add(agent);
        run(agent.start(), primary.followAction());
        return agent;
    }

    /** Commits another transaction first, because the fault spares the first transaction after a checkpoint. */
    private static void prepare(AgentUnderTest primary, String name) throws SQLException {
        primary.sql("SELECT pg_current_xact_id()");
        primary.sql("BEGIN; INSERT INTO orders VALUES ('%1$s'); PREPARE TRANSACTION '%1$s'".formatted(name));
    }

    private static void crashDuringCheckpoint(AgentUnderTest primary, String prepared, ThrowingRunnable crash)
            throws Throwable {
        primary.sql("CHECKPOINT");
        Path control = primary.data().resolve("global/pg_control");
        byte[] before = Files.readAllBytes(control);
        prepare(primary, prepared);
        primary.sql("CHECKPOINT");
        crash.run();
        Files.write(control, before);
    }

    /** Starts the server as an earlier version of the agent did, which left no record of a check. */
    private void startWithoutAgent(AgentUnderTest node) throws Exception {
        Files.deleteIfExists(node.data().resolve("pgsql_tmp.holdfast.twophase"));
        pgCtl(node, "start -l " + node.directory.resolve("manual.log") + " -o '-p " + node.port + "'");
    }

    private void pgCtl(AgentUnderTest node, String arguments) throws Exception {
        shell(String.join(" ", TestPostgresBinaries.unprivilegedPrefix()) + " " + binDir.resolve("pg_ctl") + " -D "
                + node.data() + " " + arguments);
    }

    private void awaitArchived(List<String> files) {
        await().untilAsserted(() -> {
            try (Stream<Path> archived = Files.list(archive)) {
                assertThat(archived.map(file -> String.valueOf(file.getFileName())))
                        .containsAll(files);
            }
        });
    }

    private static String problems(AgentUnderTest agent) {
        return agent.report().exposure().conditions().problems().stream()
                .map(NodeProblem::description)
                .collect(Collectors.joining("; "));
    }

    private Path mount(String name, String size) throws Exception {
        shell("mkdir -p %1$s; mount -t tmpfs -o mode=700,size=%2$s tmpfs %1$s".formatted(name, size));
        resources.addFirst(() -> shell("umount --lazy " + name));
        return directory.resolve(name);
    }

    private void shell(String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private void commitAndReplay(String name, AgentUnderTest primary, AgentUnderTest standby) throws Exception {
        prepare(primary, name);
        primary.sql("COMMIT PREPARED '" + name + "'");
        awaitReplay(standby, primary);
    }
}
