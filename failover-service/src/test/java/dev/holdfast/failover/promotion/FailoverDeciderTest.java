package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState.TimelineStart;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverDeciderTest {

    @Test
    void doesNotChangeHealthyCluster() {
        FailoverDecision decision = new FailoverScenario().decide();
        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.commands()).isEmpty();
    }

    @Test
    void incrementsEpochBeforeDetachingStandbys() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(decision.record().fencingToken()).isEqualTo(new FencingToken(2, 2));
        assertThat(decision.commands())
                .containsExactlyInAnyOrder(
                        new NodeCommand.Detach(B, new FencingToken(2, 2), new SyncQuorum(1, Set.of(A, C))),
                        new NodeCommand.Detach(C, new FencingToken(2, 2), new SyncQuorum(1, Set.of(A, B))));
        assertThat(decision.events().getLast().evidence()).containsKeys("verdict", "guaranteed", "node.b");
    }

    @Test
    void promotesHighestFlushLsnOnceQuorumIsDetached() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 90);
        FailoverDecision waiting = failoverScenario.decide();
        assertThat(waiting.hasChanges()).isFalse();
        assertThat(code(waiting.blockedReason())).contains(Rejection.Code.TOO_FEW_STANDBYS);
        assertThat(waiting.blockedReason().orElseThrow().reason())
                .isEqualTo("2 of the standbys [b, c] must be detached from the old primary (detached so far: [b])");
        failoverScenario.reportDetached(C, 1, 100);
        FailoverDecision decision = failoverScenario.decide();
        FencingToken token = decision.record().fencingToken();
        assertThat(decision.commands())
                .contains(
                        new NodeCommand.Promote(C, token, new SyncQuorum(1, Set.of(A, B))),
                        new NodeCommand.Fence(A, token, NodeCommand.ShutdownMode.IMMEDIATE));
        assertThat(decision.record().primaryState().guaranteed()).isEqualTo(new SyncQuorum(1, Set.of(A, B)));
    }

    @Test
    void breaksATieByPriority() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.setTraits(C, 5, false);
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    /** Two standbys must confirm each write, and only one has the WAL that the candidate lacks. */
    @Test
    void promotesStandbyThatLacksOnlyUnacknowledgedWal() {
        FailoverScenario failoverScenario = new FailoverScenario();
        SyncQuorum both = new SyncQuorum(2, Set.of(B, C));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(both, both, 1));
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(B, 1, 100);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(C, 1, 90);

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().primaryState().primary()).isEqualTo(C);
        assertThat(decision.record().primaryState().guaranteed()).isEqualTo(new SyncQuorum(2, Set.of(A, B)));
    }

    @Test
    void doesNotPromoteFromForkedTimeline() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 7, 100);
        failoverScenario.reportDetached(C, 1, 90);
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(code(decision.blockedReason())).contains(Rejection.Code.FORKED_TIMELINE);
    }

    /** Timeline 3 was created by a lagging standby, so the WAL of timeline 1 after LSN 50 was abandoned. */
    @ParameterizedTest
    @CsvSource({"1, 100", "1, 60", "2, 110"})
    void prefersAcknowledgedWritesToWalThatAnEarlierFailoverAbandoned(int timeline, long flushed) {
        FailoverScenario failoverScenario = new FailoverScenario();
        List<TimelineStart> history = List.of(
                new TimelineStart(1, Lsn.ZERO), new TimelineStart(2, new Lsn(100)), new TimelineStart(3, new Lsn(50)));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withHistory(history));
        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(B, timeline, flushed);
        failoverScenario.reportDetached(C, 3, 55);

        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    @Test
    void doesNothingWithoutObserverQuorum() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.markUnreachable(A);
        failoverScenario.verdict = HealthStatus.UNKNOWN;
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
    }

    @Test
    void blocksWhenTooFewStandbysAreReachable() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.markUnreachable(C);

        assertBlocked(failoverScenario, Rejection.Code.TOO_FEW_STANDBYS);
        assertThat(failoverScenario.record.blocked().orElseThrow().reason())
                .endsWith("needs 2 of the standbys [b, c] to find every acknowledged write, but only 1 is ready");
        assertThat(failoverScenario.record.fencingToken().epoch()).isEqualTo(1);
    }

    @Test
    void blocksWhilePaused() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.paused = true;
        assertBlocked(failoverScenario, Rejection.Code.PAUSED);
        failoverScenario.paused = false;
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void blocksWhenNoStandbyIsEligible() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.setTraits(C, 0, true);
        assertBlocked(failoverScenario, Rejection.Code.NO_CANDIDATE);
    }

    @Test
    void blocksFlappingUntilAcknowledged() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.record = failoverScenario.record.withFailovers(
                List.of(failoverScenario.now.minusSeconds(60), failoverScenario.now.minusSeconds(30)));
        assertBlocked(failoverScenario, Rejection.Code.FLAPPING);
        failoverScenario.request = Optional.of(new OperatorRequest.AcknowledgeFlapping(1, "alice", Optional.empty()));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void blocksUntilQuorumIsGuaranteed() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.record = PrimaryRecord.initial(A, 1, ANY_1, failoverScenario.now);
        assertBlocked(failoverScenario, Rejection.Code.TOO_FEW_STANDBYS);
    }

    @Test
    void restartsInPlaceByPolicyOrWithoutReadyStandbys() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.policy =
                FailoverScenario.policy(FailoverPolicy.Durability.QUORUM, FailoverPolicy.OnCrash.RESTART);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 1, 100);
        assertThat(failoverScenario.decide().commands()).contains(failoverScenario.resumeCommand(100));
        FailoverScenario alone = new FailoverScenario();
        alone.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 1, 100);
        alone.markUnreachable(B);
        FailoverDecision decision = alone.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(decision.commands()).contains(alone.resumeCommand(100));
    }

    /** The agent marks a stopped primary as a standby, and the server was then started externally. */
    @Test
    void resumesDemotedPrimaryAndReplacesItIfThatFails() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.reportDetached(A, 1, 100);
        assertThat(failoverScenario.decide().commands()).contains(failoverScenario.resumeCommand(100));
        for (int i = 0; i < 60; i++) {
            failoverScenario.advanceClock(Duration.ofSeconds(1));
            failoverScenario.reportDetached(A, 1, 100);
            failoverScenario.reportFollowing(B, A, 1, 100);
            failoverScenario.reportFollowing(C, A, 1, 100);
            failoverScenario.decide();
        }
        assertThat(failoverScenario.record.fencingToken().epoch()).isGreaterThan(1);
    }

    @Test
    void rejectsConcurrentAndStaleRequests() {
        FailoverScenario failoverScenario = FailoverScenario.promoting();
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(2, "alice", Optional.empty(), ""));
        assertThat(code(failoverScenario.decide().rejection())).contains(Rejection.Code.OPERATION_IN_PROGRESS);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        assertThat(code(failoverScenario.decide().rejection())).contains(Rejection.Code.STALE_EPOCH);
        failoverScenario.request = Optional.of(new OperatorRequest.Cancel(2, "alice"));
        assertThat(code(failoverScenario.decide().rejection())).contains(Rejection.Code.POINT_OF_NO_RETURN);
    }

    @Test
    void allowDataLossRequiresReasonAndClearsGuarantee() {
        FailoverScenario failoverScenario = new FailoverScenario().failPrimary();
        failoverScenario.markUnreachable(C);
        failoverScenario.decide();
        failoverScenario.request = Optional.of(new OperatorRequest.Failover(1, "alice", Optional.empty(), true, " "));
        assertThat(code(failoverScenario.decide().rejection())).contains(Rejection.Code.REASON_MISSING);
        failoverScenario.request = Optional.of(
                new OperatorRequest.Failover(1, "alice", Optional.empty(), true, "other nodes were destroyed"));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(B, 1, 90);
        failoverScenario.decide();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.advanceClock(FailoverScenario.FENCE);
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().primaryState().primary()).isEqualTo(B);
        assertThat(decision.record().primaryState().guaranteed()).isEqualTo(SyncQuorum.NONE);
        assertThat(decision.events().getLast().evidence()).containsEntry("allowDataLoss", "other nodes were destroyed");
    }

    /** {@code b} was promoted and failed before that was observed. Only {@code c}, which followed it, remains. */
    @Test
    void allowDataLossPromotesFollowerOfUnconfirmedPrimary() {
        FailoverScenario failoverScenario = FailoverScenario.promoting();
        failoverScenario.markUnreachable(B);
        FailoverDecision decision = afterDataLossIsAllowed(failoverScenario);

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.PROMOTING);
        assertThat(decision.record().primaryState().primary()).isEqualTo(C);
        assertThat(decision.record().primaryState().history())
                .containsExactly(new TimelineStart(1, Lsn.ZERO), new TimelineStart(2, new Lsn(100)));
        assertThat(decision.record().primaryState().opensNewTimeline()).isTrue();
        assertThat(decision.events().getLast().evidence())
                .containsEntry("allowDataLoss", "other nodes were destroyed")
                .hasEntrySatisfying(
                        "node.c", description -> assertThat(description).contains("on timeline 2"));
    }

    /**
     * Both {@code b} and {@code a} may have created timeline 2, so it is unknown which nodes share the history of
     * {@code c}.
     */
    @Test
    void doesNotPromoteFromAmbiguousTimeline() {
        FailoverScenario failoverScenario = FailoverScenario.promoting();
        failoverScenario.markUnreachable(B);
        failoverScenario.advanceClock(Duration.ofSeconds(4));
        failoverScenario.decide();
        failoverScenario.reportDetached(A, 1, 100);
        failoverScenario.reportDetached(C, 1, 90);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(A);
        failoverScenario.markUnreachable(A);

        FailoverDecision decision = afterDataLossIsAllowed(failoverScenario);

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(decision.record().primaryState().primary()).isEqualTo(A);
    }

    /**
     * The promotion times out, {@code c} is found on timeline 2, and an operator requests a failover with data loss
     * allowed.
     */
    private static FailoverDecision afterDataLossIsAllowed(FailoverScenario failoverScenario) {
        failoverScenario.advanceClock(Duration.ofSeconds(4));
        failoverScenario.decide();
        failoverScenario.reportDetached(C, 2, 110);
        failoverScenario.advanceClock(FailoverScenario.FENCE);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        long epoch = failoverScenario.record.fencingToken().epoch();
        failoverScenario.request = Optional.of(
                new OperatorRequest.Failover(epoch, "alice", Optional.empty(), true, "other nodes were destroyed"));
        failoverScenario.decide();
        failoverScenario.reportDetached(C, 2, 110);
        failoverScenario.advanceClock(FailoverScenario.FENCE);
        return failoverScenario.decide();
    }

    @Test
    void replacesRequestedTargetWhenItFails() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.request =
                Optional.of(new OperatorRequest.Failover(1, "alice", Optional.of(C), false, "a drill"));
        failoverScenario.decide();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.decide();
        failoverScenario.reportPrimary(
                C, 2, 110, failoverScenario.record.primaryState().desired());
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        failoverScenario.reportFollowing(A, C, 2, 110);
        failoverScenario.reportFollowing(B, C, 2, 110);

        assertThat(failoverScenario.failPrimary().decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void resumesPrimaryWhenSwitchoverIsCanceled() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        failoverScenario.decide();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 120);
        failoverScenario.request = Optional.of(new OperatorRequest.Cancel(2, "alice"));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(decision.record().primaryState().primary()).isEqualTo(A);
        assertThat(decision.commands()).contains(failoverScenario.resumeCommand(100));
    }

    /** The agent may still be preparing the shutdown, and continues unless the command is superseded. */
    @Test
    void cancelsShutdownWhenSwitchoverEndsBeforePrimaryStops() {
        for (boolean canceled : List.of(true, false)) {
            FailoverScenario failoverScenario = new FailoverScenario();
            failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
            failoverScenario.decide();
            failoverScenario.reportPrimary(A, 1, 110, ANY_1);
            if (canceled) {
                failoverScenario.request = Optional.of(new OperatorRequest.Cancel(2, "alice"));
            } else {
                failoverScenario.advanceClock(FailoverScenario.FENCE);
            }
            FailoverDecision decision = failoverScenario.decide();
            assertThat(decision.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
            assertThat(decision.record().fencingToken().epoch()).isEqualTo(3);
            assertThat(decision.commands())
                    .contains(new NodeCommand.Resume(A, decision.record().fencingToken()));
        }
    }

    @Test
    void completesFailoverAfterConsistencyCheckOrTimeout() {
        FailoverScenario failoverScenario = FailoverScenario.recovering();
        failoverScenario.reportFollowing(A, B, 2, 110);
        failoverScenario.consistencyChecked = false;
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.RECOVERING);
        FailoverScenario timedOut = FailoverScenario.recovering();
        timedOut.reportFollowing(A, B, 2, 110);
        timedOut.consistencyChecked = false;
        timedOut.decide();

        failoverScenario.consistencyChecked = true;
        timedOut.advanceClock(timedOut.policy.timing().verify());

        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.STEADY);
        assertThat(timedOut.decide().record().phase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void startsSeparateFailoverForFailureDuringRecovery() {
        FailoverScenario failoverScenario = FailoverScenario.recovering().failPrimary();
        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.transitions().getFirst().from()).isEqualTo(FailoverPhase.RECOVERING);
        assertThat(decision.record()
                        .activeFailover()
                        .map(ActiveFailover::formerPrimary)
                        .filter(A::equals))
                .isEmpty();
    }

    @Test
    void reinitializesNodeOnAmbiguousTimeline() {
        FailoverScenario failoverScenario = FailoverScenario.repointing();
        // b created timeline 2, which no standby followed, and a creates another timeline with the same ID.
        failoverScenario.reportFollowing(A, B, 1, 100);
        failoverScenario.failPrimary().decide();
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.reportDetached(A, 1, 100);
        failoverScenario.decide();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.PROMOTING);
        failoverScenario.reportPrimary(
                failoverScenario.record.primaryState().primary(),
                2,
                110,
                failoverScenario.record.primaryState().desired());
        failoverScenario.verdict = HealthStatus.HEALTHY;
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().pendingReinit()).containsExactly(B);
    }

    @Test
    void strengthensGuaranteeOnlyAfterOlderWalIsFlushed() {
        FailoverScenario failoverScenario = new FailoverScenario();
        SyncQuorum stronger = new SyncQuorum(1, Set.of(B));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(ANY_1, stronger, 1));
        failoverScenario.reportPrimary(
                A, 1, 100, new NodeObservation.Sender(stronger, new Lsn(100), Map.of(B, new Lsn(99))));
        assertThat(failoverScenario.decide().record().primaryState().guaranteed())
                .isEqualTo(ANY_1);
        failoverScenario.reportPrimary(
                A, 1, 100, new NodeObservation.Sender(stronger, new Lsn(100), Map.of(B, new Lsn(100))));
        assertThat(failoverScenario.decide().record().primaryState().guaranteed())
                .isEqualTo(stronger);
    }

    @Test
    void reportsBlockedCommits() {
        FailoverScenario failoverScenario = FailoverScenario.repointing();
        assertThat(failoverScenario.decide().blockedReason()).isEmpty();
        failoverScenario.advanceClock(Duration.ofSeconds(3));
        assertThat(code(failoverScenario.decide().blockedReason())).contains(Rejection.Code.TOO_FEW_STANDBYS);
    }

    @Test
    void reportsFailedVerificationUntilRetry() {
        FailoverScenario failoverScenario = FailoverScenario.verifying();
        Duration verify = failoverScenario.policy.timing().verify();
        failoverScenario.advanceClock(verify);
        assertThat(code(failoverScenario.decide().record().blocked())).contains(Rejection.Code.VERIFICATION_FAILED);

        failoverScenario.advanceClock(verify.minusMillis(1));
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        failoverScenario.verdict = HealthStatus.UNKNOWN;
        failoverScenario.paused = true;
        assertThat(failoverScenario.decide().hasChanges()).isFalse();

        failoverScenario.verdict = HealthStatus.HEALTHY;
        failoverScenario.advanceClock(Duration.ofMillis(1));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.VERIFYING);
    }

    @Test
    void doesNotExplainFailedVerificationWithTheResultOfAnEarlierEpoch() {
        FailoverScenario failoverScenario = FailoverScenario.verifying();
        long earlier = failoverScenario.record.fencingToken().epoch() - 1;
        failoverScenario.verification = Optional.of(new WriteVerification(earlier, true, "read back"));
        failoverScenario.advanceClock(failoverScenario.policy.timing().verify());

        assertThat(failoverScenario.decide().record().blocked())
                .contains(new Rejection(
                        Rejection.Code.VERIFICATION_FAILED, "the test write on " + B + " did not succeed"));
    }

    @Test
    void replacesUnverifiedPrimaryAsSoonAsItFails() {
        FailoverScenario failoverScenario = FailoverScenario.verifying();
        failoverScenario.reportFollowing(A, B, 2, 110);
        failoverScenario.advanceClock(failoverScenario.policy.timing().verify());
        failoverScenario.decide();

        assertThat(failoverScenario.failPrimary().decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void repeatedDecisionIsIdempotent() {
        for (FailoverScenario failoverScenario : List.of(
                FailoverScenario.promoting(),
                FailoverScenario.repointing(),
                FailoverScenario.verifying(),
                FailoverScenario.blockedAfterPromotion())) {
            FailoverDecision once = failoverScenario.decide();
            FailoverDecision again = failoverScenario.decide();
            assertThat(again.hasChanges()).isFalse();
            assertThat(again.commands()).isEqualTo(once.commands());
        }
    }

    @Test
    void coversEveryTransition() {
        Set<FailoverTransition> applied = new HashSet<>();
        for (List<FailoverScenario> group : List.of(scenarios(), cutoverScenarios(), adoptionAndPoolerScenarios())) {
            group.forEach(scenario -> applied.addAll(scenario.decide().transitions()));
        }
        assertThat(FailoverTransitions.TABLE.transitions())
                .allSatisfy(transition -> assertThat(applied).contains(transition));
    }

    /** Returns one scenario per transition, in table order, each just before the decision that applies it. */
    private static List<FailoverScenario> scenarios() {
        List<FailoverScenario> scenarios = new ArrayList<>();
        scenarios.add(
                withRequest(new FailoverScenario(), new OperatorRequest.Switchover(1, "alice", Optional.empty(), "")));
        OperatorRequest failover = new OperatorRequest.Failover(1, "alice", Optional.empty(), false, "a drill");
        scenarios.add(withRequest(new FailoverScenario(), failover));
        scenarios.add(new FailoverScenario().failPrimary());
        scenarios.add(withRequest(suspected(new FailoverScenario()), failover));
        scenarios.add(suspected(new FailoverScenario()));
        FailoverScenario unfinished = suspected(FailoverScenario.repointing());
        scenarios.add(unfinished);
        FailoverScenario starting = suspected(new FailoverScenario().failPrimary());
        scenarios.add(starting);
        FailoverScenario rejected = suspected(new FailoverScenario().failPrimary());
        rejected.paused = true;
        rejected.advanceClock(Duration.ofSeconds(1));
        scenarios.add(rejected);
        scenarios.add(withRequest(blocked(), failover));
        FailoverScenario healthy = blocked();
        healthy.reportPrimary(A, 1, 100, ANY_1);
        healthy.verdict = HealthStatus.HEALTHY;
        scenarios.add(healthy);
        FailoverScenario unblocked = blocked();
        unblocked.paused = false;
        scenarios.add(unblocked);
        FailoverScenario served = serving();
        served.verdict = HealthStatus.HEALTHY;
        scenarios.add(served);
        scenarios.add(serving().failPrimary());
        FailoverScenario switching =
                withRequest(new FailoverScenario(), new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        switching.decide();
        scenarios.add(withRequest(switching, new OperatorRequest.Cancel(2, "alice")));
        FailoverScenario late = FailoverScenario.promoting();
        late.advanceClock(Duration.ofSeconds(4));
        late.markUnreachable(B);
        late.decide();
        late.reportPrimary(B, 2, 110, late.record.primaryState().desired());
        scenarios.add(late);
        FailoverScenario leased = AsyncDecisionsTest.leased().failPrimary();
        leased.decide();
        leased.verdict = HealthStatus.HEALTHY;
        leased.reportPrimary(A, 1, 100, SyncQuorum.NONE);
        scenarios.add(leased);
        FailoverScenario fenced = new FailoverScenario().failPrimary();
        fenced.decide();
        fenced.reportDetached(B, 1, 100);
        fenced.reportDetached(C, 1, 100);
        scenarios.add(fenced);
        FailoverScenario forced = new FailoverScenario().failPrimary();
        forced.request = Optional.of(
                new OperatorRequest.Failover(1, "alice", Optional.empty(), true, "other nodes were destroyed"));
        forced.decide();
        forced.reportDetached(B, 1, 90);
        forced.advanceClock(FailoverScenario.FENCE);
        scenarios.add(forced);
        FailoverScenario abrupt = AsyncDecisionsTest.switchingOver();
        abrupt.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);
        scenarios.add(abrupt);
        FailoverScenario alone = new FailoverScenario().failPrimary();
        alone.decide();
        alone.advanceClock(FailoverScenario.FENCE);
        scenarios.add(alone);
        FailoverScenario hung = FailoverScenario.promoting();
        hung.markUnreachable(B);
        hung.advanceClock(Duration.ofSeconds(4));
        hung.decide();
        hung.advanceClock(FailoverScenario.FENCE);
        scenarios.add(hung);
        FailoverScenario promoted = FailoverScenario.promoting();
        promoted.reportPrimary(B, 2, 110, promoted.record.primaryState().desired());
        promoted.verdict = HealthStatus.HEALTHY;
        scenarios.add(promoted);
        FailoverScenario hangs = FailoverScenario.promoting();
        hangs.advanceClock(Duration.ofSeconds(4));
        scenarios.add(hangs);
        scenarios.add(FailoverScenario.repointing().failPrimary());
        FailoverScenario followed = FailoverScenario.repointing();
        followed.reportFollowing(C, B, 2, 110);
        scenarios.add(followed);
        scenarios.add(FailoverScenario.verifying().failPrimary());
        FailoverScenario verified = FailoverScenario.verifying();
        verified.verification = Optional.of(new WriteVerification(2, true, "read back"));
        scenarios.add(verified);
        FailoverScenario unverified = FailoverScenario.verifying();
        unverified.advanceClock(Duration.ofSeconds(3));
        scenarios.add(unverified);
        scenarios.add(FailoverScenario.recovering().failPrimary());
        FailoverScenario fullyRecovered = FailoverScenario.recovering();
        fullyRecovered.reportFollowing(A, B, 2, 110);
        scenarios.add(fullyRecovered);
        FailoverScenario timedOut = FailoverScenario.recovering();
        timedOut.advanceClock(Duration.ofSeconds(30));
        scenarios.add(timedOut);
        FailoverScenario fencing = new FailoverScenario().failPrimary();
        fencing.decide();
        for (FailoverScenario failoverScenario : List.of(
                new FailoverScenario(),
                suspected(new FailoverScenario()),
                fencing,
                FailoverScenario.promoting(),
                FailoverScenario.repointing(),
                FailoverScenario.verifying(),
                FailoverScenario.recovering())) {
            scenarios.add(StaleRecordTest.restored(failoverScenario));
        }
        return scenarios;
    }

    private static List<FailoverScenario> cutoverScenarios() {
        List<FailoverScenario> scenarios = new ArrayList<>();
        for (FailoverScenario scenario : List.of(
                new FailoverScenario(),
                suspected(new FailoverScenario()),
                FailoverScenario.repointing(),
                FailoverScenario.verifying(),
                FailoverScenario.recovering(),
                blocked())) {
            long epoch = scenario.record.fencingToken().epoch();
            scenarios.add(withRequest(scenario, new OperatorRequest.BeginCutover(epoch, "test", "r", "now", 2)));
        }
        for (OperatorRequest end : List.of(
                new OperatorRequest.CompleteCutover(2, "test", "r", "now", B),
                new OperatorRequest.CancelCutover(2, "test", "r"))) {
            FailoverScenario begun =
                    withRequest(new FailoverScenario(), new OperatorRequest.BeginCutover(1, "test", "r", "now", 1));
            begun.decide();
            begun.reportPrimary(B, 2, 50, SyncQuorum.NONE);
            scenarios.add(withRequest(begun, end));
        }
        return scenarios;
    }

    private static List<FailoverScenario> adoptionAndPoolerScenarios() {
        List<FailoverScenario> scenarios = new ArrayList<>();
        for (var durability : List.of(FailoverPolicy.Durability.QUORUM, FailoverPolicy.Durability.FENCE)) {
            FailoverScenario stale = StaleRecordTest.restored(new FailoverScenario());
            stale.policy = FailoverScenario.policy(durability, FailoverPolicy.OnCrash.FAIL_OVER);
            scenarios.add(withRequest(stale, new OperatorRequest.Adopt(1, "alice", stale.record)));
        }
        for (boolean confirmed : List.of(true, false)) {
            FailoverScenario pausing = new FailoverScenario();
            pausing.hasPoolers = true;
            pausing.poolerPause = Optional.of(new FailoverSnapshot.PoolerPauseResult(2, confirmed, ""));
            scenarios.add(withRequest(pausing, new OperatorRequest.Switchover(1, "alice", Optional.empty(), "")));
        }
        return scenarios;
    }

    private static FailoverScenario withRequest(FailoverScenario failoverScenario, OperatorRequest request) {
        failoverScenario.request = Optional.of(request);
        return failoverScenario;
    }

    /** Simulates a controller that stopped right after it suspected the primary. */
    private static FailoverScenario suspected(FailoverScenario failoverScenario) {
        failoverScenario.record =
                failoverScenario.record.transitionTo(FailoverPhase.SUSPECTED, failoverScenario.now, Optional.empty());
        return failoverScenario;
    }

    private static FailoverScenario blocked() {
        FailoverScenario failoverScenario = suspected(new FailoverScenario().failPrimary());
        failoverScenario.paused = true;
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.decide();
        return failoverScenario;
    }

    /** The agent reports the primary as serving while the observers report it as UNHEALTHY. */
    private static FailoverScenario serving() {
        FailoverScenario failoverScenario = suspected(new FailoverScenario());
        failoverScenario.verdict = HealthStatus.UNHEALTHY;
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.decide();
        return failoverScenario;
    }

    private static void assertBlocked(FailoverScenario failoverScenario, Rejection.Code code) {
        FailoverDecision suspected = failoverScenario.decide();
        assertThat(suspected.record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        assertThat(code(suspected.blockedReason())).contains(code);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(code(decision.blockedReason())).contains(code);
        assertThat(decision.commands())
                .noneMatch(nodeCommand ->
                        nodeCommand instanceof NodeCommand.Detach || nodeCommand instanceof NodeCommand.Promote);
    }

    private static Optional<Rejection.Code> code(Optional<Rejection> rejection) {
        return rejection.map(Rejection::code);
    }
}
