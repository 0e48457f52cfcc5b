package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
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
