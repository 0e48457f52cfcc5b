package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the adoption guide from a real Patroni cluster to the agents and back. */
@Tag("system")
class PatroniMigrationIT {

    private static final String MIGRATE = "Migrate from Patroni";
    private static final String RETURN = "Return to Patroni";

    private final List<Process> processes = new ArrayList<>();
    private final List<AgentUnderTest> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    /** Patroni stops first, because it would start a server again. */
    @AfterEach
    void stopProcesses() throws IOException {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
        for (AgentUnderTest node : nodes) {
            node.close();
        }
    }

    @Test
    void takesOverFromPatroniAndReturnsToIt() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        if (!isOnPath("patroni") || !isOnPath("etcd")) {
            TestPostgresBinaries.skip(
                    "Patroni or etcd is not installed; run apt-get install patroni python3-etcd etcd-server");
        }
        int etcd = startEtcd();
        AgentUnderTest a = node("db-1", binDir, etcd);
        AgentUnderTest b = node("db-2", binDir, etcd);
        AdoptionGuide first = new AdoptionGuide(a, binDir);
        AdoptionGuide second = new AdoptionGuide(b, binDir);
        migrate(first, second);

        a.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        b.execute(2, 2, new CommandAction.Detach());
        b.execute(2, 3, new CommandAction.Promote(SyncQuorum.NONE));
        a.execute(2, 3, b.followAction());
        b.execute(2, 4, new CommandAction.Verify());
        second.sql("INSERT INTO orders VALUES (2)");

        returnToPatroni(second, first);
    }

    private void migrate(AdoptionGuide leader, AdoptionGuide replica) throws Exception {
        Process leaderPatroni = startPatroni(leader.node());
        await().until(() -> members(leader).contains("Leader"));
        Process replicaPatroni = startPatroni(replica.node());
        String copies = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'cdc'";
        await().until(() -> replica.sql(copies).equals("1"));
        leader.sql("CREATE TABLE orders AS SELECT 1 AS id");

        leader.run("Prepare the primary", "CREATE ROLE");
        leader.run(MIGRATE, "pause");
        Stream.of(leaderPatroni, replicaPatroni).forEach(patroni -> {
            patroni.destroy();
            patroni.onExit().join();
        });
        leader.node().start().execute(1, 1, new CommandAction.Synchronize(SyncQuorum.NONE));
        replica.node().start().execute(1, 1, leader.node().followAction());

        await().untilAsserted(() -> assertThat(problems(replica)).contains("unused replication slots", "cdc"));
        for (AdoptionGuide member : List.of(leader, replica)) {
            member.run(MIGRATE, "'db_1'");
            member.run(MIGRATE, "pg_is_in_recovery");
        }
        await().untilAsserted(() -> assertThat(problems(replica)).doesNotContain("cdc"));
        assertThat(leader.sql(copies)).isEqualTo("1");
    }

    private void returnToPatroni(AdoptionGuide primary, AdoptionGuide standby) throws Exception {
        primary.removeAgent();
        standby.removeAgent();
        primary.run(RETURN, "pg_ctl", "15-main\nYes I am aware\ndb-1\n");
        startPatroni(primary.node());
        await().untilAsserted(() -> assertThat(members(primary)).contains("Leader", "Maintenance mode: on"));
        primary.run(RETURN, "resume");
        startPatroni(standby.node());
        await().until(() -> primary.sql("SELECT state FROM pg_stat_replication").equals("streaming"));
        primary.removeDatabaseObjects();

        primary.sql("INSERT INTO orders VALUES (3)");
        await().until(() -> standby.sql("SELECT sum(id) FROM orders").equals("6"));
    }

    private static String problems(AdoptionGuide member) {
        return member.node().report().exposure().conditions().problems().toString();
    }

    private static String members(AdoptionGuide member) throws IOException, InterruptedException {
        return member.shell("patronictl -c config.yml list", "");
    }

    private AgentUnderTest node(String name, Path binDir, int etcd) throws IOException {
        AgentUnderTest node = new AgentUnderTest(name, directory, binDir)
                .with("holdfast.agent.postgres.password", AdoptionGuide.PASSWORD);
        nodes.add(node);
        Files.writeString(node.directory.resolve("config.yml"), """
                scope: 15-main
                name: %1$s
                restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
                etcd3: {host: "127.0.0.1:%3$d"}
                bootstrap:
                  dcs:
                    loop_wait: 2
                    postgresql: {parameters: {wal_level: logical}}
                    slots: {cdc: {type: logical, database: postgres, plugin: pgoutput}}
                  initdb: [data-checksums]
                  pg_hba: [host all all 127.0.0.1/32 md5, host replication all 127.0.0.1/32 md5]
                postgresql:
                  listen: "127.0.0.1:%4$d"
                  connect_address: "127.0.0.1:%4$d"
                  data_dir: %5$s
                  bin_dir: %6$s
                  pgpass: %5$s.pgpass
                  parameters: {unix_socket_directories: "", shared_buffers: 16MB}
                  authentication:
                    superuser: {username: postgres, password: %7$s}
                    replication: {username: replicator, password: %7$s}
                """.formatted(
                        name, FreePort.find(), etcd, node.port, node.data(), binDir, AdoptionGuide.PASSWORD));
        return node;
    }

    private int startEtcd() throws IOException {
        int port = FreePort.find();
        String url = "http://127.0.0.1:" + port;
        start(
                directory,
                List.of(
                        "etcd",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:" + FreePort.find()));
        return port;
    }

    private Process startPatroni(AgentUnderTest node) throws IOException {
        List<String> command = new ArrayList<>(TestPostgresBinaries.unprivilegedPrefix());
        command.addAll(List.of("patroni", "config.yml"));
        return start(node.directory, command);
    }

    private Process start(Path workingDirectory, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        workingDirectory.resolve("process.log").toFile()))
                .start();
        processes.add(process);
        return process;
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, program)));
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions();
    }
}
