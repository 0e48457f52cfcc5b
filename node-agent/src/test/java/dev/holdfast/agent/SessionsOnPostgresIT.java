package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.config.DeclaredParameters.StoredParameters;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that refuse new sessions while the agent's existing sessions keep working. */
@Tag("system")
class SessionsOnPostgresIT {

    private static final Map<String, String> MISSPELLED = Map.of("session_preload_libraries", "auto_explian");

    @TempDir
    private Path directory;

    @Test
    void rollsBackParametersThatBreakNewSessions() throws Exception {
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            // At a start, and then at a reload.
            node.execute(1, 1, new CommandAction.Create(MISSPELLED));
            assertRejected(node, MISSPELLED, "auto_explian");
            for (String name : List.of("local_preload_libraries", "session_preload_libraries")) {
                Map<String, String> parameters = Map.of(name, "auto_explian");
                assertThat(configure(node, parameters).outcome()).isEqualTo(CommandOutcome.FAILED);
                assertRejected(node, parameters, "auto_explian");
            }
            Map<String, String> tls = Map.of("ssl", "on", "ssl_cert_file", "missing.crt");
            assertThat(configure(node, tls).outcome()).isEqualTo(CommandOutcome.FAILED);
            assertRejected(node, tls, "missing.crt");

            node.sql("ALTER SYSTEM SET session_preload_libraries = auto_explian");
            ReloadRequest reload = new ReloadRequest(new ClusterId("orders"), node.node);
            assertThat(node.api().reload(reload).failure()).get().asString().contains("refuses new sessions");
            awaitProblem(node, NodeProblem.Type.MISCONFIGURED);

            Map<String, String> valid = Map.of("work_mem", "8MB");
            assertThat(configure(node, valid).outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(node.report().parameters().orElseThrow().rejected().stream())
                    .as("the declared parameters are not the cause")
                    .noneMatch(rejected -> rejected.digest().equals(ServerParameters.digest(valid)));

            Files.writeString(node.data().resolve("postgresql.auto.conf"), "");
            assertThat(node.api().reload(reload).failure()).isEmpty();
            assertThat(configure(node, valid).outcome()).isEqualTo(CommandOutcome.DONE);
        }
    }

