package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.ResultActions;

/** Tests PostgreSQL restarts through the API, with the operation and primary reconcilers and fake agents. */
class ServerRestartApiTest extends FailoverApiTestBase {

    @BeforeEach
    void runOperations() {
        startControllers();
    }

    private NodeId node(String letter) {
        return FakeClusters.node(db, letter);
    }

    private static OperationId acceptedOperationId(ResultActions response) throws Exception {
        String body = response.andExpect(status().isAccepted())
                .andReturn()
                .getResponse()
                .getContentAsString();
        return new OperationId(UUID.fromString(JsonPath.read(body, "$.id")));
    }

    private Operation awaitCompletion(OperationId id) {
        reconcileUntil(() -> operation(id).state().isFinal());
        return operation(id);
    }

    private static Operation operation(OperationId id) {
        return CLUSTERS.store.read(view -> view.operation(id).orElseThrow());
    }

    private boolean isRestarted(String letter) {
        return CLUSTERS.agent(db, letter).receivedCommands.stream()
                .anyMatch(command -> command.action() instanceof CommandAction.Restart);
    }

    @Test
    void rollingRestartRestartsStandbysFirstAndPrimaryAfterSwitchover() throws Exception {
        awaitSteady();

        Operation operation = awaitCompletion(
                acceptedOperationId(postAs("operate", "/rolling-restart", "{\"reason\": \"a new library\"}")));

        assertThat(operation.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(operation.outcome())
                .hasValueSatisfying(outcome -> assertThat(outcome).contains("3 PostgreSQL servers were restarted"));
        assertThat(List.of(isRestarted("a"), isRestarted("b"), isRestarted("c")))
                .containsOnly(true);
        assertThat(CLUSTERS.primary(db).record().primaryState().primary()).isNotEqualTo(node("a"));
        assertThat(CLUSTERS.eventTypes(db))
                .containsSubsequence(
                        EventType.NODE_RESTARTED,
                        EventType.NODE_RESTARTED,
                        EventType.FAILOVER_STARTED,
                        EventType.FAILOVER_COMPLETED,
                        EventType.NODE_RESTARTED,
                        EventType.OPERATION_SUCCEEDED);
    }

    @Test
    void externalRestartHoldsTheClusterUntilItIsConfirmed() throws Exception {
        awaitSteady();

        OperationId id = acceptedOperationId(
                postAs("operate", "/rolling-restart", "{\"external\": true, \"nodes\": [\"" + node("a") + "\"]}"));
        reconcileUntil(() -> operation(id).state() == OperationState.WAITING_FOR_OPERATOR);

        assertThat(CLUSTERS.primary(db).record().primaryState().primary()).isNotEqualTo(node("a"));
        assertThat(CLUSTERS.primary(db).holds()).extracting(Hold::type).containsExactly(Hold.Type.EXTERNAL_RESTART);
        postAs("operate", "/rolling-restart", "{}").andExpect(status().isConflict());
        mvc.perform(withScope("operate", post("/api/v1/operations/" + id + "/confirm")))
                .andExpect(status().isAccepted());
        assertThat(awaitCompletion(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(isRestarted("a")).isFalse();
    }

    @Test
    void restartsPrimaryInPlace() throws Exception {
        awaitSteady();

        Operation operation = awaitCompletion(acceptedOperationId(mvc.perform(withBody(
                "{\"primary\": \"IN_PLACE\"}",
                withScope("operate", post("/api/v1/nodes/" + node("a") + "/restart"))))));

        assertThat(operation.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(isRestarted("a")).isTrue();
        assertThat(CLUSTERS.epoch(db)).isEqualTo(1);
        mvc.perform(withScope("read", get(path("/primary"))))
                .andExpect(jsonPath("$.restarts[?(@.node == '%s')].state", node("a"))
                        .value("DONE"));
    }

    @Test
    void failsRollingRestartWhenRestartTimesOut() throws Exception {
        awaitSteady();
        CLUSTERS.agent(db, "b").failsRestart = true;

        Operation operation = awaitCompletion(
                acceptedOperationId(postAs("operate", "/rolling-restart", "{\"restartTimeout\": \"300ms\"}")));

        assertThat(operation.state()).isEqualTo(OperationState.FAILED);
        assertThat(operation.outcome())
                .hasValueSatisfying(outcome -> assertThat(outcome)
                        .contains("restart-server of " + node("b") + " failed", "the timeout expired"));
        assertThat(isRestarted("c")).isFalse();
        assertThat(isRestarted("a")).isFalse();
        assertThat(CLUSTERS.epoch(db)).isEqualTo(1);
    }

    @Test
    void doesNotRetryCanceledSwitchover() throws Exception {
        awaitSteady();
        OperationId restart = acceptedOperationId(mvc.perform(
                withBody("{}", withScope("operate", post("/api/v1/nodes/" + node("a") + "/restart")))));
        reconcileUntil(() -> CLUSTERS.epoch(db) == 2);

        postAs("operate", "/failover/cancel", "").andExpect(status().isAccepted());
        Operation operation = awaitCompletion(restart);

        assertThat(operation.state()).isEqualTo(OperationState.FAILED);
        assertThat(operation.outcome())
                .hasValueSatisfying(outcome -> assertThat(outcome).contains("was canceled"));
        assertThat(isRestarted("a")).isFalse();
        assertThat(CLUSTERS.primary(db).record().primaryState().primary()).isEqualTo(node("a"));
        assertThat(CLUSTERS.epoch(db)).isEqualTo(3);
    }

    @Test
    void rejectsSwitchoverDuringRollingRestart() throws Exception {
        awaitSteady();
        OperationId restart = acceptedOperationId(postAs("operate", "/rolling-restart", "{}"));

        assertRejected("/switchover", "{}", "OPERATION_IN_PROGRESS", "ROLLING_RESTART");
        postAs("operate", "/failover?dryRun=true", "{}").andExpect(status().isOk());

        assertThat(awaitCompletion(restart).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void explainsRejections() throws Exception {
        awaitSteady();
        postAs("operate", "/rolling-restart", "{\"maxUnavailable\": 2}")
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("maxUnavailable"));
        mvc.perform(withScope("operate", post(path("/rolling-restart")).queryParam("dryRun", "true")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.steps[0].kind").value("await-standbys"))
                .andExpect(jsonPath("$.steps[7].kind").value("switch-over"));
        postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());
        postAs("operate", "/rolling-restart", "{}")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("cluster-not-ready"))
                .andExpect(jsonPath("$.detail", containsString("failover phase is FENCING")));
    }
}
