package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout.Stage;
import dev.holdfast.model.topology.PostgresClusterSpec.PrimaryUpdateStrategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.ResultActions;

/** Tests the rollout of declared parameters to fake servers, and its status in the API. */
class ParametersApiTest extends FailoverApiTestBase {

    private Optional<Stage> stage() {
        return CLUSTERS.primary(db).record().maintenanceTasks().rollout().map(rollout -> rollout.stage());
    }

    private boolean wasConfigured(String letter) {
        return CLUSTERS.agent(db, letter).receivedCommands.stream()
                .anyMatch(command -> command.action() instanceof CommandAction.Configure);
    }

    private ResultActions getParameters() throws Exception {
        return mvc.perform(withScope("read", get(path("/parameters")))).andExpect(status().isOk());
    }

    @Test
    void appliesDeclaredParametersToEveryServer() throws Exception {
        awaitSteady();
        getParameters()
                .andExpect(jsonPath("$.rollout").doesNotExist())
                .andExpect(jsonPath("$.nodes[0].current").value(true));

        CLUSTERS.declareParameters(db, Map.of("work_mem", "8MB"));
        getParameters()
                .andExpect(jsonPath("$.declared.work_mem").value("8MB"))
                .andExpect(jsonPath("$.nodes[0].current").value(false));
        reconcileUntil(() -> stage().equals(Optional.of(Stage.DONE)));

        getParameters()
                .andExpect(jsonPath("$.rollout.stage").value("DONE"))
                .andExpect(jsonPath("$.nodes.length()").value(3))
                .andExpect(jsonPath("$.nodes[0].current").value(true))
                .andExpect(jsonPath("$.nodes[2].current").value(true));
        assertThat(CLUSTERS.eventTypes(db))
                .containsSubsequence(EventType.PARAMETERS_ROLLOUT_STARTED, EventType.PARAMETERS_ROLLED_OUT);
    }

    @Test
    void stopsRolloutAtFirstStandbyAndNamesInvalidParameter() throws Exception {
        awaitSteady();
        CLUSTERS.agent(db, "b").rejectedParameter = "wrok_mem";

        CLUSTERS.declareParameters(db, Map.of("wrok_mem", "8MB"));
        reconcileUntil(() -> stage().equals(Optional.of(Stage.STOPPED)));

        getParameters()
                .andExpect(jsonPath("$.rollout.detail", containsString("wrok_mem is invalid")))
                .andExpect(jsonPath("$.nodes[1].parameters.rejected.reason").value("wrok_mem is invalid"));
        assertThat(wasConfigured("c")).isFalse();
        assertThat(wasConfigured("a")).isFalse();
        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.PARAMETERS_REJECTED);
    }

    @Test
    void switchesOverOnceToApplyParameterThatNeedsRestart() {
        awaitSteady();

        CLUSTERS.declareParameters(db, Map.of("shared_buffers", "1GB"));
        reconcileUntil(() -> stage().equals(Optional.of(Stage.DONE)));

        assertThat(CLUSTERS.primary(db).record().primaryState().primary()).isEqualTo(CLUSTERS.agent(db, "b").node);
        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.FAILOVER_STARTED);
    }

    @Test
    void leavesSwitchoverToOperatorWhileUpdatesAreSupervised() {
        awaitSteady();
        CLUSTERS.declareParameters(db, Map.of("shared_buffers", "1GB"), PrimaryUpdateStrategy.SUPERVISED);

        reconcileUntil(() -> CLUSTERS.eventTypes(db).contains(EventType.PARAMETERS_ROLLOUT_WAITING));
        AtomicInteger rounds = new AtomicInteger();
        reconcileUntil(() -> rounds.incrementAndGet() > 10);
        assertThat(CLUSTERS.eventTypes(db)).doesNotContain(EventType.FAILOVER_STARTED);

        CLUSTERS.declareParameters(db, Map.of("shared_buffers", "1GB"), PrimaryUpdateStrategy.UNSUPERVISED);
        reconcileUntil(() -> stage().equals(Optional.of(Stage.DONE)));
    }

    @Test
    void showsErrorForUnreachableAgent() throws Exception {
        awaitSteady();
        CLUSTERS.agent(db, "c").crash();
        getParameters()
                .andExpect(jsonPath("$.nodes[2].error", containsString("is unreachable")))
                .andExpect(jsonPath("$.nodes[2].current").value(false));
    }

    @Test
    void reloadsEveryServerOnRequest() throws Exception {
        awaitSteady();
        CLUSTERS.agent(db, "a").editedSettings = List.of("max_connections");
        CLUSTERS.agent(db, "c").crash();

        mvc.perform(withScope("operate", post(path("/reload?dryRun=true"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.nodes.length()").value(3))
                .andExpect(jsonPath("$.nodes[0].result").doesNotExist());
        assertThat(CLUSTERS.eventTypes(db)).doesNotContain(EventType.CONFIGURATION_RELOADED);

        mvc.perform(withScope("operate", post(path("/reload"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.nodes[0].result.pendingRestart[0]").value("max_connections"))
                .andExpect(jsonPath("$.nodes[1].result.pendingRestart").isEmpty())
                .andExpect(jsonPath("$.nodes[2].error", containsString("is unreachable")));
        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.CONFIGURATION_RELOADED);
        mvc.perform(withScope("read", post(path("/reload")))).andExpect(status().isForbidden());
    }
}
