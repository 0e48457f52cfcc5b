package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests operator requests to reinitialize and restart individual nodes. */
class NodeMaintenancePlannerTest {

    private static final SyncQuorum ANY_1_OF_B = new SyncQuorum(1, Set.of(B));
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final FailoverScenario failoverScenario = new FailoverScenario();

    private FailoverDecision submit(OperatorRequest request) {
        failoverScenario.request = Optional.of(request);
        return failoverScenario.decide();
    }

    private FailoverDecision reinitialize(NodeId node) {
        return submit(new OperatorRequest.Reinitialize(
                failoverScenario.record.fencingToken().epoch(), "alice", node, "its disk was swapped"));
    }

    private FailoverDecision restart(NodeId node, boolean force) {
        return submit(new OperatorRequest.Restart(
                failoverScenario.record.fencingToken().epoch(), "alice", node, "one", TIMEOUT, force, "a new library"));
    }

    private FailoverDecision restart(NodeId node) {
        return restart(node, false);
    }

    /** Sets the results of earlier commands in the node's report. */
    private void reportMaintenance(NodeId node, Optional<FencingToken> clonedBy, Optional<String> lastRestartId) {
        failoverScenario.reportMaintenance(
                node, new NodeObservation.MaintenanceState(clonedBy, lastRestartId, Optional.empty(), Set.of()));
    }

