package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.ServerParameters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests applying, deferring and rolling back declared parameters on a real server. */
class ParametersOnPostgresIT {

    private static final Map<String, String> VALID = Map.of("work_mem", "8MB");
    private static final Map<String, String> NEEDS_RESTART = Map.of("work_mem", "8MB", "max_connections", "60");

    @TempDir
    private Path directory;

    private static NodeParameters parameters(AgentUnderTest agent) {
        return agent.report().parameters().orElseThrow();
    }

    private static CommandResponse assertRejected(AgentUnderTest agent, long step, Map<String, String> parameters) {
        CommandResponse response = agent.api().execute(agent.command(1, step, new CommandAction.Configure(parameters)));
        assertThat(response.outcome()).isEqualTo(CommandOutcome.FAILED);
        assertThat(parameters(agent).rejected().orElseThrow().digest()).isEqualTo(ServerParameters.digest(parameters));
        return response;
    }

    @Test
    void appliesReloadableParametersImmediatelyAndOthersAfterRestart() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(Map.of()));

            a.execute(1, 2, new CommandAction.Configure(VALID));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(a.sql("SHOW shared_buffers")).isEqualTo("16MB"); // The agent's own parameters remain.
            assertThat(a.execute(1, 3, new CommandAction.Configure(VALID)).detail())
                    .isEqualTo("already satisfied");

            a.execute(1, 4, new CommandAction.Configure(NEEDS_RESTART));
            assertThat(parameters(a).pendingRestart()).containsExactly("max_connections");
            assertThat(parameters(a).hotStandbyLimits()).containsEntry("max_connections", 100L);
            a.execute(1, 5, new CommandAction.Restart("one"));
            assertThat(parameters(a).pendingRestart()).isEmpty();
            assertThat(parameters(a).hotStandbyLimits()).containsEntry("max_connections", 60L);
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(NEEDS_RESTART));

            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            a.execute(1, 6, new CommandAction.Configure(Map.of()));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("4MB");
            assertThat(parameters(a).pendingRestart()).containsExactly("max_connections");
        }
    }

    @ParameterizedTest
    @Tag("system")
    @CsvSource({"16MB, 16MB", "16mb, 4MB"})
    void createsDatabaseWithoutParametersIfOneIsInvalid(String declared, String expected) throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create(Map.of("work_mem", declared)));

            assertThat(a.sql("SHOW work_mem")).isEqualTo(expected);
        }
    }

    @Test
    @Tag("system")
    void rollsBackAndReportsInvalidParameters() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, new CommandAction.Configure(VALID));

            assertThat(assertRejected(a, 3, Map.of("work_mem", "plenty")).detail())
                    .contains("work_mem", "plenty");
            assertThat(assertRejected(a, 4, Map.of("wrok_mem", "8MB")).detail()).contains("wrok_mem");
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(a.sql("SELECT count(*) FROM pg_file_settings WHERE error IS NOT NULL"))
                    .isEqualTo("0");

            // Each value is valid by itself. Only a start shows that they conflict.
            Map<String, String> conflicting = Map.of("max_connections", "6", "superuser_reserved_connections", "6");
            a.execute(1, 5, new CommandAction.Configure(conflicting));
            a.execute(1, 6, new CommandAction.Restart("one"));

            NodeParameters after = parameters(a);
            assertThat(after.rejected().orElseThrow().digest()).isEqualTo(ServerParameters.digest(conflicting));
            assertThat(after.rejected().get().reason()).contains("superuser_reserved_connections");
            assertThat(after.digest()).isEqualTo(ServerParameters.digest(VALID));
            assertThat(a.sql("SHOW max_connections")).isEqualTo("100");
            a.awaitProbe("/primary", 200);
            assertThat(a.report().lastRestartId()).contains("one");
        }
    }

    @Test
    @Tag("system")
    void doesNotRejectParametersOnUnrelatedFailure() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.call-timeout", "1s")
                .start()) {
            a.execute(1, 1, new CommandAction.Create());
            Path file = a.data().resolve("postgresql.conf");
            String original = Files.readString(file);
            Files.writeString(file, original + "primary_conninfo = 'host=nowhere'\n");

            assertThat(a.api()
                            .execute(a.command(1, 2, new CommandAction.Configure(VALID)))
                            .outcome())
                    .isEqualTo(CommandOutcome.FAILED);
            assertThat(parameters(a).rejected()).isEmpty();
            assertThat(parameters(a).digest()).isNotEqualTo(ServerParameters.digest(VALID));

            Files.writeString(file, original);
            a.execute(1, 2, new CommandAction.Configure(VALID));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(VALID));
        }
    }

    @Test
    @Tag("system")
    void reportsAPendingRestartThatIsNotDeclared() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            assertThat(parameters(a).undeclaredPendingRestart()).isEmpty();

            a.sql("ALTER SYSTEM SET shared_buffers = '48MB'");
            a.sql("SELECT pg_reload_conf()");

            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> parameters(a).undeclaredPendingRestart(), List.of("shared_buffers")::equals);
            assertThat(parameters(a).pendingRestart()).isEmpty();
        }
    }

    @Test
    @Tag("system")
    void needsNoRestartToRemoveADefaultValue() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(
                    1,
                    2,
                    new CommandAction.Configure(Map.of("max_prepared_transactions", "0", "max_wal_senders", "11")));
            a.execute(1, 3, new CommandAction.Restart("one"));

            a.execute(1, 4, new CommandAction.Configure(VALID));

            assertThat(a.sql("SELECT count(*) FROM pg_settings WHERE pending_restart"))
                    .isEqualTo("2");
            assertThat(parameters(a).pendingRestart()).containsExactly("max_wal_senders");
            assertThat(parameters(a).undeclaredPendingRestart()).isEmpty();
        }
    }

    @Test
    @Tag("system")
    void reportsDeclaredValuesThatAreOverridden() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.sql("ALTER SYSTEM SET work_mem = '5MB'");
            a.sql("ALTER SYSTEM SET temp_buffers = '9MB'");
            a.sql("ALTER SYSTEM SET max_connections = 100");
            a.sql("CREATE ROLE shop; ALTER ROLE shop SET work_mem = '6MB'");
            Map<String, String> declared = Map.of("work_mem", "8MB", "temp_buffers", "9MB", "max_connections", "120");

            a.execute(1, 2, new CommandAction.Configure(declared));
            assertThat(parameters(a).overridden())
                    .containsExactly("max_connections in postgresql.auto.conf", "work_mem in postgresql.auto.conf");
            assertThat(parameters(a).overriddenInSessions()).containsExactly("work_mem for role shop");
            assertThat(a.report().exposure().conditions().has(NodeProblem.Type.DRIFT))
                    .isTrue();

            a.sql("ALTER SYSTEM RESET ALL");
            a.sql("ALTER ROLE ALL SET temp_buffers = '7MB'");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(parameters(a).overridden())
                            .contains(
                                    "work_mem from postgresql.auto.conf, until the next reload",
                                    "temp_buffers for all roles"));

            a.sql("ALTER ROLE ALL RESET ALL");
            a.sql("SELECT pg_reload_conf()");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> parameters(a).overridden().isEmpty());
            assertThat(parameters(a).pendingRestart()).containsExactly("max_connections");
            a.execute(1, 3, new CommandAction.Restart("one"));
            assertThat(parameters(a).isInEffect(ServerParameters.digest(declared)))
                    .isTrue();
            assertThat(a.report().exposure().conditions().has(NodeProblem.Type.DRIFT))
                    .isFalse();
        }
    }

    @Test
    void reloadAppliesManualEdits() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            a.execute(1, 1, new CommandAction.Create());
            ReloadRequest request = new ReloadRequest(new ClusterId("orders"), a.node);
            Path file = a.data().resolve("postgresql.conf");
            String before = Files.readString(file);

            Files.writeString(file, before + "\nwork_mem = 5MB\nmax_locks_per_transaction = 80\n");
            ReloadResponse applied = a.api().reload(request);
            assertThat(applied.failure()).isEmpty();
            assertThat(applied.errors()).isEmpty();
            assertThat(applied.pendingRestart()).containsExactly("max_locks_per_transaction");
            assertThat(a.sql("SHOW work_mem")).isEqualTo("5MB");

            Files.writeString(file, before + "\nwork_mem = plenty\n");
            ReloadResponse invalid = a.api().reload(request);
            assertThat(invalid.errors())
                    .singleElement()
                    .satisfies(error -> assertThat(error).contains("postgresql.conf:", "work_mem"));
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    @Tag("system")
    void cloneInheritsHigherLimitsOfPrimary() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.execute(1, 2, new CommandAction.Configure(Map.of("max_connections", "120")));
            a.execute(1, 3, new CommandAction.Restart("one"));

            b.execute(1, 1, a.followAction());

            assertThat(b.sql("SHOW max_connections")).isEqualTo("120");
            assertThat(parameters(b).digest()).isEqualTo(ServerParameters.digest(Map.of()));
            b.execute(1, 4, new CommandAction.Configure(Map.of("max_connections", "120")));
            assertThat(parameters(b).pendingRestart()).isEmpty();
        }
    }
}
