package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.BackupLocation;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RecoveryTarget;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.platform.tls.PemSocketFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that manage a certificate: TLS, the internal roles, and the rotation of certificates and the password. */
@Tag("system")
class CertificatesOnPostgresIT {

    private static final String POSTGRES = "holdfast.agent.postgres.";

    /** Not a loopback address in {@code pg_hba.conf}, so it stands for a gateway. */
    private static final Map<String, String> REMOTE = Map.of("localSocketAddress", "127.0.0.2");

    private static final String REPLICATION =
            "SELECT usename || ' ' || ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) WHERE state = 'streaming'";

    private final List<AgentUnderTest> agents = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void createAuthority() throws Exception {
        createAuthority("ca");
    }

    @AfterEach
    void stopAgents() throws IOException {
        for (AgentUnderTest agent : agents) {
            agent.close();
        }
    }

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
    void backsUpWithItsCertificateAndRestoresABackupThatHasNoInternalRoles() throws Exception {
        BackupLocation location = BackupNode.location(Map.of(
                "directory", Files.createDirectory(directory.resolve("backups")).toString()));
        BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.installedOrSkip(), "pgbackrest");
        agents.add(node.agent);
        node.create(location).backUp(location, BackupType.FULL);
        node.insert(1, 3);
        node.agent.sql("SELECT pg_create_restore_point('before-roles')");
        node.insert(4, 5);
        node.agent.stopAgent();
        secure(node.agent).start();
        await().until(() -> node.agent
                .sql("SELECT to_regrole('holdfast_monitor') IS NOT NULL")
                .equals("t"));
        node.configure(location);
        node.succeed(location, new JobAction.ArchiveWal());
        node.restore(2, location, RecoveryTarget.LATEST.withRestorePoint(Optional.of("before-roles")));

        assertThat(query(node.agent, login("holdfast_agent", node.agent.directory), "SELECT count(*) FROM ledger"))
                .isEqualTo("3");
        node.backUp(location, BackupType.FULL);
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

    private AgentUnderTest agent(String name, Path binDir) throws IOException {
        AgentUnderTest agent = new AgentUnderTest(name, directory, binDir)
                .with(POSTGRES + "replication-networks", "all")
                .with(POSTGRES + "hba", "host all all all scram-sha-256");
        agents.add(agent);
        return agent;
    }

    private AgentUnderTest secure(AgentUnderTest agent) throws Exception {
        issue(agent.directory, "orders", "ca");
        return agent.with(POSTGRES + "ssl-mode", "verify-full")
                .with(POSTGRES + "ssl-cert", agent.directory.resolve("tls.crt").toString())
                .with(POSTGRES + "ssl-key", agent.directory.resolve("tls.key").toString())
                .with(
                        POSTGRES + "ssl-root-cert",
                        agent.directory.resolve("ca.crt").toString())
                .with(POSTGRES + "common-names.nodes", "orders")
                .with(POSTGRES + "common-names.monitor", "observer")
                .with(POSTGRES + "superuser-access", "false");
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

    private static Map<String, String> login(String role, Path files) {
        Map<String, String> login = new HashMap<>(REMOTE);
        login.putAll(Map.of("user", role, "sslmode", "verify-full", "sslfactory", PemSocketFactory.class.getName()));
        Map.of("sslcert", "tls.crt", "sslkey", "tls.key", "sslrootcert", "ca.crt")
                .forEach((name, file) -> login.put(name, files.resolve(file).toString()));
        return login;
    }

    private static String query(AgentUnderTest node, Map<String, String> login, String sql) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(login);
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + node.address() + "/postgres?socketTimeout=30", properties);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet result = statement.getResultSet();
            return result.next() ? String.valueOf(result.getString(1)) : "";
        }
    }

    private static String problems(AgentUnderTest agent) {
        return agent.report().exposure().conditions().problems().toString();
    }

    private static SyncQuorum anyOf(AgentUnderTest standby) {
        return new SyncQuorum(1, Set.of(standby.node));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(45)).ignoreExceptions();
    }

    private void createAuthority(String name) throws Exception {
        shell(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt -subj /CN=$1",
                name);
    }

    /** Writes files as Helm and Kubernetes provide them: the key is in SEC 1 format, and everyone can read it. */
    private Path issue(Path target, String commonName, String authority) throws Exception {
        shell("""
                mkdir -p "$1"; cp $3.crt "$1/ca.crt"
                openssl ecparam -name prime256v1 -genkey -noout -out "$1/tls.key"; chmod 644 "$1/tls.key"
                openssl req -x509 -key "$1/tls.key" -CA $3.crt -CAkey $3.key -subj /CN=$2 -out "$1/tls.crt" \\
                    -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1
                """, target.toString(), commonName, authority);
        return target;
    }

    private void shell(String script, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
