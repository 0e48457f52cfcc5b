package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Agents that manage a certificate: TLS, the internal roles, and the rotation of certificates and the password. */
@Tag("system")
class CertificatesOnPostgresIT extends CertificatesTestBase {

    private static final String REPLICATION =
            "SELECT usename || ' ' || ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) WHERE state = 'streaming'";

    @Test
    void admitsEachRoleOnlyWithItsCertificateBeforeAndAfterAFailover() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        AgentUnderTest first = secure(agent("db-1", binDir)).start();
        AgentUnderTest second = secure(agent("db-2", binDir)).start();
        replicate(first, second);
        first.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
        Path observer = issue(directory.resolve("observer"), "observer", "ca");
        Path gateway = issue(directory.resolve("gateway"), "gateway", "ca");

        assertThat(first.sql(REPLICATION)).isEqualTo("holdfast_replication true");
        assertThat(first.sql("SELECT rolsuper FROM pg_roles WHERE rolname = 'holdfast_replication'"))
                .isEqualTo("f");
        assertThat(query(first, application(), "SELECT current_user")).isEqualTo("app");
        assertThat(query(first, login("holdfast_monitor", observer), "SELECT state FROM pg_stat_replication"))
                .isEqualTo("streaming");
        assertThat(query(first, login("holdfast_monitor", observer), "SHOW holdfast.cluster"))
                .isEqualTo("orders");
        Map<String, String> superuser = new HashMap<>(REMOTE);
        superuser.putAll(Map.of("user", AgentUnderTest.USER, "password", AgentUnderTest.PASSWORD));
        assertThatThrownBy(() -> query(first, superuser, "SELECT 1")).hasMessageContaining("pg_hba.conf rejects");
        for (Path other : List.of(observer, gateway)) {
            assertThatThrownBy(() -> query(first, login("holdfast_agent", other), "SELECT 1"))
                    .hasMessageContaining("certificate authentication failed");
        }

        second.execute(2, 1, new CommandAction.Detach());
        first.sql("SET synchronous_commit = local; INSERT INTO orders VALUES (99)");
        first.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
        second.execute(2, 2, new CommandAction.Promote(anyOf(first)));
        assertThat(first.execute(2, 3, second.followAction()).detail()).startsWith("rewound");