    private void assertRejected(FailoverDecision decision, Rejection.Code code, String reason) {
        assertThat(decision.rejection().orElseThrow().code()).isEqualTo(code);
        assertThat(decision.rejection().orElseThrow().reason()).contains(reason);
        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.events())
                .singleElement()
                .satisfies(event -> assertThat(event.type()).isEqualTo(EventType.FAILOVER_REJECTED));
    }

    private static MaintenanceTasks.Restart.State restartState(FailoverDecision decision, NodeId node) {
        return Objects.requireNonNull(
                        decision.record().maintenanceTasks().restarts().get(node))
                .state();
    }

    @Test
    void reinitializesStandbyOnlyAfterItLeavesQuorum() {
        FailoverDecision requested = reinitialize(C);

        assertThat(requested.record().pendingReinit()).containsExactly(C);
        assertThat(requested.record().primaryState().desired()).isEqualTo(ANY_1_OF_B);
        assertThat(requested.record().primaryState().guaranteed()).isEqualTo(ANY_1);
        assertThat(requested.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Reinitialize);
        assertThat(requested.events())
                .anySatisfy(event -> assertThat(event.message()).contains("alice", "its disk was swapped"));

        failoverScenario.reportPrimary(A, 1, 100, ANY_1_OF_B);
        FailoverDecision narrowed = failoverScenario.decide();
        assertThat(narrowed.record().primaryState().guaranteed()).isEqualTo(ANY_1_OF_B);
        FencingToken since = requested.record().fencingToken();
        assertThat(narrowed.commands())
                .contains(new NodeCommand.Reinitialize(C, narrowed.record().fencingToken(), A, Optional.of(since)));
    }

    @Test
    void ignoresCloneFromBeforeRequest() {
        reportMaintenance(C, Optional.of(failoverScenario.record.fencingToken()), Optional.empty());
        reinitialize(C);
        failoverScenario.reportPrimary(A, 1, 100, ANY_1_OF_B);
        failoverScenario.reportFollowing(C, A, 1, 100);
        reportMaintenance(C, Optional.of(new FencingToken(1, 1)), Optional.empty());
        assertThat(failoverScenario.decide().record().pendingReinit()).containsExactly(C);

        reportMaintenance(C, Optional.of(failoverScenario.record.fencingToken()), Optional.empty());
        FailoverDecision cloned = failoverScenario.decide();

        assertThat(cloned.record().pendingReinit()).isEmpty();
        assertThat(cloned.record().maintenanceTasks().clones()).isEmpty();
        assertThat(cloned.events()).anyMatch(event -> event.type() == EventType.NODE_CLONED);
    }

    @Test
    void reinitializesBrokenStandbyImmediately() {
        failoverScenario.reportStopped(B, ServerRole.STANDBY, ServerState.CRASHED, false, 1, 90);
        failoverScenario.reportStopped(C, ServerRole.STANDBY, ServerState.CRASHED, false, 1, 90);

        FailoverDecision requested = reinitialize(C);

        assertThat(requested.rejection()).isEmpty();
        assertThat(requested.commands())
                .anyMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Reinitialize
                        && nodeCommand.node().equals(C));
        assertThat(requested.commands())
                .noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Follow
                        && nodeCommand.node().equals(C));
    }

    @Test
    void rejectsReinitializingPrimaryOrRequiredStandby() {
        assertRejected(reinitialize(A), Rejection.Code.NODE_IS_PRIMARY, "switch over");
        failoverScenario.markUnreachable(B);
        assertRejected(reinitialize(C), Rejection.Code.TOO_FEW_STANDBYS, "without c only [] would follow");
    }

    @Test
    void rejectsMaintenanceDuringFailover() {
        FailoverScenario failing = FailoverScenario.promoting();
        long epoch = failing.record.fencingToken().epoch();
        failing.request = Optional.of(new OperatorRequest.Reinitialize(epoch, "alice", C, ""));
        assertThat(failing.decide().rejection().orElseThrow().code()).isEqualTo(Rejection.Code.OPERATION_IN_PROGRESS);
        failing.request = Optional.of(new OperatorRequest.Restart(epoch, "alice", C, "one", TIMEOUT, true, ""));
        assertThat(failing.decide().rejection().orElseThrow().code()).isEqualTo(Rejection.Code.OPERATION_IN_PROGRESS);
    }

    @Test
    void reinitializesNodeThatBlocksRecovery() {
        FailoverScenario recovering = FailoverScenario.recovering();
        assertThat(recovering.record.phase()).isEqualTo(FailoverPhase.RECOVERING);
        recovering.request = Optional.of(new OperatorRequest.Reinitialize(
                recovering.record.fencingToken().epoch(), "alice", A, ""));
        assertThat(recovering.decide().commands())
                .anyMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Reinitialize
                        && nodeCommand.node().equals(A));
    }

    @Test
    void rejectsReinitializingDuringRecoveryWhilePrimaryIsDown() {
        FailoverScenario recovering = FailoverScenario.recovering();
        recovering.policy = FailoverScenario.policy(FailoverPolicy.Durability.QUORUM, FailoverPolicy.OnCrash.RESTART);
        recovering.reportStopped(B, ServerRole.PRIMARY, ServerState.CRASHED, false, 2, 110);
        recovering.reportDisconnected(C, 2, 110);
        recovering.request = Optional.of(new OperatorRequest.Reinitialize(
                recovering.record.fencingToken().epoch(), "alice", C, ""));

        FailoverDecision requested = recovering.decide();

        assertThat(requested.rejection().orElseThrow().code()).isEqualTo(Rejection.Code.PRIMARY_UNHEALTHY);
        assertThat(requested.record().pendingReinit()).doesNotContain(C);
    }

    @Test
    void discardsCloneTaskOfDeletedNode() {
        failoverScenario.reportStopped(C, ServerRole.STANDBY, ServerState.CRASHED, false, 1, 90);
        reinitialize(C);
        failoverScenario.members.removeIf(member -> member.id().equals(C));

        FailoverDecision gone = failoverScenario.decide();

        assertThat(gone.record().maintenanceTasks().clones()).isEmpty();
        assertThat(gone.record().pendingReinit())
                .containsExactly(C); // The node may be declared again with its existing data.
    }

    @Test
    void sendsNoFollowCommandDuringRestart() {
        assertThat(restart(C).commands())
                .containsOnlyOnce(new NodeCommand.Restart(C, failoverScenario.record.fencingToken(), "one"));

        failoverScenario.reportStopped(C, ServerRole.STANDBY, ServerState.STOPPED, false, 1, 100);
        failoverScenario.reportPrimary(A, 1, 100, ANY_1_OF_B);
        FailoverDecision down = failoverScenario.decide();
        assertThat(down.commands()).anyMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Restart);
        assertThat(down.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Follow);

        failoverScenario.reportFollowing(C, A, 1, 100);
        assertThat(restartState(failoverScenario.decide(), C)).isEqualTo(MaintenanceTasks.Restart.State.REQUESTED);
        reportMaintenance(C, Optional.empty(), Optional.of("one"));
        FailoverDecision done = failoverScenario.decide();

        assertThat(restartState(done, C)).isEqualTo(MaintenanceTasks.Restart.State.DONE);
        assertThat(done.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Restart);
        assertThat(done.events()).anyMatch(event -> event.type() == EventType.NODE_RESTARTED);
    }

    @Test
    void restartsOneServerAtATime() {
        restart(C);
        assertRejected(restart(B), Rejection.Code.OPERATION_IN_PROGRESS, "c is being restarted for alice");
    }

    @Test
    void restartsRequiredStandbyOnlyWithForce() {
        failoverScenario.markUnreachable(B);
        assertRejected(restart(C), Rejection.Code.TOO_FEW_STANDBYS, "only [] would follow");
        assertThat(restart(C, true).commands()).anyMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Restart);
    }

    @Test
    void keepsRestartingPrimaryWhileAgentIsReachable() {
        restart(A);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.STOPPED, true, 1, 100);
        failoverScenario.verdict = HealthStatus.UNHEALTHY;

        FailoverDecision down = failoverScenario.decide();

        assertThat(down.record().phase()).isEqualTo(FailoverPhase.STEADY);
        assertThat(down.commands())
                .contains(new NodeCommand.Restart(A, down.record().fencingToken(), "one"));
        assertThat(down.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Resume);

        failoverScenario.markUnreachable(A);
        FailoverDecision unreachable = failoverScenario.decide();
        assertThat(unreachable.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(restartState(unreachable, A)).isEqualTo(MaintenanceTasks.Restart.State.ABORTED);
    }

    @Test
    void replacesPrimaryAfterRestartTimeout() {
        restart(A);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.STOPPED, true, 1, 100);
        failoverScenario.advanceClock(TIMEOUT);

        FailoverDecision late = failoverScenario.decide();

        assertThat(late.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(restartState(late, A)).isEqualTo(MaintenanceTasks.Restart.State.ABORTED);
        assertThat(late.events()).anyMatch(event -> event.type() == EventType.NODE_RESTART_ABORTED);
    }

    @Test
    void abortsRestartAfterTimeout() {
        restart(C);
        failoverScenario.advanceClock(TIMEOUT);

        FailoverDecision late = failoverScenario.decide();

        assertThat(restartState(late, C)).isEqualTo(MaintenanceTasks.Restart.State.ABORTED);
        assertThat(late.commands()).noneMatch(nodeCommand -> nodeCommand instanceof NodeCommand.Restart);
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
    }
}
