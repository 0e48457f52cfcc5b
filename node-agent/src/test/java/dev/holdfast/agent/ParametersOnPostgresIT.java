package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.OrderOutcome;
import dev.holdfast.api.agent.ReloadAnswer;
import dev.holdfast.api.agent.ReloadRequest;
import dev.holdfast.model.replication.NodeParameters;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.topology.ClusterId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Declared parameters on a real server: taken up, waiting for a restart, and taken back. */
class ParametersOnPostgresIT {

    private static final Map<String, String> GOOD = Map.of("work_mem", "8MB");
    private static final Map<String, String> NEEDS_A_RESTART = Map.of("work_mem", "8MB", "max_connections", "60");

    @TempDir
    private Path folder;

    private static NodeParameters parameters(AgentUnderTest agent) {
        return agent.report().parameters().orElseThrow();
    }

    private static OrderAnswer refused(AgentUnderTest agent, long step, Map<String, String> parameters) {
        OrderAnswer answer = agent.api().order(agent.order(1, step, new OrderAction.Configure(parameters)));
        assertThat(answer.outcome()).isEqualTo(OrderOutcome.FAILED);
        assertThat(parameters(agent).refused().orElseThrow().digest()).isEqualTo(ServerParameters.digest(parameters));
        return answer;
    }

    @Test
    void whatCanBeReloadedIsInForceAtOnceAndTheRestAfterARestart() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(Map.of()));

            a.obey(1, 2, new OrderAction.Configure(GOOD));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(a.sql("SHOW shared_buffers")).isEqualTo("16MB"); // The agent's own stay.
            assertThat(a.obey(1, 3, new OrderAction.Configure(GOOD)).detail()).isEqualTo("holds already");

            a.obey(1, 4, new OrderAction.Configure(NEEDS_A_RESTART));
            assertThat(parameters(a).pendingRestart()).containsExactly("max_connections");
            assertThat(parameters(a).ceilings()).containsEntry("max_connections", 100L);
            a.obey(1, 5, new OrderAction.Restart("one"));
            assertThat(parameters(a).pendingRestart()).isEmpty();
            assertThat(parameters(a).ceilings()).containsEntry("max_connections", 60L);
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(NEEDS_A_RESTART));

            a.stopAgent();
            a.start();
            a.awaitProbe("/primary", 200);
            a.obey(1, 6, new OrderAction.Configure(Map.of()));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("4MB");
            assertThat(parameters(a).pendingRestart()).containsExactly("max_connections");
        }
    }

    @Test
    @Tag("system")
    void whatTheServerCannotBeRunWithIsTakenBackAndNamed() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, new OrderAction.Configure(GOOD));

            assertThat(refused(a, 3, Map.of("work_mem", "plenty")).detail()).contains("work_mem", "plenty");
            assertThat(refused(a, 4, Map.of("wrok_mem", "8MB")).detail()).contains("wrok_mem");
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(a.sql("SELECT count(*) FROM pg_file_settings WHERE error IS NOT NULL"))
                    .isEqualTo("0");

            // Each is right by itself; only a start shows that they don't go together.
            Map<String, String> together = Map.of("max_connections", "6", "superuser_reserved_connections", "6");
            a.obey(1, 5, new OrderAction.Configure(together));
            a.obey(1, 6, new OrderAction.Restart("one"));

            NodeParameters after = parameters(a);
            assertThat(after.refused().orElseThrow().digest()).isEqualTo(ServerParameters.digest(together));
            assertThat(after.refused().get().reason()).contains("superuser_reserved_connections");
            assertThat(after.digest()).isEqualTo(ServerParameters.digest(GOOD));
            assertThat(a.sql("SHOW max_connections")).isEqualTo("100");
            a.awaitProbe("/primary", 200);
            assertThat(a.report().restartedFor()).contains("one");
        }
    }

    @Test
    @Tag("system")
    void whatCannotBeTakenUpForAnotherReasonIsNotRefused() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs())
                .with("holdfast.agent.postgres.call-timeout", "1s")
                .start()) {
            a.obey(1, 1, new OrderAction.Create());
            Path file = a.data().resolve("postgresql.conf");
            String original = Files.readString(file);
            Files.writeString(file, original + "primary_conninfo = 'host=nowhere'\n");

            assertThat(a.api()
                            .order(a.order(1, 2, new OrderAction.Configure(GOOD)))
                            .outcome())
                    .isEqualTo(OrderOutcome.FAILED);
            assertThat(parameters(a).refused()).isEmpty();
            assertThat(parameters(a).digest()).isNotEqualTo(ServerParameters.digest(GOOD));

            Files.writeString(file, original);
            a.obey(1, 2, new OrderAction.Configure(GOOD));
            assertThat(a.sql("SHOW work_mem")).isEqualTo("8MB");
            assertThat(parameters(a).digest()).isEqualTo(ServerParameters.digest(GOOD));
        }
    }

    @Test
    void whatSomebodyEditedComesIntoForceWhenItIsAskedFor() throws Exception {
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, PostgresForAgents.programs()).start()) {
            a.obey(1, 1, new OrderAction.Create());
            ReloadRequest request = new ReloadRequest(new ClusterId("orders"), a.node);
            Path file = a.data().resolve("postgresql.conf");
            String before = Files.readString(file);

            Files.writeString(file, before + "\nwork_mem = 5MB\nmax_locks_per_transaction = 80\n");
            ReloadAnswer taken = a.api().reload(request);
            assertThat(taken.failure()).isEmpty();
            assertThat(taken.errors()).isEmpty();
            assertThat(taken.pendingRestart()).containsExactly("max_locks_per_transaction");
            assertThat(a.sql("SHOW work_mem")).isEqualTo("5MB");

            Files.writeString(file, before + "\nwork_mem = plenty\n");
            ReloadAnswer wrong = a.api().reload(request);
            assertThat(wrong.errors())
                    .singleElement()
                    .satisfies(error -> assertThat(error).contains("postgresql.conf:", "work_mem"));
            a.awaitProbe("/primary", 200);
        }
    }

    @Test
    @Tag("system")
    void aCloneStartsWithWhatItsPrimaryHasMoreOf() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.obey(1, 2, new OrderAction.Configure(Map.of("max_connections", "120")));
            a.obey(1, 3, new OrderAction.Restart("one"));

            b.obey(1, 1, a.followed());

            assertThat(b.sql("SHOW max_connections")).isEqualTo("120");
            assertThat(parameters(b).digest()).isEqualTo(ServerParameters.digest(Map.of()));
            b.obey(1, 4, new OrderAction.Configure(Map.of("max_connections", "120")));
            assertThat(parameters(b).pendingRestart()).isEmpty();
        }
    }
}
