package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that an eligible standby streams missing WAL from another standby if none has every acknowledged write. */
class StandbyCatchUpTest {

    private static final NodeId D = new NodeId("d");

    /**
     * Both standbys have detached from the failed primary. {@code b} is ahead but ineligible, and {@code c} lacks ten
     * bytes.
     */
    private static FailoverScenario eligibleStandbyBehind() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        return failoverScenario;
    }

    private static FailoverScenario catchingUp() {
        FailoverScenario failoverScenario = eligibleStandbyBehind();
        failoverScenario.decide();
        return failoverScenario;
    }

    @Test
    void eligibleStandbyCatchesUpFromIneligibleOneAndDetaches() {
        FailoverScenario failoverScenario = eligibleStandbyBehind();
        FailoverDecision started = failoverScenario.decide();
        assertThat(started.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(started.commands())
                .containsExactly(new NodeCommand.Follow(C, started.record().fencingToken(), B));
        assertThat(started.events()).extracting(FailoverEvent::type).containsExactly(EventType.STANDBY_CATCHING_UP);

        failoverScenario.reportFollowing(C, B, 1, 95);
        FailoverDecision inProgress = failoverScenario.decide();
        assertThat(inProgress.hasChanges()).isFalse();
        assertThat(inProgress.commands()).isEmpty();
        assertThat(inProgress.blockedReason()).get().satisfies(rejection -> {
            assertThat(rejection.code()).isEqualTo(Rejection.Code.CANDIDATE_BEHIND);
            assertThat(rejection.reason()).contains("c is streaming missing WAL from b");
        });

        failoverScenario.reportFollowing(C, B, 1, 100);
        FailoverDecision finished = failoverScenario.decide();
        // From here on, a delayed follow command is rejected as stale.
        assertThat(finished.record().fencingToken())
                .isGreaterThan(started.record().fencingToken());
        assertThat(finished.commands())
                .containsExactly(
                        new NodeCommand.Detach(C, finished.record().fencingToken(), new SyncQuorum(1, Set.of(A, B))));

        failoverScenario.reportDetached(C, 1, 100);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void requestedTargetCatchesUpFromMostAdvancedStandby() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.request =
                Optional.of(new OperatorRequest.Failover(1, "alice", Optional.of(C), false, "a drill"));
        failoverScenario.decide();
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.reportDetached(B, 1, 110);

        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Follow(C, failoverScenario.record.fencingToken(), B));
    }

    /** {@code c} was down long enough to leave the quorum, and is back when the primary fails. */
    private static FailoverScenario standbyOutsideQuorum() {
        FailoverScenario failoverScenario = new FailoverScenario();
        SyncQuorum one = new SyncQuorum(1, Set.of(B));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(one, one, 1));
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.reportDisconnected(C, 1, 50);
        return failoverScenario;
    }

    @Test
    void nonQuorumStandbyCatchesUpIfNoOtherIsEligible() {
        FailoverScenario failoverScenario = standbyOutsideQuorum().failPrimary();
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 50);
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Follow(C, failoverScenario.record.fencingToken(), B));
        failoverScenario.reportFollowing(C, B, 1, 100);
        failoverScenario.decide();
        failoverScenario.reportDetached(C, 1, 100);

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().primaryState().primary()).isEqualTo(C);
        assertThat(decision.record().primaryState().guaranteed()).isEqualTo(new SyncQuorum(1, Set.of(A, B)));
    }

    @Test
    void nonQuorumStandbyDoesNotCountForFencing() {
        FailoverScenario failoverScenario = standbyOutsideQuorum().failPrimary();
        failoverScenario.markUnreachable(B);

        assertThat(failoverScenario.decide().blockedReason().map(Rejection::code))
                .contains(Rejection.Code.TOO_FEW_STANDBYS);
    }

    @Test
    void rejectsSwitchoverToNonQuorumStandby() {
        FailoverScenario failoverScenario = standbyOutsideQuorum();
        failoverScenario.reportFollowing(C, A, 1, 90);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));

        assertThat(failoverScenario.decide().rejection().map(Rejection::code)).contains(Rejection.Code.NO_CANDIDATE);
    }

    @Test
    void promotesCaughtUpStandbyAfterSourceFails() {
        FailoverScenario failoverScenario = catchingUp();
        failoverScenario.reportFollowing(C, B, 1, 100);
        failoverScenario.decide();
        failoverScenario.reports.remove(B);
        failoverScenario.reportDetached(C, 1, 100);

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().primaryState().primary()).isEqualTo(C);
        assertThat(decision.record().primaryState().guaranteed()).isEqualTo(new SyncQuorum(1, Set.of(A, B)));
    }

    @Test
    void doesNotPromoteIfSourceFailsDuringCatchUp() {
        FailoverScenario failoverScenario = catchingUp();
        failoverScenario.markUnreachable(B);
        failoverScenario.reportDetached(C, 1, 95);

        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void choosesAnotherStandbyWhenFirstIsUnreachable() {
        FailoverScenario failoverScenario = new FailoverScenario();
        SyncQuorum three = new SyncQuorum(1, Set.of(B, C, D));
        failoverScenario.members.add(FailoverScenario.member(D));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(three, three, 1));
        failoverScenario.reportFollowing(D, A, 1, 100);
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        failoverScenario.reportDetached(D, 1, 80);
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Follow(C, failoverScenario.record.fencingToken(), B));

        failoverScenario.markUnreachable(C);

        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Follow(D, failoverScenario.record.fencingToken(), B));
    }

    @Test
    void waitsBrieflyForRemainingStandbysToDetach() {
        FailoverScenario failoverScenario = new FailoverScenario();
        SyncQuorum two = new SyncQuorum(2, Set.of(B, C, D));
        failoverScenario.members.add(FailoverScenario.member(D));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(two, two, 1));
        failoverScenario.reportFollowing(D, A, 1, 100);
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        assertThat(failoverScenario.decide().hasChanges()).isFalse();

        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(4));

        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Follow(C, failoverScenario.record.fencingToken(), B));
    }

    /** Only a detached standby can be promoted at the timeout. */
    @Test
    void detachesBeforeTimeoutIfDataLossIsAllowed() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.request =
                Optional.of(new OperatorRequest.Failover(1, "alice", Optional.of(C), true, "b is too small"));
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        failoverScenario.decide();
        failoverScenario.markUnreachable(B);
        failoverScenario.reportFollowing(C, B, 1, 95);

        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(2));
        assertThat(failoverScenario.decide().commands()).hasAtLeastOneElementOfType(NodeCommand.Detach.class);
        failoverScenario.reportDetached(C, 1, 95);
        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(2));

        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void discardsCatchUpInNewEpoch() {
        FailoverScenario failoverScenario = catchingUp();
        failoverScenario.reportFollowing(C, B, 1, 95);
        failoverScenario.reportPrimary(A, 1, 110, FailoverScenario.ANY_1);
        failoverScenario.verdict = HealthStatus.HEALTHY;
        failoverScenario.advanceClock(FailoverScenario.FENCE);

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(decision.record().activeFailover().flatMap(ActiveFailover::catchingUp))
                .isEmpty();
        assertThat(decision.commands())
                .contains(new NodeCommand.Follow(C, decision.record().fencingToken(), A));
    }

    @Test
    void switchoverTargetCatchesUpAfterUncleanShutdown() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(C), ""));
        failoverScenario.decide();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);
        failoverScenario.reportDetached(B, 1, 110);
        failoverScenario.reportDetached(C, 1, 100);

        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Follow(C, failoverScenario.record.fencingToken(), B));
    }
}
