package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.OrderOutcome;
import dev.holdfast.model.replication.NodeConditions;
import dev.holdfast.model.replication.Synchronous;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
    private Path folder;

    @AfterEach
    void stopAgents() throws IOException {
        for (AgentUnderTest agent : agents) {
            agent.close();
        }
    }

    private AgentUnderTest agent(String name, Path programs, String... settings) throws IOException {
        AgentUnderTest agent = new AgentUnderTest(name, folder, programs);
        for (String setting : settings) {
            agent.with(
                    POSTGRES + setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        agents.add(agent);
        return agent;
    }

    private static Synchronous anyOf(AgentUnderTest... standbys) {
        return new Synchronous(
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
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Creates db-1 with its WAL in {@code wal}, and two standbys, and returns all three. */
    private List<AgentUnderTest> clusterWithWalLink() throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        for (String name : List.of("db-1", "db-2", "db-3")) {
            agent(name, programs).start();
        }
        AgentUnderTest primary = agents.getFirst();
        primary.obey(1, 1, new OrderAction.Create());
        primary.obey(1, 2, new OrderAction.Fence(OrderAction.FenceMode.FAST));
        shell("mv db-1/pgdata/pg_wal wal; ln -s $PWD/wal db-1/pgdata/pg_wal");
        primary.obey(1, 3, new OrderAction.Resume());
        agents.get(1).obey(1, 3, primary.followed());
        agents.get(2).obey(1, 3, primary.followed());
        primary.sql("CREATE TABLE orders AS SELECT 1 AS id");
        await().until(() -> agents.get(1).sql("SELECT count(*) FROM orders").equals("1"));
        return agents;
    }

    /** Promotes db-2 after db-1 has written a row that no standby has. */
    private void diverge() throws Exception {
        agents.get(1).obey(2, 4, new OrderAction.Detach());
        agents.get(2).obey(2, 4, new OrderAction.Detach());
        agents.get(0).sql("INSERT INTO orders VALUES (2)");
        agents.get(0).obey(2, 5, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));
        agents.get(1).obey(2, 5, new OrderAction.Promote(anyOf(agents.get(0), agents.get(2))));
        agents.get(2).obey(2, 5, agents.get(1).followed());
        agents.get(1).sql("INSERT INTO orders VALUES (10)");
    }

    private void assertRejoinedWithWalLink(AgentUnderTest former) throws Exception {
        await().until(() -> former.sql("SELECT sum(id) FROM orders").equals("11"));
        assertThat(former.data().resolve("pg_wal").toRealPath())
                .isEqualTo(folder.resolve("wal").toRealPath());
    }

    @Test
    void rewindsInPlaceAndKeepsWalLinkTablespaceAndSettings() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        AgentUnderTest former = nodes.getFirst();
        former.sql("ALTER SYSTEM SET allow_in_place_tablespaces = on");
        former.sql("SELECT pg_reload_conf()");
        for (AgentUnderTest standby : nodes.subList(1, 3)) {
            standby.sql("ALTER SYSTEM SET allow_in_place_tablespaces = on");
            standby.sql("SELECT pg_reload_conf()");
        }
        former.sql("ALTER SYSTEM SET work_mem = '7MB'");
        former.sql("CREATE TABLESPACE fast LOCATION ''");
        former.sql("ALTER TABLE orders SET TABLESPACE fast");
        former.sql("CHECKPOINT");
        String end = former.sql("SELECT pg_current_wal_flush_lsn()");
        await().until(() -> nodes.get(1)
                .sql("SELECT pg_last_wal_replay_lsn() >= '" + end + "'")
                .equals("t"));
        diverge();
        // On one machine, each node needs its own location, so the tablespace becomes a link only now.
        nodes.get(1).obey(2, 6, new OrderAction.Fence(OrderAction.FenceMode.FAST));
        shell("for n in db-1 db-2; do t=$(echo $n/pgdata/pg_tblspc/*); mv $t $n/space; ln -s $PWD/$n/space $t; done");
        nodes.get(1).obey(2, 7, new OrderAction.Resume());
        Object inode = Files.getAttribute(former.data(), "unix:ino");

        OrderAnswer response = former.obey(2, 8, nodes.get(1).followed());

        assertThat(response.toString()).contains("rewound in place");
        assertRejoinedWithWalLink(former);
        assertThat(Files.getAttribute(former.data(), "unix:ino")).isEqualTo(inode);
        assertThat(former.sql("SELECT pg_tablespace_location(oid) FROM pg_tablespace WHERE spcname = 'fast'"))
                .endsWith("db-1/space");
        assertThat(former.sql("SHOW work_mem")).isEqualTo("7MB");
        var diverged = former.report().exposure().diverged().getLast();
        assertThat(diverged.extent().orElseThrow().transactions()).isEqualTo(1);
        Path saved = Path.of(diverged.kept().orElseThrow());
        assertThat(saved.resolve("base")).doesNotExist();
        assertThat(saved.resolve("pg_wal")).isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
    }

    @Test
    void keepsFullCopyAndWalLinkWithoutSecondGoodCopy() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        diverge();
        nodes.get(2).obey(2, 6, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));

        assertThat(nodes.getFirst().obey(2, 6, nodes.get(1).followed()).toString())
                .contains("rewound to");

        assertRejoinedWithWalLink(nodes.getFirst());
        Path kept = Path.of(nodes.getFirst().report().keptDirectories().getLast());
        assertThat(kept.resolve("base")).isDirectory();
        assertThat(Files.isSymbolicLink(kept.resolve("pg_wal"))).isFalse();
        assertThat(kept.resolve("pg_wal")).isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
    }

    @Test
    void clonesAfterInterruptedRewindAndNeverStartsItsData() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        AgentUnderTest former = nodes.getFirst();
        diverge();
        // What an agent leaves behind if it dies while pg_rewind runs.
        shell("mkdir saved; echo \"work_mem = '7MB'\" > saved/postgresql.auto.conf");
        Files.writeString(
                former.folder.resolve("agent/data-unusable"), folder.resolve("wal") + "\n" + folder.resolve("saved"));

        for (int step = 6; step <= 7; step++) {
            assertThat(former.api()
                            .order(former.order(2, step, new OrderAction.Resume()))
                            .outcome())
                    .isEqualTo(OrderOutcome.FAILED);
        }
        assertThat(conditions(former).commandFailure()).get().asString().contains("was interrupted");

        assertThat(former.obey(2, 8, nodes.get(1).followed()).toString()).contains("cloned from");
        assertRejoinedWithWalLink(former);
        assertThat(conditions(former).commandFailure()).isEmpty();
        assertThat(former.sql("SHOW work_mem")).isEqualTo("7MB");
    }

    @Test
    void reinitializesNodeWhoseWalDirectoryIsLost() throws Exception {
        List<AgentUnderTest> nodes = clusterWithWalLink();
        diverge();
        shell("rm -r wal");
        AgentUnderTest primary = nodes.get(1);
        nodes.getFirst().obey(2, 6, new OrderAction.Reinitialise(primary.node, primary.address()));
        await().until(() -> nodes.getFirst().sql("SELECT sum(id) FROM orders").equals("11"));
    }

    @Test
    void replicatesOverVerifiedTlsOnly() throws Exception {
        shell(
                "openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -out server.crt -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1; chmod 600 server.key");
        String[] tls = {
            "ssl-mode=verify-full",
            "ssl-root-cert=" + folder.resolve("server.crt"),
            "parameters.ssl=on",
            "parameters.ssl_cert_file=" + folder.resolve("server.crt"),
            "parameters.ssl_key_file=" + folder.resolve("server.key")
        };
        AgentUnderTest primary =
                agent("db-1", PostgresForAgents.installedOrSkip(), tls).start();
        AgentUnderTest standby =
                agent("db-2", PostgresForAgents.installedOrSkip(), tls).start();
        primary.obey(1, 1, new OrderAction.Create());
        standby.obey(1, 1, primary.followed());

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
        Path programs = PostgresForAgents.programs();
        String[] logical = {"parameters.wal_level=logical", "parameters.sync_replication_slots=on"};
        AgentUnderTest first = agent("db-1", programs, logical).start();
        AgentUnderTest second = agent("db-2", programs, logical).start();
        AgentUnderTest subscriber = agent("subscriber", programs, "parameters.wal_retrieve_retry_interval=200ms")
                .start();
        first.obey(1, 1, new OrderAction.Create());
        subscriber.obey(1, 1, new OrderAction.Create());
        second.obey(1, 1, first.followed());
        first.obey(1, 2, new OrderAction.Synchronise(anyOf(second)));
        assertThat(first.sql("SHOW synchronized_standby_slots")).isEqualTo("holdfast_db_2");
        first.sql(
                "CREATE TABLE events (id serial PRIMARY KEY); CREATE PUBLICATION events FOR TABLE events; CREATE ROLE cdc SUPERUSER LOGIN PASSWORD 'cdc'");
        subscriber.sql("CREATE TABLE events (id int PRIMARY KEY)");
        subscriber.sql(
                "CREATE SUBSCRIPTION cdc CONNECTION 'host=127.0.0.1,127.0.0.1 port=" + first.port + "," + second.port
                        + " user=cdc password=cdc dbname=postgres target_session_attrs=primary' PUBLICATION events WITH (failover)");
        writeUntilSlotIsSynchronized(first, second);

        first.obey(2, 3, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));
        replace(first, second, 2);
        writeUntilSlotIsSynchronized(second, first);

        second.obey(3, 5, new OrderAction.Fence(OrderAction.FenceMode.FAST));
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

    private static void replace(AgentUnderTest former, AgentUnderTest candidate, int epoch) {
        candidate.obey(epoch, 2L * epoch - 1, new OrderAction.Detach());
        candidate.obey(epoch, 2L * epoch, new OrderAction.Promote(anyOf(former)));
        former.obey(epoch, 2L * epoch, candidate.followed());
    }

    @Test
    void reportsApplyDelayAndDoesNotMistakeWaitingCommitsForStalledStorage() throws Exception {
        Path programs = PostgresForAgents.programs();
        AgentUnderTest primary = agent("db-1", programs)
                .with("holdfast.agent.write-timeout", "2s")
                .start();
        AgentUnderTest standby = agent("db-2", programs, "parameters.recovery_min_apply_delay=1d")
                .start();
        primary.obey(1, 1, new OrderAction.Create());
        standby.obey(1, 1, primary.followed());
        assertThat(conditions(standby).applyDelay()).isEqualTo(Duration.ofDays(1));

        primary.obey(1, 2, new OrderAction.Synchronise(anyOf(standby)));
        standby.obey(1, 3, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));
        FutureTask<String> commit = new FutureTask<>(() -> primary.sql("CREATE TABLE waiting ()"));
        var _ = Thread.ofPlatform().start(commit);
        await().during(Duration.ofSeconds(4))
                .until(() -> conditions(primary).writesStalledFor().isEmpty());
        assertThat(commit).isNotDone();

        primary.obey(1, 4, new OrderAction.Synchronise(Synchronous.NONE));
        assertThat(commit).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void reportsFrozenFileSystem() throws Exception {
        PostgresForAgents.requireRoot();
        shell("truncate -s 400M disk; mkfs.ext4 -q disk; mkdir volume; mount -o loop disk volume");
        try {
            AgentUnderTest primary = agent(
                            "db-1", PostgresForAgents.programs(), "data-directory=" + folder.resolve("volume/pgdata"))
                    .with("holdfast.agent.write-timeout", "2s")
                    .start();
            primary.obey(1, 1, new OrderAction.Create());
            shell("fsfreeze --freeze volume");
            try {
                await().until(() -> conditions(primary).writesStalledFor().isPresent());
            } finally {
                shell("fsfreeze --unfreeze volume");
            }
            await().until(() -> conditions(primary).writesStalledFor().isEmpty());
            primary.obey(1, 2, new OrderAction.Fence(OrderAction.FenceMode.IMMEDIATE));
        } finally {
            shell("umount --lazy volume");
        }
    }

    @Test
    void refusesToCloneOntoMountPointBeforeCopying() throws Exception {
        PostgresForAgents.requireRoot();
        Path programs = PostgresForAgents.programs();
        shell("mkdir mounted; mount -t tmpfs -o mode=700 tmpfs mounted");
        try {
            AgentUnderTest primary = agent("db-1", programs).start();
            AgentUnderTest standby = agent("db-2", programs, "data-directory=" + folder.resolve("mounted"))
                    .start();
            primary.obey(1, 1, new OrderAction.Create());

            assertThatThrownBy(() -> standby.obey(1, 1, primary.followed()))
                    .hasMessageContaining("because it is a mount point");
            assertThat(folder.resolve("mounted.new")).doesNotExist();
        } finally {
            shell("umount --lazy mounted");
        }
    }
}
