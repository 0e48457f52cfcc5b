package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.OnCrash;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackCheckTest {

    private static final NodeConditions AHEAD =
            NodeConditions.NONE.withProblems(List.of(new NodeProblem(NodeProblem.Type.AHEAD_OF_PRIMARY, "is ahead")));

    private final FailoverScenario failoverScenario = new FailoverScenario();

    @BeforeEach
    void crashEveryNode() {
        failoverScenario.policy = FailoverScenario.policy(Durability.QUORUM, OnCrash.RESTART);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        failoverScenario.markUnreachable(B);
        failoverScenario.markUnreachable(C);
    }

    private List<NodeCommand> resumeCommands() {
        return failoverScenario.decide().commands().stream()
                .filter(NodeCommand.Resume.class::isInstance)
                .toList();
    }

    @Test
    void startsThePrimaryOnlyAfterAStandbyHasReportedItsPosition() {
        assertThat(resumeCommands()).isEmpty();
        failoverScenario.reportStopped(B, ServerRole.STANDBY, ServerState.STARTING, false, 0, 0);
        assertThat(resumeCommands()).isEmpty();

        failoverScenario.reportDisconnected(B, 1, 150);

        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(150));
    }

    @Test
    void requiresTheHighestPositionOnThePrimarysTimeline() {
        failoverScenario.reportDisconnected(B, 1, 150);
        failoverScenario.reportDisconnected(C, 1, 170);
        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(170));

        failoverScenario.reportDisconnected(C, 2, 170);
        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(150));
    }

    @Test
    void doesNotWaitForStandbysThatHaveNoData() {
        failoverScenario.reportStopped(B, ServerRole.STANDBY, ServerState.ABSENT, false, 0, 0);
        assertThat(resumeCommands()).as("c may be ahead").isEmpty();
        failoverScenario.reportStopped(C, ServerRole.STANDBY, ServerState.ABSENT, false, 0, 0);

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void doesNotWaitForeverForAStandbyThatCannotStart() {
        failoverScenario.reportStopped(C, ServerRole.STANDBY, ServerState.FENCED, false, 0, 0);
        reportDownFor(B, ServerState.STARTING, 9);
        assertThat(resumeCommands()).isEmpty();

        reportDownFor(B, ServerState.STARTING, 10);

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void doesNotWaitForStandbysThatWereRemovedFromTheCluster() {
        failoverScenario.members.removeIf(member -> !member.id().equals(A));

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void waitsForEveryStartingStandbyWhateverTheAgeOfItsAgent() {
        failoverScenario.uptime = Duration.ofDays(1);
        reportDownFor(B, ServerState.CRASHED, 0);
        reportDownFor(C, ServerState.STARTING, 0);
        assertThat(resumeCommands()).isEmpty();

        failoverScenario.reportDisconnected(B, 1, 150);
        assertThat(resumeCommands()).as("c may be the only one that is ahead").isEmpty();

        reportDownFor(C, ServerState.STARTING, 1);
        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(150));
    }

    @Test
    void fencesAndReplacesPrimaryThatAStandbyIsAheadOf() {
        reportRunningWithoutStandbys();
        reportAhead(B);
        failoverScenario.reportDisconnected(C, 1, 150);
        assertThat(failoverScenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);

        assertThat(failoverScenario.decide().commands()).anyMatch(RollbackCheckTest::fencesA);
        assertThat(failoverScenario.record.activeFailover().orElseThrow().cause())
                .isEqualTo("a was rolled back, and lacks WAL that it had sent to [b]");

        // The final position of a primary that was rolled back proves nothing.
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 100);
        failoverScenario.reportDetached(C, 1, 150);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);

        failoverScenario.reportDetached(B, 1, 170);
        assertThat(failoverScenario.decide().events())
                .anyMatch(event ->
                        event.evidence().getOrDefault("dataLossSummary", "").contains("a was rolled back"));
        assertThat(failoverScenario.record.primaryState().primary()).isEqualTo(B);
        assertThat(failoverScenario.record.drift().rollback()).isEmpty();
    }

    @Test
    void keepsRolledBackPrimaryFencedWhileFailoverIsPausedAndEvidenceIsUnreachable() {
        failoverScenario.paused = true;
        reportRunningWithoutStandbys();
        reportAhead(B);
        assertThat(failoverScenario.decide().commands()).anyMatch(RollbackCheckTest::fencesA);

        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        failoverScenario.markUnreachable(B);
        failoverScenario.reportDisconnected(C, 1, 50);
        assertThat(resumeCommands()).isEmpty();

        failoverScenario.members.removeIf(member -> member.id().equals(B));
        assertThat(resumeCommands()).hasSize(1);
    }

    @Test
    void leavesTheChoiceToAnOperatorIfBothHistoriesMayHaveAcknowledgedWrites() {
        failoverScenario.reportPrimary(A, 1, 200, FailoverScenario.ANY_1);
        failoverScenario.reportFollowing(C, A, 1, 200);
        reportAhead(B);
        assertThat(failoverScenario.decide().commands()).anyMatch(RollbackCheckTest::fencesA);

        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        failoverScenario.reportDisconnected(C, 1, 200);
        failoverScenario.advanceClock(Duration.ofSeconds(2));
        assertThat(failoverScenario.decide().blockedReason().map(Rejection::code))
                .contains(Rejection.Code.FORKED_TIMELINE);

        failoverScenario.request =
                Optional.of(new OperatorRequest.Failover(1, "alice", Optional.of(B), true, "keep b"));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void keepsPrimaryIfTheNodeThatIsAheadWasNeverASynchronousStandby() {
        NodeId joining = new NodeId("d");
        failoverScenario.members.add(FailoverScenario.member(joining));
        failoverScenario.reportPrimary(A, 1, 100, FailoverScenario.ANY_1);
        failoverScenario.reportFollowing(B, A, 1, 100);
        failoverScenario.reportFollowing(C, A, 1, 100);
        reportAhead(joining);

        assertThat(failoverScenario.decide().commands()).noneMatch(RollbackCheckTest::fencesA);
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void standbyOutsideTheQuorumThatIsAheadMakesDataLossUnknownAndIsNotPromoted() {
        NodeId outside = new NodeId("d");
        failoverScenario.members.add(FailoverScenario.member(outside));
        PrimaryState state = failoverScenario.record.primaryState();
        failoverScenario.record = failoverScenario.record.with(
                state.with().potentialStandbys(Set.of(outside)).build());
        failoverScenario.reportPrimary(A, 1, 100, FailoverScenario.ANY_1);
        failoverScenario.reportFollowing(B, A, 1, 100);
        failoverScenario.reportFollowing(C, A, 1, 100);
        reportAhead(outside);
        assertThat(failoverScenario.readiness().status()).isEqualTo(FailoverReadiness.Status.AT_RISK);
        assertThat(failoverScenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);

        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.withNodeConditions(AHEAD, () -> failoverScenario.reportDetached(outside, 1, 170));
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    @Test
    void asyncStandbyThatIsAheadIsPromotedOnlyIfAnOperatorAllowsDataLoss() {
        FailoverScenario async = AsyncDecisionsTest.leased();
        async.withNodeConditions(AHEAD, () -> async.reportDisconnected(B, 1, 170));
        assertThat(async.readiness().status()).isEqualTo(FailoverReadiness.Status.AT_RISK);
        assertThat(async.readiness().candidate()).contains(C);

        async.request = Optional.of(new OperatorRequest.Failover(1, "alice", Optional.of(B), true, "keep b"));
        async.decide();
        async.request = Optional.empty();
        async.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        async.withNodeConditions(AHEAD, () -> async.reportDetached(B, 1, 170));
        async.reportDetached(C, 1, 100);
        assertThat(async.decide().record().primaryState().primary()).isEqualTo(B);
    }

    private static boolean fencesA(NodeCommand command) {
        return command instanceof NodeCommand.Fence fence && fence.node().equals(A);
    }

    private void reportRunningWithoutStandbys() {
        failoverScenario.reportPrimary(
                A, 1, 100, new NodeObservation.Sender(FailoverScenario.ANY_1, Lsn.ZERO, Map.of()));
    }

    private void reportAhead(NodeId node) {
        failoverScenario.withNodeConditions(AHEAD, () -> failoverScenario.reportDisconnected(node, 1, 170));
    }

    private void reportDownFor(NodeId node, ServerState state, int startTimeouts) {
        Duration time = failoverScenario.policy.timing().start().multipliedBy(startTimeouts);
        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withPositionUnknownFor(time),
                () -> failoverScenario.reportStopped(node, ServerRole.STANDBY, state, false, 0, 0));
    }
}
