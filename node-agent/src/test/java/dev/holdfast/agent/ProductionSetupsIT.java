package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary production setups: TLS, logical replication, tablespaces, a separate WAL directory and failing storage. */
@Tag("system")
class ProductionSetupsIT {

    private static final String POSTGRES = "holdfast.agent.postgres.";

    private final List<AgentUnderTest> agents = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopAgents() throws IOException {
        for (AgentUnderTest agent : agents) {
            agent.close();
        }
    }

    private AgentUnderTest agent(String name, Path binDir, String... settings) throws IOException {
        AgentUnderTest agent = new AgentUnderTest(name, directory, binDir);
        for (String setting : settings) {
            agent.with(
                    POSTGRES + setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        agents.add(agent);
        return agent;
    }

    private static SyncQuorum anyOf(AgentUnderTest... standbys) {
        return new SyncQuorum(
                1, Arrays.stream(standbys).map(agent -> agent.node).collect(Collectors.toSet()));
    }

    private static NodeConditions conditions(AgentUnderTest agent) {
        return agent.report().exposure().conditions();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).ignoreExceptions();
    }

    private void shell(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Creates db-1 with its WAL in {@code wal}, and two standbys, and returns all three. */
    private List<AgentUnderTest> clusterWithWalLink() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        for (String name : List.of("db-1", "db-2", "db-3")) {
            agent(name, binDir).start();
        }
        AgentUnderTest primary = agents.getFirst();
        primary.execute(1, 1, new CommandAction.Create());
        primary.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        shell("mv db-1/pgdata/pg_wal wal; ln -s $PWD/wal db-1/pgdata/pg_wal");
        primary.execute(1, 3, new CommandAction.Resume());
        agents.get(1).execute(1, 3, primary.followAction());
        agents.get(2).execute(1, 3, primary.followAction());
        primary.sql("CREATE TABLE orders AS SELECT 1 AS id");
        await().until(() -> agents.get(1).sql("SELECT count(*) FROM orders").equals("1"));
        return agents;
    }

    /** Promotes db-2 after db-1 has written a row that no standby has. */
    private void diverge() throws Exception {
        agents.get(1).execute(2, 4, new CommandAction.Detach());
        agents.get(2).execute(2, 4, new CommandAction.Detach());
        agents.get(0).sql("INSERT INTO orders VALUES (2)");
        agents.get(0).execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        agents.get(1).execute(2, 5, new CommandAction.Promote(anyOf(agents.get(0), agents.get(2))));
        agents.get(2).execute(2, 5, agents.get(1).followAction());
        agents.get(1).sql("INSERT INTO orders VALUES (10)");
    }

    private void assertRejoinedWithWalLink(AgentUnderTest formerPrimary) throws Exception {
        await().until(() -> formerPrimary.sql("SELECT sum(id) FROM orders").equals("11"));
        assertThat(formerPrimary.data().resolve("pg_wal").toRealPath())
                .isEqualTo(directory.resolve("wal").toRealPath());
    }

    @Test
    void rewindsInPlaceAndKeepsWalLinkTablespaceAndSettings() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        AgentUnderTest formerPrimary = nodes.getFirst();
        formerPrimary.sql("ALTER SYSTEM SET allow_in_place_tablespaces = on");
        formerPrimary.sql("SELECT pg_reload_conf()");
        for (AgentUnderTest standby : nodes.subList(1, 3)) {
            standby.sql("ALTER SYSTEM SET allow_in_place_tablespaces = on");
            standby.sql("SELECT pg_reload_conf()");
        }
        formerPrimary.sql("ALTER SYSTEM SET work_mem = '7MB'");
        formerPrimary.sql("CREATE TABLESPACE fast LOCATION ''");
        formerPrimary.sql("ALTER TABLE orders SET TABLESPACE fast");
        formerPrimary.sql("CHECKPOINT");
        String end = formerPrimary.sql("SELECT pg_current_wal_flush_lsn()");
        await().until(() -> nodes.get(1)
                .sql("SELECT pg_last_wal_replay_lsn() >= '" + end + "'")
                .equals("t"));
        diverge();
        // On one machine, each node needs its own location, so the tablespace becomes a link only now.
        nodes.get(1).execute(2, 6, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        shell("for n in db-1 db-2; do t=$(echo $n/pgdata/pg_tblspc/*); mv $t $n/space; ln -s $PWD/$n/space $t; done");
        nodes.get(1).execute(2, 7, new CommandAction.Resume());
        Object inode = Files.getAttribute(formerPrimary.data(), "unix:ino");

        CommandResponse response = formerPrimary.execute(2, 8, nodes.get(1).followAction());

        assertThat(response.toString()).contains("rewound in place");
        assertRejoinedWithWalLink(formerPrimary);
        assertThat(Files.getAttribute(formerPrimary.data(), "unix:ino")).isEqualTo(inode);
        assertThat(formerPrimary.sql("SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'fast'"))
                .endsWith("db-1/space");
        assertThat(formerPrimary.sql("SHOW work_mem")).isEqualTo("7MB");
        var divergedWal = formerPrimary.report().exposure().divergedWal().getLast();
        assertThat(divergedWal.extent().orElseThrow().transactions()).isEqualTo(1);
        Path saved = Path.of(divergedWal.retainedDirectory().orElseThrow());
        assertThat(saved.resolve("base")).doesNotExist();
        assertThat(saved.resolve("pg_wal")).isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
    }

    @Test
    void keepsFullCopyAndWalLinkWithoutSecondGoodCopy() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        diverge();
        nodes.get(2).execute(2, 6, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));

