package dev.holdfast.failover.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.failover.backup.FakeBackupAgent;
import dev.holdfast.failover.backup.RecoveryApiTestBase;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.ResultActions;

/** Tests restores that pause before their cutover. The primary is a, and b has the copy. */
class PausedRestoresApiTest extends RecoveryApiTestBase {

    private static final String PATH = "/api/v1/restores";
    private static final String CONFIRMED = "{\"confirm\": \"DB\"}";

    /** DB stands for the cluster's ID. */
    private ResultActions send(String scope, String path, String body) throws Exception {
        return mvc.perform(withBody(body.replace("DB", db.value()), withScope(scope, post(path))));
    }

    private OperationId startAndPause() throws Exception {
        startWithBackups(BACKUPS);
        return pause();
    }

    private OperationId pause() throws Exception {
        repository().add(BackupType.FULL, Optional.empty());
        OperationId id = accepted(send("admin", PATH, "{\"cluster\": \"DB\", \"pauseBeforeCutover\": true}"));
        runUntil(() -> operation(id).state() == OperationState.WAITING_FOR_OPERATOR);
        return id;
    }

    private ResultActions approve(OperationId id, String body) throws Exception {
        return send("admin", PATH + "/" + id + "/approve", body);
    }

    private void assertInstalledAfterApproval(OperationId id) throws Exception {
        approve(id, CONFIRMED).andExpect(status().isAccepted());
        assertThat(finish(id).state()).as(operation(id).outcome().orElseThrow()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(primary()).isEqualTo(agent("b").node);
        assertThat(agent("b").restoredBy).isPresent();
        assertThat(FakeBackupAgent.of(agent("b")).previews).isEmpty();
        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.StageRestore.class))
                .hasSize(1);
    }

    private void assertDiscarded(Operation ended, OperationState state, String outcome) {
        assertThat(ended.state()).isEqualTo(state);
        assertThat(ended.outcome().orElseThrow()).contains(outcome).endsWith("The cluster's data is unchanged.");
        assertThat(agent("b").staged).isEmpty();
        assertThat(CLUSTERS.epoch(db)).isEqualTo(1);
    }

    @Test
    void offersTheCopyAndInstallsItAfterApprovalEvenOnAnotherController() throws Exception {
        OperationId id = startAndPause();
        String host = CLUSTERS.store.read(
                view -> view.node(agent("b").node).orElseThrow().address().host());

        read(PATH + "/" + id)
                .andExpect(jsonPath("$.awaitingApproval").value(true))
                .andExpect(jsonPath("$.approvalDeadline").exists())
                .andExpect(jsonPath("$.preview.node").value(db + "-b"))
                .andExpect(jsonPath("$.preview.host").value(host))
                .andExpect(jsonPath("$.preview.port").value(5433))
                .andExpect(jsonPath("$.preview.uri").value("postgresql://" + host + ":5433/postgres"));
        operations().stop();

        assertInstalledAfterApproval(id);
        assertThat(operation(id).locks()).contains("nodes/" + db);
        read(PATH + "/" + id)
                .andExpect(jsonPath("$.awaitingApproval").value(false))
                .andExpect(jsonPath("$.preview").doesNotExist());
        approve(id, CONFIRMED).andExpect(jsonPath("$.code").value("operation-not-waiting"));
    }

    @Test
    void keepsWaitingAfterRejectedApprovals() throws Exception {
        OperationId id = startAndPause();

        send("operate", PATH + "/" + id + "/approve", CONFIRMED).andExpect(status().isForbidden());
        send("operate", "/api/v1/operations/" + id + "/confirm", "{}")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.detail", containsString("`holdfast approve " + id + "`")));
        approve(id, "{}").andExpect(jsonPath("$.code").value("confirmation-required"));
        approve(id, "{\"confirm\": \"other\"}").andExpect(jsonPath("$.code").value("confirmation-required"));
        send("admin", PATH + "/" + id + "/approve?dryRun=true", "{}").andExpect(status().isOk());
        send("admin", PATH, "{\"cluster\": \"DB\", \"confirm\": \"DB\"}")
                .andExpect(jsonPath("$.code").value("operation-in-progress"));
        CLUSTERS.setAdminState(agent("b").node, AdminState.MAINTENANCE);
        approve(id, CONFIRMED).andExpect(jsonPath("$.detail", containsString("Enable it")));
        CLUSTERS.setAdminState(agent("b").node, AdminState.ENABLED);
        agent("c").unreachable = true;
        approve(id, CONFIRMED).andExpect(jsonPath("$.detail", containsString(db + "-c")));
        agent("c").reconnect();
        OperationId drain = accepted(send("operate", "/api/v1/nodes/" + db + "-c/drain", "{}"));
        approve(id, CONFIRMED).andExpect(jsonPath("$.detail", containsString(drain.toString())));

        assertThat(operation(id).state()).isEqualTo(OperationState.WAITING_FOR_OPERATOR);
    }

    @Test
    void survivesFailoverAndSwitchoverWhileWaiting() throws Exception {
        OperationId id = startAndPause();

        failOver();
        agent("a").reconnect();
        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.HEALTHY);
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db));
        postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());
        reconcileUntil(
                () -> CLUSTERS.primary(db).record().primaryState().timeline() == 3 && CLUSTERS.isFullyRecovered(db));

        assertInstalledAfterApproval(id);
        assertThat(CLUSTERS.primary(db).record().primaryState().timeline()).isGreaterThan(3);
        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.ClosePreview.class))
                .extracting(request -> ((JobAction.ClosePreview) request.action()).replacedTimeline())
                .containsExactly(Optional.of(3));
    }

    @Test
    void failoverAfterTheApprovalFailsTheRestore() throws Exception {
        OperationId id = startAndPause();
        approve(id, CONFIRMED).andExpect(status().isAccepted());

        failOver();
        agent("a").reconnect();
        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.HEALTHY);

        assertThat(finish(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(agents()).allMatch(agent -> agent.restoredBy.isEmpty());
    }

    @Test
    void rejectsApprovalOnceTheClusterMayHaveUsedTheTimelineOfTheCopy() throws Exception {
        OperationId id = startAndPause();
        // As if earlier failovers had used up the spare timeline IDs.
        CLUSTERS.store.change(change -> {
            Operation restore = change.operation(id).orElseThrow();
            Map<String, Object> parameters = new HashMap<>(restore.parameters());
            parameters.put("reservedTimeline", 1);
            change.record(StoreFixtures.entry(EventType.OPERATION_STEP_STARTED));
            return change.put(restore.redefined(restore.locks(), parameters));
        });

        failOver();

        approve(id, CONFIRMED).andExpect(jsonPath("$.detail", containsString("has reached timeline 2")));
    }

    @Test
    void outlastsAnUnreachableAgentButNotTheDeadline() throws Exception {
        OperationId id = startAndPause();
        agent("b").unreachable = true;
        AtomicInteger rounds = new AtomicInteger();
        runUntil(() -> {
            skipTime(Duration.ofMinutes(1));
            return rounds.incrementAndGet() > 10;
        });
        read(PATH + "/" + id)
                .andExpect(jsonPath("$.awaitingApproval").value(true))
                .andExpect(jsonPath("$.preview").doesNotExist());
        agent("b").reconnect();

        skipTime(Duration.ofHours(24));
        fastForwardUntil(() -> operation(id).state().isFinal());

        assertDiscarded(operation(id), OperationState.FAILED, "not approved within 24 hours");
    }

    @Test
    void cancellationDiscardsTheCopy() throws Exception {
        OperationId id = startAndPause();

        cancel(id);

        approve(id, CONFIRMED).andExpect(jsonPath("$.code").value("operation-not-waiting"));
        assertDiscarded(finish(id), OperationState.CANCELLED, "Canceled on request");
    }

    @Test
    void reportsCopyThatCouldNotBeDiscardedAndDeletesItLater() throws Exception {
        OperationId id = startAndPause();
        deleteLeftoverCopies();
        assertThat(agent("b").staged).hasSize(1);
        agent("b").unreachable = true;

        cancel(id);
        fastForwardUntil(() -> operation(id).state().isFinal());

        assertThat(operation(id).outcome().orElseThrow()).contains("The recovered copy may remain", "unreachable");
        deleteLeftoverCopies();
        agent("b").reconnect();
        deleteLeftoverCopies();
        assertThat(agent("b").staged).isEmpty();
    }

    private void deleteLeftoverCopies() {
        TestControllers.named(controllers, "restore-copies").runOnce();
    }

    @Test
    void stopsNoServerIfTheCopyCannotBeInstalled() throws Exception {
        OperationId id = startAndPause();
        repository().failing.add(JobAction.ClosePreview.class);

        approve(id, CONFIRMED).andExpect(status().isAccepted());

        assertDiscarded(finish(id), OperationState.FAILED, "close-preview failed");
    }

    @Test
    void failsIfThePreviewStopsForGood() throws Exception {
        OperationId id = startAndPause();

        repository().failing.add(JobAction.OpenPreview.class);

        assertDiscarded(finish(id), OperationState.FAILED, "No space left on device");
    }

    @Test
    void newClusterNeedsNoConfirmation() throws Exception {
        CLUSTERS.declareBackups(db, Optional.of(BACKUPS), PostgresClusterSpec.Bootstrap.RESTORE);
        OperationId id = pause();

        approve(id, "").andExpect(status().isAccepted());

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
    }
}
