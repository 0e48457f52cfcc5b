package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests a switchover from {@code a} in which {@code c} is the preferred candidate. */
class SwitchoverPreparationTest {

    private static final SyncQuorum NEW_QUORUM = new SyncQuorum(1, Set.of(A, B));

    /** An LSN that is more than the maximum backlog ahead of the standbys. */
    private static final long FAR_AHEAD_LSN = 200 + CandidateSelector.MAX_BACKLOG_BYTES;

    private final FailoverScenario failoverScenario = new FailoverScenario();

    SwitchoverPreparationTest() {
        failoverScenario.setTraits(C, 5, false);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
    }

    private FencingToken fencingToken() {
        return failoverScenario.record.fencingToken();
    }

    /** Advances until the primary has been sent the command to stop. */
    private void prepare() {
        failoverScenario.decide();
        failoverScenario.reportPrepared(C, 1, 110);
        failoverScenario.reportFollowing(B, C, 1, 110);
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Fence(A, fencingToken(), NodeCommand.ShutdownMode.FAST));
    }

    private void stopPrimary() {
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 120);
    }

    @Test
    void stopsPrimaryOnceCandidateIsPreparedAndSurplusStandbyFollowsIt() {
        assertThat(failoverScenario.decide().commands())
                .containsExactly(
                        new NodeCommand.Prepare(C, fencingToken(), NEW_QUORUM),
                        new NodeCommand.Follow(B, fencingToken(), C));
        failoverScenario.reportPrepared(C, 1, 110);
        assertThat(failoverScenario.decide().commands()).containsExactly(new NodeCommand.Follow(B, fencingToken(), C));
        failoverScenario.reportFollowing(B, C, 1, 110);
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Fence(A, fencingToken(), NodeCommand.ShutdownMode.FAST));
    }

    @Test
    void rejectsRequestOfEndedOperation() {
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(
                1, "alice", Optional.empty(), "", Optional.of(new UUID(0, 1).toString()), false));

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.rejection().orElseThrow().code()).isEqualTo(Rejection.Code.NO_FAILOVER_IN_PROGRESS);
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.STEADY);
    }

    /** WAL that was received but not yet replayed also counts as backlog. */
    @Test
    void prefersCaughtUpStandbyOverLaggingOneWithHigherPriority() {
        failoverScenario.reportPrimary(A, 1, FAR_AHEAD_LSN, FailoverScenario.ANY_1);
        failoverScenario.reportFollowing(B, A, 1, FAR_AHEAD_LSN);
        failoverScenario.replayed = Optional.of(new Lsn(100));
        failoverScenario.reportFollowing(C, A, 1, FAR_AHEAD_LSN);
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Prepare(B, fencingToken(), new SyncQuorum(1, Set.of(A, C))));

        failoverScenario.replayed = Optional.empty();
        failoverScenario.reportPrepared(B, 1, FAR_AHEAD_LSN);
        failoverScenario.reportFollowing(C, A, 1, FAR_AHEAD_LSN);
        assertThat(failoverScenario.decide().commands())
                .as("the prepared candidate is kept")
                .contains(new NodeCommand.Follow(C, fencingToken(), B));
    }

    @Test
    void rejectsLaggingTargetUntilItCatchesUp() {
        failoverScenario.reportPrimary(A, 1, FAR_AHEAD_LSN, FailoverScenario.ANY_1);
        failoverScenario.reportFollowing(B, A, 1, FAR_AHEAD_LSN);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(C), ""));

        Rejection rejection = failoverScenario.decide().rejection().orElseThrow();
        assertThat(rejection.code()).isEqualTo(Rejection.Code.NO_CANDIDATE);
        assertThat(rejection.reason()).contains("c has ", "bytes of WAL to receive or replay");

        failoverScenario.reportFollowing(C, A, 1, FAR_AHEAD_LSN);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(C), ""));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void limitsWaitForSurplusStandby() {
        failoverScenario.decide();
        failoverScenario.reportPrepared(C, 1, 110);
        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(4));
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Fence(A, fencingToken(), NodeCommand.ShutdownMode.FAST));
    }

    @Test
    void doesNotRepointStandbysRequiredForQuorum() {
        SyncQuorum both = new SyncQuorum(2, Set.of(B, C));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(both, both, 1));
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Prepare(C, fencingToken(), new SyncQuorum(2, Set.of(A, B))));
    }

    @Test
    void doesNotStopPrimaryUntilCandidateIsPrepared() {
        failoverScenario.decide();
        failoverScenario.advanceClock(FailoverScenario.FENCE.minusMillis(1));
        assertThat(failoverScenario.decide().commands()).noneMatch(NodeCommand.Fence.class::isInstance);
        failoverScenario.advanceClock(Duration.ofMillis(1));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(decision.record().primaryState().primary()).isEqualTo(A);
    }

    /** Lets half of the fence timeout pass while the primary serves, and returns the resulting phase. */
    private FailoverPhase keepServing() {
        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(2));
        failoverScenario.reportPrimary(A, 1, 110, FailoverScenario.ANY_1);
        failoverScenario.reportPrepared(C, 1, 110);
        return failoverScenario.decide().record().phase();
    }

    @Test
    void completesAfterCheckpointThatOutlastsFenceTimeout() {
        prepare();
        for (int i = 0; i < 3; i++) {
            assertThat(keepServing()).isEqualTo(FailoverPhase.FENCING);
        }
        stopPrimary();
        failoverScenario.reportPrepared(C, 1, 120);

        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void blocksWritesForAtMostFenceTimeoutAfterLongCheckpoint() {
        prepare();
        keepServing();
        keepServing();
        stopPrimary();
        failoverScenario.advanceClock(FailoverScenario.FENCE);

        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(failoverScenario.record.primaryState().primary()).isEqualTo(A);
    }

    @Test
    void abortsIfPrimaryNeverStops() {
        prepare();
        for (int i = 0; i < 6; i++) {
            assertThat(keepServing()).isEqualTo(FailoverPhase.FENCING);
        }

        assertThat(keepServing()).isNotEqualTo(FailoverPhase.FENCING);
        assertThat(failoverScenario.record.primaryState().primary()).isEqualTo(A);
    }

    @Test
    void promotesCandidateOnceItHasFinalWalRecord() {
        prepare();
        stopPrimary();
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Prepare(C, fencingToken(), NEW_QUORUM));
        failoverScenario.reportPrepared(C, 1, 120);
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().primaryState().primary()).isEqualTo(C);
        assertThat(decision.record().primaryState().desired()).isEqualTo(NEW_QUORUM);
        assertThat(decision.commands()).containsExactly(new NodeCommand.Promote(C, fencingToken(), NEW_QUORUM));
    }

    @Test
    void detachesAllStandbysIfCandidateLacksFinalWal() {
        prepare();
        stopPrimary();
        NodeObservation stopped = Objects.requireNonNull(failoverScenario.reports.get(A));
        failoverScenario.reports.put(A, stopped.with(new NodeObservation.Freshness(Duration.ofMillis(200), false)));
        failoverScenario.reportPrepared(C, 1, 110);
        assertThat(nodesToDetach(failoverScenario.decide())).containsExactly(C, B);
        failoverScenario.reportDetached(C, 1, 110);
        failoverScenario.reportDetached(B, 1, 115);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    @Test
    void detachesAllStandbysAfterUncleanShutdown() {
        prepare();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);
        assertThat(nodesToDetach(failoverScenario.decide())).containsExactlyInAnyOrder(B, C);
        failoverScenario.reportDetached(C, 1, 110);
        assertThat(nodesToDetach(failoverScenario.decide())).containsExactly(B);
        failoverScenario.reportDetached(B, 1, 110);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void detachesAllStandbysAfterHalfOfTimeout() {
        prepare();
        stopPrimary();
        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(2));
        assertThat(nodesToDetach(failoverScenario.decide())).containsExactly(C, B);
    }

    @Test
    void keepsReturningFormerPrimaryInQuorum() {
        prepare();
        stopPrimary();
        failoverScenario.reportPrepared(C, 1, 120);
        failoverScenario.decide();
        stopPrimary();
        failoverScenario.reportFollowing(B, C, 2, 130);
        failoverScenario.reportPrimary(
                C, 2, 130, new NodeObservation.Sender(NEW_QUORUM, Lsn.ZERO, Map.of(B, new Lsn(130))));
        failoverScenario.verdict = HealthStatus.HEALTHY;
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.VERIFYING);
        assertThat(failoverScenario.record.primaryState().desired()).isEqualTo(NEW_QUORUM);

        failoverScenario.markUnreachable(A);
        assertThat(failoverScenario.decide().record().primaryState().desired()).isEqualTo(new SyncQuorum(1, Set.of(B)));
    }

    private static List<NodeId> nodesToDetach(FailoverDecision decision) {
        return decision.commands().stream()
                .filter(NodeCommand.Detach.class::isInstance)
                .map(NodeCommand::node)
                .toList();
    }
}