        assertThat(nodes.getFirst().execute(2, 6, nodes.get(1).followAction()).toString())
                .contains("rewound to");

        assertRejoinedWithWalLink(nodes.getFirst());
        Path retained = Path.of(nodes.getFirst().report().retainedDirectories().getLast());
        assertThat(retained.resolve("base")).isDirectory();
        assertThat(Files.isSymbolicLink(retained.resolve("pg_wal"))).isFalse();
        assertThat(retained.resolve("pg_wal")).isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
    }

    @Test
    void doesNotRewindInPlaceUnlessItsWalCanBeReadAndSaved() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        AgentUnderTest formerPrimary = nodes.getFirst();
        String segment = formerPrimary.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
        diverge();
        byte[] controlFile = Files.readAllBytes(formerPrimary.data().resolve("global/pg_control"));

        // A file that awaits archiving cannot be examined.
        shell("ln -s 00000009.history wal/00000009.history; touch wal/archive_status/00000009.history.ready");
        assertThatThrownBy(() -> formerPrimary.execute(2, 6, nodes.get(1).followAction()))
                .hasMessageContaining("00000009.history");
        assertThat(formerPrimary.data().resolve("global/pg_control")).hasBinaryContent(controlFile);

        // The diverged WAL cannot be read.
        shell("ln -s " + segment + " loop; mv -T loop wal/" + segment + "; rm wal/archive_status/00000009.*");
        formerPrimary.execute(2, 7, nodes.get(1).followAction());
        assertThat(Path.of(formerPrimary.report().retainedDirectories().getLast(), "global/pg_control"))
                .hasBinaryContent(controlFile);
        assertRejoinedWithWalLink(formerPrimary);
    }

    @Test
    void clonesAfterInterruptedRewindAndNeverStartsItsData() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        AgentUnderTest formerPrimary = nodes.getFirst();
        diverge();
        // What an agent leaves behind if it dies while pg_rewind runs.
        shell("mkdir saved; echo \"work_mem = '7MB'\" > saved/postgresql.auto.conf");
        Files.writeString(
                formerPrimary.directory.resolve("agent/data-unusable"),
                directory.resolve("wal") + "\n" + directory.resolve("saved"));

        for (int step = 6; step <= 7; step++) {
            assertThat(formerPrimary
                            .api()
                            .execute(formerPrimary.command(2, step, new CommandAction.Resume()))
                            .outcome())
                    .isEqualTo(CommandOutcome.FAILED);
        }
        assertThat(conditions(formerPrimary).commandFailure()).get().asString().contains("was interrupted");

        assertThat(formerPrimary.execute(2, 8, nodes.get(1).followAction()).toString())
                .contains("cloned from");
        assertRejoinedWithWalLink(formerPrimary);
        assertThat(conditions(formerPrimary).commandFailure()).isEmpty();
        assertThat(formerPrimary.sql("SHOW work_mem")).isEqualTo("7MB");
    }

    @Test
    void reinitializesNodeWhoseWalDirectoryIsLost() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        diverge();
        shell("rm -r wal");
        AgentUnderTest primary = nodes.get(1);
        nodes.getFirst()
                .execute(2, 6, new CommandAction.Reinitialize(primary.node, primary.address(), Optional.empty()));
        await().until(() -> nodes.getFirst().sql("SELECT sum(id) FROM orders").equals("11"));
    }

    @Test
    void replicatesOverVerifiedTlsOnly() throws Exception {
        shell(
                "openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -out server.crt -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1; chmod 600 server.key");
        String[] tls = {
            "ssl-mode=verify-full",
            "ssl-root-cert=" + directory.resolve("server.crt"),
            "parameters.ssl=on",
            "parameters.ssl_cert_file=" + directory.resolve("server.crt"),
            "parameters.ssl_key_file=" + directory.resolve("server.key")
        };
        AgentUnderTest primary =
                agent("db-1", TestPostgresBinaries.installedOrSkip(), tls).start();
        AgentUnderTest standby =
                agent("db-2", TestPostgresBinaries.installedOrSkip(), tls).start();
        primary.execute(1, 1, new CommandAction.Create());
        standby.execute(1, 1, primary.followAction());

        assertThat(primary.sql("SELECT bool_and(ssl) FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)"))
                .isEqualTo("t");
        assertThat(standby.sql("SHOW primary_conninfo")).contains("sslmode=verify-full");
        assertThat(
                        primary.sql(
                                "SELECT string_agg(DISTINCT type, ',') FROM pg_hba_file_rules WHERE 'holdfast' = ANY (user_name)"))
                .isEqualTo("hostssl");
    }

    @Test
    void subscriberReceivesEveryRowAcrossFailoverAndSwitchoverBack() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        String[] logical = {"parameters.wal_level=logical", "parameters.sync_replication_slots=on"};
        AgentUnderTest first = agent("db-1", binDir, logical).start();
        AgentUnderTest second = agent("db-2", binDir, logical).start();
        AgentUnderTest subscriber = agent("subscriber", binDir, "parameters.wal_retrieve_retry_interval=200ms")
                .start();
        first.execute(1, 1, new CommandAction.Create());
        subscriber.execute(1, 1, new CommandAction.Create());
        second.execute(1, 1, first.followAction());
        first.execute(1, 2, new CommandAction.Synchronize(anyOf(second)));
        assertThat(first.sql("SHOW synchronized_standby_slots")).isEqualTo("holdfast_db_2");
        first.sql(
                "CREATE TABLE events (id serial PRIMARY KEY); CREATE PUBLICATION events FOR TABLE events; CREATE ROLE cdc SUPERUSER LOGIN PASSWORD 'cdc'");
        subscriber.sql("CREATE TABLE events (id int PRIMARY KEY)");
        subscriber.sql(
                "CREATE SUBSCRIPTION cdc CONNECTION 'host=127.0.0.1,127.0.0.1 port=" + first.port + "," + second.port
                        + " user=cdc password=cdc dbname=postgres target_session_attrs=primary' PUBLICATION events WITH (failover)");
        writeUntilSlotIsSynchronized(first, second);

        first.execute(2, 3, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        replace(first, second, 2);
        writeUntilSlotIsSynchronized(second, first);

        second.execute(3, 5, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        replace(second, first, 3);
        first.sql("INSERT INTO events DEFAULT VALUES");
        String rows = "SELECT string_agg(id::text, ',' ORDER BY id) FROM events";
        await().untilAsserted(() -> assertThat(subscriber.sql(rows)).isEqualTo(first.sql(rows)));
    }

    private static void writeUntilSlotIsSynchronized(AgentUnderTest primary, AgentUnderTest standby) {
        await().pollInterval(Duration.ofMillis(500)).until(() -> {
            primary.sql("INSERT INTO events DEFAULT VALUES");
            primary.sql("SELECT pg_log_standby_snapshot()");
            return conditions(standby).logicalSlots().equals(List.of("cdc"));
        });
        assertThat(conditions(primary).logicalSlots()).contains("cdc");
    }

    private static void replace(AgentUnderTest formerPrimary, AgentUnderTest candidate, int epoch) {
        candidate.execute(epoch, 2L * epoch - 1, new CommandAction.Detach());
        candidate.execute(epoch, 2L * epoch, new CommandAction.Promote(anyOf(formerPrimary)));
        formerPrimary.execute(epoch, 2L * epoch, candidate.followAction());
    }

    @Test
    void reportsApplyDelayAndDoesNotMistakeWaitingCommitsForStalledStorage() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        AgentUnderTest primary =
                agent("db-1", binDir).with("holdfast.agent.write-timeout", "2s").start();
        AgentUnderTest standby =
                agent("db-2", binDir, "parameters.recovery_min_apply_delay=1d").start();
        primary.execute(1, 1, new CommandAction.Create());
        standby.execute(1, 1, primary.followAction());
        assertThat(conditions(standby).applyDelay()).isEqualTo(Duration.ofDays(1));

        primary.execute(1, 2, new CommandAction.Synchronize(anyOf(standby)));
        standby.execute(1, 3, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        FutureTask<String> commit = new FutureTask<>(() -> primary.sql("CREATE TABLE waiting ()"));
        var _ = Thread.ofPlatform().start(commit);
        await().during(Duration.ofSeconds(4))
                .until(() -> conditions(primary).writesStalledFor().isEmpty());
        assertThat(commit).isNotDone();

        primary.execute(1, 4, new CommandAction.Synchronize(SyncQuorum.NONE));
        assertThat(commit).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void reportsFrozenFileSystem() throws Exception {
        TestPostgresBinaries.requireRoot();
        shell("truncate -s 400M disk; mkfs.ext4 -q disk; mkdir volume; mount -o loop disk volume");
        try {
            AgentUnderTest primary = agent(
                            "db-1",
                            TestPostgresBinaries.binDir(),
                            "data-directory=" + directory.resolve("volume/pgdata"))
                    .with("holdfast.agent.write-timeout", "2s")
                    .start();
            primary.execute(1, 1, new CommandAction.Create());
            shell("fsfreeze --freeze volume");
            try {
                await().until(() -> conditions(primary).writesStalledFor().isPresent());
            } finally {
                shell("fsfreeze --unfreeze volume");
            }
            await().until(() -> conditions(primary).writesStalledFor().isEmpty());
            primary.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        } finally {
            shell("umount --lazy volume");
        }
    }

    @Test
    void rejectsCloneOntoMountPointBeforeCopying() throws Exception {
        TestPostgresBinaries.requireRoot();
        Path binDir = TestPostgresBinaries.binDir();
        shell("mkdir mounted; mount -t tmpfs -o mode=700 tmpfs mounted");
        try {
            AgentUnderTest primary = agent("db-1", binDir).start();
            AgentUnderTest standby = agent("db-2", binDir, "data-directory=" + directory.resolve("mounted"))
                    .start();
            primary.execute(1, 1, new CommandAction.Create());

            assertThatThrownBy(() -> standby.execute(1, 1, primary.followAction()))
                    .hasMessageContaining("because it is a mount point");
            assertThat(directory.resolve("mounted.new")).doesNotExist();
        } finally {
            shell("umount --lazy mounted");
        }
    }
}