        assertCommitsAfterReconnect(second);
        assertThat(query(second, application(), "SELECT current_user")).isEqualTo("app");
    }

    @Test
    void rotatesThePasswordWhileTheFilesOfTheNodesDiffer() throws Exception {
        AgentUnderTest primary = withPasswordFile(secure(agent("db-1", TestPostgresBinaries.binDir())));
        AgentUnderTest standby = withPasswordFile(secure(agent("db-2", TestPostgresBinaries.binDir())));
        replicate(primary.start(), standby.start());
        Map<String, String> rotated = Map.of("user", AgentUnderTest.USER, "password", "it's\\new");

        Files.writeString(primary.directory.resolve("password"), "it's\\new\n");

        await().until(() -> query(standby, rotated, "SELECT 1").equals("1"));
        assertThatThrownBy(() -> query(primary, local(), "SELECT 1"))
                .hasMessageContaining("password authentication failed");
        // The standby's agent still has the old password, and needs new sessions.
        standby.stopAgent();
        standby.start().execute(2, 1, new CommandAction.Detach());
        primary.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        standby.execute(2, 2, new CommandAction.Promote(anyOf(primary)));
        primary.execute(2, 3, standby.followAction());
        Files.writeString(standby.directory.resolve("password"), "it's\\new");
        await().until(() -> query(standby, rotated, "INSERT INTO orders VALUES (1) RETURNING id")
                .equals("1"));

        // A change by hand neither breaks replication nor lasts.
        Map<String, String> node = login("holdfast_agent", standby.directory);
        query(standby, node, "ALTER ROLE holdfast PASSWORD 'manual'");
        query(standby, node, "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication");
        query(standby, node, "INSERT INTO orders VALUES (2)");
        await().until(() ->
                query(standby, rotated, "SELECT sum(id) FROM orders").equals("3"));
    }

    @Test
    void reloadsValidRenewalsAndStartsDespiteInvalidOnes() throws Exception {
        AgentUnderTest primary =
                secure(agent("db-1", TestPostgresBinaries.binDir())).start();
        AgentUnderTest standby =
                secure(agent("db-2", TestPostgresBinaries.binDir())).start();
        replicate(primary, standby);
        createAuthority("next");
        Path client = issue(directory.resolve("client"), "observer", "next");

        // The standby's certificate is replaced before it trusts the new authority.
        issue(standby.directory, "orders", "next");
        Files.copy(
                directory.resolve("ca.crt"), standby.directory.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
        await().untilAsserted(() -> assertThat(problems(standby)).contains("cannot install the certificate"));
        Files.writeString(standby.directory.resolve("tls.key"), "truncated");
        standby.execute(1, 3, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        standby.stopAgent();
        Files.setPosixFilePermissions(
                standby.directory.resolve("pgdata.tls/node.pem"), PosixFilePermissions.fromString("rw-rw----"));
        standby.start().execute(1, 4, primary.followAction());
        assertCommitsAfterReconnect(primary);

        for (AgentUnderTest node : List.of(standby, primary)) {
            issue(node.directory, "orders", "next");
            // This client trusts only the new authority, and has a certificate from it.
            await().until(() ->
                    query(node, login("holdfast_monitor", client), "SELECT 1").equals("1"));
        }
        assertCommitsAfterReconnect(primary);
        await().untilAsserted(() -> assertThat(problems(standby)).doesNotContain("certificate"));
    }

    @Test
    void convertsARunningClusterOneAgentAtATime() throws Exception {
        AgentUnderTest primary = agent("db-1", TestPostgresBinaries.binDir()).start();
        AgentUnderTest standby = agent("db-2", TestPostgresBinaries.binDir()).start();
        replicate(primary, standby);
        long postmaster = primary.postmaster();

        for (String mode : List.of("prefer", "verify-full")) {
            for (AgentUnderTest node : List.of(standby, primary)) {
                node.stopAgent();
                secure(node)
                        .with(POSTGRES + "common-names.store", "region")
                        .with(POSTGRES + "ssl-mode", mode)
                        .with(POSTGRES + "superuser-access", "true")
                        .start();
                await().until(() -> node.sql("SHOW ssl").equals("on"));
                assertCommitsAfterReconnect(primary);
            }
            await().until(() -> primary.sql("SELECT to_regrole('holdfast_store') IS NOT NULL")
                    .equals("t"));
        }
        primary.stopAgent();
        primary.with(POSTGRES + "superuser-access", "false").start();

        await().until(() -> primary.sql(REPLICATION).equals("holdfast_replication true"));
        await().until(() -> primary.sql("SELECT auth_method FROM pg_hba_file_rules"
                        + " WHERE user_name = '{holdfast}' AND address = 'all'")
                .equals("reject"));
        assertCommitsAfterReconnect(primary);
        assertThat(primary.postmaster()).isEqualTo(postmaster);
        assertThat(standby.sql("SHOW holdfast.cluster")).isEqualTo("orders");
        Map<String, String> store = login("holdfast_store", issue(directory.resolve("region"), "region", "ca"));
        query(primary, store, "ALTER TABLE orders ADD note text; CREATE TABLE added (id int)");
        assertThat(query(primary, store, "SHOW is_superuser")).isEqualTo("off");
    }

    @Test
    void synchronizesFailoverSlotsAsTheReplicationRole() throws Exception {
        for (String name : List.of("db-1", "db-2")) {
            secure(agent(name, TestPostgresBinaries.binDir()))
                    .with(POSTGRES + "parameters.wal_level", "logical")
                    .with(POSTGRES + "parameters.sync_replication_slots", "on")
                    .start();
        }
        replicate(agents.get(0), agents.get(1));

        agents.get(0).sql("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput', false, false, true)");

        await().until(() -> agents.get(1)
                .sql("SELECT synced FROM pg_replication_slots WHERE slot_name = 'cdc'")
                .equals("t"));
    }

    private static AgentUnderTest withPasswordFile(AgentUnderTest agent) throws IOException {
        Path file = Files.writeString(agent.directory.resolve("password"), AgentUnderTest.PASSWORD);
        return agent.with(POSTGRES + "password", "").with(POSTGRES + "password-file", file.toString());
    }

    private static void replicate(AgentUnderTest primary, AgentUnderTest standby) throws SQLException {
        primary.execute(1, 1, new CommandAction.Create());
        standby.execute(1, 1, primary.followAction());
        primary.execute(1, 2, new CommandAction.Synchronize(anyOf(standby)));
        query(primary, local(), "CREATE TABLE orders (id serial PRIMARY KEY)");
    }

    /** Ends replication as a network fault would. The commit then needs a new connection from the standby. */
    private static void assertCommitsAfterReconnect(AgentUnderTest primary) throws SQLException {
        primary.sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication");
        query(primary, local(), "INSERT INTO orders (id) SELECT coalesce(max(id), 0) + 1 FROM orders");
    }

    private static Map<String, String> local() {
        return Map.of("user", AgentUnderTest.USER, "password", AgentUnderTest.PASSWORD);
    }

    private Map<String, String> application() {
        Map<String, String> login = new HashMap<>(REMOTE);
        login.putAll(Map.of("user", "app", "password", "app", "sslmode", "verify-full"));
        login.put("sslrootcert", directory.resolve("ca.crt").toString());
        return login;
    }

    private static String problems(AgentUnderTest agent) {
        return agent.report().exposure().conditions().problems().toString();
    }

    private static SyncQuorum anyOf(AgentUnderTest standby) {
        return new SyncQuorum(1, Set.of(standby.node));
    }
}