    @Test
    void keepsLastKnownGoodParametersUntilALoginSucceeds() throws Exception {
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            node.execute(1, 1, new CommandAction.Create());
            configure(node, Map.of("max_connections", "60"));
            // Imitates clients that take every connection as soon as the server has restarted.
            node.sql("""
                    CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
                        IF current_setting('max_connections') = '60' AND pg_backend_pid() IN (
                                SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend') THEN
                            RAISE too_many_connections;
                        END IF;
                    END $$;
                    CREATE EVENT TRIGGER refuse ON login EXECUTE FUNCTION refuse()""");

            node.execute(1, 2, new CommandAction.Restart("full"));
            assertThat(lastKnownGood(node)).isEmpty();

            Files.writeString(node.data().resolve("postgresql.auto.conf"), "event_triggers = off\n");
            node.execute(1, 3, new CommandAction.Restart("free"));
            assertThat(lastKnownGood(node)).containsEntry("max_connections", "60");
        }
    }

    private static Map<String, String> lastKnownGood(AgentUnderTest node) {
        return HoldfastJson.jsonMapper()
                .readValue(node.data().resolveSibling("agent/parameters.json"), StoredParameters.class)
                .lastKnownGood();
    }

    @Test
    void rollsBackParametersThatLockOutOnlyOrdinaryClients() throws Exception {
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            node.execute(1, 1, new CommandAction.Create());
            node.sql("CREATE DATABASE shop");

            for (String name : List.of("default_table_access_method", "default_tablespace")) {
                Map<String, String> misspelled = Map.of(name, "colunmar");
                assertThat(configure(node, misspelled).outcome()).isEqualTo(CommandOutcome.FAILED);
                assertRejected(node, misspelled, "colunmar");
            }

            // The agent's own sessions would occupy the two connections that are left.
            Map<String, String> reserved = Map.of("superuser_reserved_connections", "48", "reserved_connections", "50");
            assertThat(configure(node, reserved).outcome()).isEqualTo(CommandOutcome.DONE);
            node.execute(1, 2, new CommandAction.Restart("reserved"));
            assertRejected(node, reserved, "reserved_connections");

            // These values have their uses, although the agent's own database cannot work with them.
            try (Connection shop = DriverManager.getConnection(
                            "jdbc:postgresql://" + node.address() + "/shop",
                            AgentUnderTest.USER,
                            AgentUnderTest.PASSWORD);
                    Statement statement = shop.createStatement()) {
                statement.execute("CREATE ACCESS METHOD columnar TYPE TABLE HANDLER heap_tableam_handler");
            }
            Map<String, String> legitimate = Map.of(
                    "default_table_access_method", "columnar",
                    "default_transaction_read_only", "on");
            assertThat(configure(node, legitimate).outcome()).isEqualTo(CommandOutcome.DONE);
            node.execute(1, 3, new CommandAction.Verify());
        }
    }

    @Test
    void keepsTlsOnWhileClientsHaveOnlyHostsslRecords() throws Exception {
        Process openssl = new ProcessBuilder(
                        "sh",
                        "-ec",
                        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=db; chmod 600 key")
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(openssl.waitFor()).isZero();
        try (AgentUnderTest node = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.parameters.ssl", "on")
                .with(
                        "holdfast.agent.postgres.parameters.ssl_cert_file",
                        directory.resolve("crt").toString())
                .with(
                        "holdfast.agent.postgres.parameters.ssl_key_file",
                        directory.resolve("key").toString())
                .start()) {
            node.execute(1, 1, new CommandAction.Create());
            Path hba = node.data().resolve("pg_hba.conf");
            Files.writeString(hba, "hostssl shop shop 10.1.0.0/16 scram-sha-256\n", StandardOpenOption.APPEND);

            Map<String, String> off = Map.of("ssl", "off");
            assertThat(configure(node, off).outcome()).isEqualTo(CommandOutcome.FAILED);
            assertRejected(node, off, "hostssl");

            Files.writeString(hba, "host all shop 10.0.0.0/8 scram-sha-256\n", StandardOpenOption.APPEND);
            assertThat(configure(node, off).outcome()).isEqualTo(CommandOutcome.DONE);
        }
    }

    @Test
    void reportsTransactionDefaultsThatMakeClientsFail() throws Exception {
        try (AgentUnderTest a = smallNode("db-1");
                AgentUnderTest b = smallNode("db-2")) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            for (AgentUnderTest node : List.of(a, b)) {
                Files.writeString(
                        node.data().resolve("postgresql.auto.conf"),
                        "default_transaction_isolation = serializable\ndefault_transaction_read_only = yes\n");
                node.sql("SELECT pg_reload_conf()");
            }

            awaitProblem(a, NodeProblem.Type.MISCONFIGURED);
            awaitProblem(b, NodeProblem.Type.MISCONFIGURED);
            assertThat(a.report().exposure().conditions().problems())
                    .anyMatch(problem -> problem.description().startsWith("rejects writes by default"));
            assertThat(b.report().exposure().conditions().problems())
                    .anyMatch(problem -> problem.description().startsWith("rejects every query"));
        }
    }

    @Test
    void failsOverWhileOtherClientsHoldEveryWalSender() throws Exception {
        List<Connection> senders = new ArrayList<>();
        try (AgentUnderTest a = smallNode("db-1");
                AgentUnderTest b = smallNode("db-2")) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            while (senders.size() < Integer.parseInt(b.sql("SHOW max_wal_senders"))) {
                senders.add(DriverManager.getConnection(
                        "jdbc:postgresql://" + b.address()
                                + "/postgres?replication=database&preferQueryMode=simple&assumeMinServerVersion=14",
                        AgentUnderTest.USER,
                        AgentUnderTest.PASSWORD));
            }
            awaitProblem(b, NodeProblem.Type.MISCONFIGURED);

            switchOver(a, b);
            b.execute(2, 4, new CommandAction.Verify());
            assertThat(senders).filteredOn(sender -> !isValid(sender)).hasSize(1);
        } finally {
            for (Connection sender : senders) {
                sender.close();
            }
        }
    }

    private static boolean isValid(Connection connection) {
        try {
            return connection.isValid(5);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void switchesOverDuringOpenAndPreparedTransactions() throws Exception {
        try (AgentUnderTest a = smallNode("db-1");
                AgentUnderTest b = smallNode("db-2")) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 1, new CommandAction.Verify());
            a.sql("CREATE TABLE orders (id int)");
            // A prepared transaction keeps its locks on the new primary.
            a.sql("BEGIN; LOCK holdfast_agent.ledger; INSERT INTO orders VALUES (1); PREPARE TRANSACTION 'held'");
            try (Connection open = a.connect();
                    Statement statement = open.createStatement()) {
                statement.execute("SELECT pg_backup_start('forgotten', true)");
                statement.execute("BEGIN; INSERT INTO orders VALUES (10)");
                switchOver(a, b);
            }
            b.sql("INSERT INTO orders VALUES (100)");
            assertThat(b.api()
                            .execute(b.command(2, 4, new CommandAction.Verify()))
                            .outcome())
                    .isEqualTo(CommandOutcome.FAILED);

            b.sql("COMMIT PREPARED 'held'");
            b.execute(2, 5, new CommandAction.Verify());
            assertThat(b.sql("SELECT sum(id) FROM orders")).isEqualTo("101");
        }
    }

    private static void switchOver(AgentUnderTest from, AgentUnderTest to) {
        SyncQuorum quorum = new SyncQuorum(1, Set.of(from.node));
        from.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        assertThat(from.report().stoppedCleanly()).isTrue();
        to.execute(2, 2, new CommandAction.Detach(quorum));
        to.execute(2, 3, new CommandAction.Promote(quorum));
        from.execute(2, 3, to.followAction());
    }

    @Test
    void failsOverWhileSuperusersHoldEveryConnection() throws Exception {
        List<Connection> sessions = new ArrayList<>();
        try (AgentUnderTest a = smallNode("db-1");
                AgentUnderTest b = smallNode("db-2");
                AgentUnderTest c = smallNode("db-3")) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            c.execute(1, 1, a.followAction());
            // The restarted agent of db-2 has no session from before.
            b.stopAgent();
            Awaitility.await()
                    .until(() -> b.sql("SELECT count(*) FROM pg_stat_activity WHERE pg_terminate_backend(CASE WHEN"
                                    + " application_name = 'holdfast-agent' THEN pid END)")
                            .equals("0"));
            occupyConnections(b, sessions);
            b.start();
            occupyConnections(c, sessions);
            awaitProblem(b, NodeProblem.Type.CONNECTIONS_EXHAUSTED);

            SyncQuorum quorum = new SyncQuorum(1, Set.of(c.node));
            a.execute(2, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            b.execute(2, 2, new CommandAction.Detach(quorum));
            c.execute(2, 2, new CommandAction.Detach());
            b.execute(2, 3, new CommandAction.Promote(quorum));
            occupyConnections(b, sessions);
            c.execute(2, 3, b.followAction());
            b.execute(2, 4, new CommandAction.Verify());
            a.execute(2, 4, b.followAction());
            b.execute(2, 5, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(a.node, c.node))));

            assertThatThrownBy(b::connect).hasMessageContaining("too many clients");
            assertThat(b.report().standbys()).hasSize(2);
        } finally {
            for (Connection session : sessions) {
                session.close();
            }
        }
    }

    private AgentUnderTest smallNode(String name) throws Exception {
        return new AgentUnderTest(name, directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.parameters.max_connections", "10")
                .with("holdfast.agent.postgres.parameters.max_prepared_transactions", "1")
                .start();
    }

    private static void occupyConnections(AgentUnderTest node, List<Connection> sessions) {
        assertThatThrownBy(() -> {
                    while (sessions.size() < 100) {
                        sessions.add(node.connect());
                    }
                })
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("too many clients");
    }

    private static CommandResponse configure(AgentUnderTest node, Map<String, String> parameters) {
        return node.api().execute(node.command(1, 2, new CommandAction.Configure(parameters)));
    }

    private static void assertRejected(AgentUnderTest node, Map<String, String> parameters, String reason)
            throws SQLException {
        NodeParameters status = node.report().parameters().orElseThrow();
        assertThat(status.digest()).isEqualTo(ServerParameters.digest(Map.of()));
        assertThat(status.rejected().orElseThrow().digest()).isEqualTo(ServerParameters.digest(parameters));
        assertThat(status.rejected().orElseThrow().reason()).contains(reason);
        assertThat(node.sql("SELECT 1")).isEqualTo("1");
    }

    private static void awaitProblem(AgentUnderTest node, NodeProblem.Type type) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.report().exposure().conditions().has(type));
    }
}
