package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.OnCrash;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AsyncDecisionsTest {

    private static final Duration LEASE = Duration.ofSeconds(10);

    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final FailoverPolicy ASYNC = FailoverScenario.policy(Durability.ASYNC, OnCrash.FAIL_OVER);

    private static final FailoverPolicy QUORUM = FailoverScenario.policy(Durability.QUORUM, OnCrash.FAIL_OVER);

    /** Returns a newly bootstrapped async cluster in which the agent of {@code a} has no lease yet. */
    private static FailoverScenario bootstrapped() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.policy = ASYNC;
        failoverScenario.record = PrimaryRecord.initial(A, 1, SyncQuorum.NONE, failoverScenario.now);
        failoverScenario.reportPrimary(A, 1, 100, SyncQuorum.NONE);
        return failoverScenario;
    }

    /** Returns a cluster in which {@code a} holds a lease. */
    static FailoverScenario leased() {
        FailoverScenario failoverScenario = bootstrapped();
        failoverScenario.decide();
        leasedPrimary(failoverScenario, LEASE);
        failoverScenario.decide();
        return failoverScenario;
    }

    private static void leasedPrimary(FailoverScenario failoverScenario, Duration remaining) {
        failoverScenario.exposure = new DataLossExposure(Optional.of(remaining), Optional.empty(), List.of());
        failoverScenario.reportPrimary(A, 1, 100, SyncQuorum.NONE);
        failoverScenario.exposure = DataLossExposure.NONE;
    }

    /** Returns a cluster whose primary has failed, just before the last lease expires. */
    private static FailoverScenario waitingForLeaseExpiry() {
        FailoverScenario failoverScenario = leased().failPrimary();
        failoverScenario.decide();
        failoverScenario.decide();
        failoverScenario.advanceClock(LEASE.plus(MARGIN).minusMillis(1));
        return failoverScenario;
    }

    private static NodeCommand detach(FailoverScenario failoverScenario, NodeId node) {
        return new NodeCommand.Detach(
                node,
                failoverScenario.record.fencingToken(),
                failoverScenario.record.primaryState().guaranteedAfterPromoting(node));
    }

    private static Optional<Rejection.Code> code(Optional<Rejection> rejection) {
        return rejection.map(Rejection::code);
    }

    @Test
    void doesNotFailOverBeforePrimaryAcquiresLease() {
        FailoverScenario failoverScenario = bootstrapped();
        assertThat(failoverScenario.decide().commands()).anyMatch(NodeCommand.Lease.class::isInstance);
        failoverScenario.failPrimary();
        assertThat(code(failoverScenario.decide().blockedReason())).contains(Rejection.Code.TOO_FEW_STANDBYS);
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.SUSPECTED);
    }

    @Test
    void leaseRenewalDoesNotChangeRecord() {
        FailoverScenario failoverScenario = leased();
        failoverScenario.advanceClock(Duration.ofSeconds(4));
        leasedPrimary(failoverScenario, Duration.ofSeconds(6));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.hasChanges()).isFalse();
        assertThat(decision.commands())
                .containsExactly(new NodeCommand.Lease(
                        A,
                        failoverScenario.record.fencingToken(),
                        "1",
                        Duration.ofSeconds(5).plus(LEASE)));
        leasedPrimary(failoverScenario, Duration.ofSeconds(9));
        assertThat(failoverScenario.decide().commands()).isEmpty();
    }

    @Test
    void keepsMaximumLeaseDurationWhenLeaseIsShortened() {
        FailoverScenario failoverScenario = leased();
        failoverScenario.policy = withLease(Duration.ofSeconds(2));
        leasedPrimary(failoverScenario, Duration.ofSeconds(1));
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Lease(A, failoverScenario.record.fencingToken(), "1", Duration.ofSeconds(7)));
        assertThat(failoverScenario.record.primaryState().lease().orElseThrow().maxDuration())
                .isEqualTo(LEASE);
        failoverScenario.policy = withLease(Duration.ofSeconds(20));
        failoverScenario.decide();
        assertThat(failoverScenario.record.primaryState().lease().orElseThrow().maxDuration())
                .isEqualTo(Duration.ofSeconds(20));
    }

    private static FailoverPolicy withLease(Duration lease) {
        FailoverPolicy.Timing timing = ASYNC.timing();
        return new FailoverPolicy(
                ASYNC.durability(),
                ASYNC.synchronousStandbys(),
                ASYNC.onCrash(),
                ASYNC.maximumLagOnFailover(),
                new FailoverPolicy.Timing(
                        timing.freshness(),
                        timing.fence(),
                        timing.promote(),
                        timing.verify(),
                        timing.recover(),
                        lease,
                        timing.leaseMargin(),
                        FailoverPolicy.Timing.DEFAULT.start()),
                ASYNC.flapping(),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
    }

    @Test
    void detachesStandbysOnlyAfterLeaseExpires() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        FailoverDecision waiting = failoverScenario.decide();
        assertThat(code(waiting.blockedReason())).contains(Rejection.Code.LEASE_NOT_EXPIRED);
        assertThat(waiting.commands()).isEmpty();
        failoverScenario.advanceClock(Duration.ofMillis(1));
        assertThat(failoverScenario.decide().commands())
                .contains(detach(failoverScenario, B), detach(failoverScenario, C));
    }

    @Test
    void computesLeaseExpiryFromWhenNewEpochWasRead() {
        FailoverScenario failoverScenario = leased().failPrimary();
        failoverScenario.decide();
        assertThat(failoverScenario.record.primaryState().lease().orElseThrow().until())
                .isEmpty();
        failoverScenario.advanceClock(Duration.ofSeconds(2));
        failoverScenario.decide();
        assertThat(failoverScenario.record.primaryState().lease().orElseThrow().until())
                .contains(failoverScenario.now.plus(LEASE));
    }

    @Test
    void promotesOnlyWithinMaximumLagAndUnderLease() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.markUnreachable(C);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportDetached(B, 1, 49);
        assertThat(code(failoverScenario.decide().blockedReason())).contains(Rejection.Code.LAG_ABOVE_MAXIMUM);
        failoverScenario.reportDetached(B, 1, 50);
        FailoverDecision designated = failoverScenario.decide();
        assertThat(designated.record().phase()).isEqualTo(FailoverPhase.PROMOTING);
        assertThat(designated.record().pendingDataLossChecks()).containsExactly(new PendingDataLossCheck(A, 2, false));
        assertThat(designated.events().getLast().evidence().get("dataLossSummary"))
                .startsWith("50 bytes");
        assertThat(designated.commands()).noneMatch(NodeCommand.Promote.class::isInstance);
        failoverScenario.exposure = new DataLossExposure(Optional.of(LEASE), Optional.empty(), List.of());
        failoverScenario.reportDetached(B, 1, 50);
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Promote(B, failoverScenario.record.fencingToken(), SyncQuorum.NONE));
    }

    @Test
    void renewsLeaseOfUnconfirmedPrimaryUntilHealthy() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.markUnreachable(C);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportDetached(B, 1, 100);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
        failoverScenario.markUnreachable(B);
        failoverScenario.advanceClock(Duration.ofSeconds(3));
        failoverScenario.decide();
        failoverScenario.decide();
        failoverScenario.advanceClock(LEASE.plus(MARGIN).plus(FailoverScenario.FENCE));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);

        failoverScenario.exposure =
                new DataLossExposure(Optional.of(Duration.ofSeconds(1)), Optional.empty(), List.of());
        failoverScenario.reportPrimary(B, 2, 110, SyncQuorum.NONE);
        assertThat(failoverScenario.decide().commands())
                .containsExactly(new NodeCommand.Lease(
                        B,
                        failoverScenario.record.fencingToken(),
                        "1",
                        Duration.ofSeconds(5).plus(LEASE)));
    }

    /** Each failed failover attempt would interrupt its recovery, because its lease is not renewed meanwhile. */
    @Test
    void letsUnconfirmedPrimaryFinishRecovery() {
        FailoverScenario failoverScenario = unconfirmedPrimaryRecovering();
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().blocked().orElseThrow().reason()).contains("its server is starting");
        assertThat(decision.commands()).anyMatch(NodeCommand.Lease.class::isInstance);

        failoverScenario.reportDetached(C, 2, 110);
        failoverScenario.advanceClock(Duration.ofHours(1));
        assertThat(code(failoverScenario.decide().record().blocked())).contains(Rejection.Code.FORKED_TIMELINE);
    }

    @Test
    void replacesUnconfirmedPrimaryThatNeverStarts() {
        FailoverScenario failoverScenario = unconfirmedPrimaryRecovering();
        failoverScenario.verdict = HealthStatus.UNHEALTHY;
        failoverScenario.decide();
        Duration limit = ASYNC.timing().start().multipliedBy(3);
        failoverScenario.advanceClock(limit.minusMillis(1));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        failoverScenario.advanceClock(Duration.ofMillis(1));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.FENCING);
        assertThat(decision.commands())
                .contains(new NodeCommand.Fence(
                        B, failoverScenario.record.fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));

        failoverScenario.reportStopped(B, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        failoverScenario.reportDetached(C, 1, 100);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(C);
    }

    /** Returns a cluster in which {@code b} replaced {@code a} without confirmation and has since crashed. */
    private static FailoverScenario unconfirmedPrimaryRecovering() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.decide();
        failoverScenario.markUnreachable(B);
        failoverScenario.markUnreachable(C);
        failoverScenario.advanceClock(Duration.ofSeconds(3));
        failoverScenario.decide();
        failoverScenario.decide();
        failoverScenario.advanceClock(LEASE.plus(MARGIN).plus(FailoverScenario.FENCE));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        failoverScenario.reportStopped(B, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
        failoverScenario.reportDisconnected(C, 1, 100);
        failoverScenario.advanceClock(FailoverScenario.FENCE);
        return failoverScenario;
    }

    @Test
    void ignoresIneligibleStandbyAheadWithinMaximumLag() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.setTraits(C, 0, true);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportDetached(C, 1, 101);
        failoverScenario.reportDetached(B, 1, 50);
        assertThat(code(failoverScenario.decide().blockedReason())).contains(Rejection.Code.LAG_ABOVE_MAXIMUM);
        failoverScenario.reportDetached(B, 1, 51);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    @Test
    void waitsForReachableStandbyThatMayBeAhead() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportFollowing(C, A, 1, 100);
        failoverScenario.reportDetached(B, 1, 99);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.advanceClock(FailoverScenario.FENCE.dividedBy(2));
        failoverScenario.reportFollowing(C, A, 1, 100);
        failoverScenario.reportDetached(B, 1, 99);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    @Test
    void computesLagFromPrimaryLsnReportedByStandbys() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.reports.remove(A);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.exposure = new DataLossExposure(Optional.empty(), Optional.of(new Lsn(101)), List.of());
        failoverScenario.reportDetached(C, 1, 10);
        failoverScenario.exposure = DataLossExposure.NONE;
        failoverScenario.reportDetached(B, 1, 50);
        assertThat(code(failoverScenario.decide().blockedReason())).contains(Rejection.Code.LAG_ABOVE_MAXIMUM);
    }

    @Test
    void fencesCrashedPrimaryWithoutWaitingForLease() {
        FailoverScenario failoverScenario = leased();
        failoverScenario.markUnreachable(C);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        FailoverDecision started = failoverScenario.decide();
        assertThat(started.commands())
                .containsExactly(new NodeCommand.Fence(
                        A, failoverScenario.record.fencingToken(), NodeCommand.ShutdownMode.IMMEDIATE));
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);
        assertThat(failoverScenario.decide().commands())
                .contains(detach(failoverScenario, B), detach(failoverScenario, C));
        failoverScenario.reportDetached(B, 1, 100);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.PROMOTING);
    }

    @Test
    void abortsFailoverIfPrimaryRecoversBeforeLeaseExpires() {
        FailoverScenario failoverScenario = leased().failPrimary();
        failoverScenario.decide();
        failoverScenario.verdict = HealthStatus.HEALTHY;
        leasedPrimary(failoverScenario, Duration.ofSeconds(5));
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.VERIFYING);
        assertThat(decision.events()).anyMatch(event -> event.type() == EventType.FAILOVER_ABORTED);
        assertThat(decision.record().primaryState().primary()).isEqualTo(A);
        assertThat(decision.record().primaryState().lease().orElseThrow().until())
                .isEmpty();
    }

    @Test
    void switchoverRequiresFinalPositionOfPrimary() {
        FailoverScenario failoverScenario = switchingOver();
        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 120);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(B, 1, 120);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    /** Returns a switchover in which {@code a} has been sent the command to stop. */
    static FailoverScenario switchingOver() {
        FailoverScenario failoverScenario = leased();
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Fence(
                        A, failoverScenario.record.fencingToken(), NodeCommand.ShutdownMode.FAST));
        return failoverScenario;
    }

    @Test
    void abortsSwitchoverAfterUncleanShutdown() {
        FailoverScenario failoverScenario = switchingOver();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);
        assertSwitchoverAborted(failoverScenario);
    }

    @Test
    void abortedSwitchoverDoesNotWaitUntilLeaseIsDueForRenewal() {
        FailoverScenario failoverScenario = switchingOver();
        failoverScenario.exposure = new DataLossExposure(Optional.of(LEASE), Optional.empty(), List.of());
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);

        assertThat(failoverScenario.decide().commands()).hasAtLeastOneElementOfType(NodeCommand.Lease.class);
    }

    @Test
    void abortsSwitchoverWhenAllCandidatesDetachedTooEarly() {
        FailoverScenario failoverScenario = switchingOver();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 120);
        failoverScenario.reportDetached(B, 1, 100);
        assertThat(failoverScenario.decide().commands()).containsExactly(detach(failoverScenario, C));
        failoverScenario.reportDetached(C, 1, 110);
        assertSwitchoverAborted(failoverScenario);
    }

    @Test
    void doesNotAbortSwitchoverBeforeCandidateReports() {
        FailoverScenario failoverScenario = switchingOver();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 120);
        failoverScenario.reportDetached(C, 1, 100);
        failoverScenario.reports.remove(B);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(B, 1, 120);
        assertThat(failoverScenario.decide().record().primaryState().primary()).isEqualTo(B);
    }

    /** Also asserts that the primary resumes under a lease of the new epoch. */
    private static void assertSwitchoverAborted(FailoverScenario failoverScenario) {
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.events()).extracting(FailoverEvent::type).contains(EventType.FAILOVER_ABORTED);
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.REPOINTING);
        assertThat(decision.record().primaryState().primary()).isEqualTo(A);
        failoverScenario.exposure = new DataLossExposure(Optional.of(LEASE), Optional.empty(), List.of());
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 0);
        assertThat(failoverScenario.decide().commands())
                .contains(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void changeToAsyncGrantsLeaseBeforeRemovingQuorum() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.policy = ASYNC;
        FailoverDecision first = failoverScenario.decide();
        assertThat(first.record().primaryState().desired()).isEqualTo(ANY_1);
        assertThat(first.commands()).anyMatch(NodeCommand.Lease.class::isInstance);
        failoverScenario.exposure = new DataLossExposure(Optional.of(LEASE), Optional.empty(), List.of());
        failoverScenario.reportPrimary(A, 1, 100, ANY_1);
        failoverScenario.decide();
        FailoverDecision second = failoverScenario.decide();
        assertThat(second.record().primaryState().reliesOnLease()).isTrue();
        assertThat(second.commands())
                .contains(new NodeCommand.Synchronize(A, failoverScenario.record.fencingToken(), SyncQuorum.NONE));
    }

    @Test
    void failsOverByQuorumUntilLeaseIsAcquired() {
        FailoverScenario failoverScenario = new FailoverScenario();
        failoverScenario.policy = ASYNC;
        failoverScenario.decide();
        failoverScenario.failPrimary().decide();
        assertThat(failoverScenario.record.phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(B, 1, 100);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        failoverScenario.reportDetached(C, 1, 90);
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.PROMOTING);
        assertThat(decision.events().getLast().evidence()).containsEntry("dataLossSummary", "no acknowledged write");
        assertThat(decision.record().pendingDataLossChecks()).containsExactly(new PendingDataLossCheck(A, 2, true));
    }

    @Test
    void changeToQuorumKeepsLeaseUntilQuorumIsGuaranteed() {
        FailoverScenario failoverScenario = leased();
        failoverScenario.policy = QUORUM;
        failoverScenario.exposure =
                new DataLossExposure(Optional.of(Duration.ofSeconds(1)), Optional.empty(), List.of());
        failoverScenario.reportPrimary(
                A,
                1,
                100,
                new NodeObservation.Sender(SyncQuorum.NONE, Lsn.ZERO, Map.of(B, new Lsn(100), C, new Lsn(100))));
        FailoverDecision reconfigured = failoverScenario.decide();
        assertThat(reconfigured.record().primaryState().desired()).isEqualTo(ANY_1);
        assertThat(reconfigured.record().primaryState().reliesOnLease()).isTrue();
        assertThat(reconfigured.commands()).anyMatch(NodeCommand.Lease.class::isInstance);
        failoverScenario.reportPrimary(A, 1, 100, ANY_1);
        FailoverDecision guaranteed = failoverScenario.decide();
        assertThat(guaranteed.record().primaryState().guaranteed()).isEqualTo(ANY_1);
        assertThat(guaranteed.commands()).contains(new NodeCommand.Release(A, failoverScenario.record.fencingToken()));
        assertThat(guaranteed.record().primaryState().lease()).isEmpty();
    }

    @Test
    void reportsDataLossOnceWhenFormerPrimaryRejoins() {
        FailoverScenario failoverScenario = recovered();
        DivergedWal wal = new DivergedWal(
                2, Optional.of(new DivergedWal.Extent(new Lsn(50), new Lsn(120), 3)), Optional.of("/kept"));
        DivergedWal later = new DivergedWal(3, Optional.empty(), Optional.of("/other"));
        failoverScenario.exposure = new DataLossExposure(Optional.empty(), Optional.empty(), List.of(wal, later));
        failoverScenario.reportFollowing(A, B, 2, 130);
        FailoverDecision decision = failoverScenario.decide();
        assertThat(decision.events())
                .filteredOn(event -> event.type() == EventType.DATA_LOSS_MEASURED)
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.evidence())
                            .containsEntry("bytes", "70")
                            .containsEntry("transactions", "3")
                            .containsEntry("retainedDirectory", "/kept")
                            .containsEntry("lostInEpoch", "2");
                    assertThat(event.message())
                            .startsWith("Lost 70 bytes of WAL (3 committed transactions) on former primary a");
                });
        assertThat(failoverScenario.decide().events()).isEmpty();
        assertThat(failoverScenario.record.pendingDataLossChecks()).isEmpty();
    }

    @Test
    void reportsNoLossIfFormerPrimaryDidNotDiverge() {
        FailoverScenario failoverScenario = recovered();
        failoverScenario.reportFollowing(A, B, 2, 130);
        assertThat(failoverScenario.decide().events())
                .anyMatch(event -> event.type() == EventType.DATA_LOSS_MEASURED
                        && "0".equals(event.evidence().get("bytes")));
    }

    @Test
    void reportsUnknownLossIfDivergedWalWasUnreadable() {
        FailoverScenario failoverScenario = recovered();
        DivergedWal unread = new DivergedWal(2, Optional.empty(), Optional.of("/kept"));
        failoverScenario.exposure = new DataLossExposure(Optional.empty(), Optional.empty(), List.of(unread));
        failoverScenario.reportFollowing(A, B, 2, 130);
        assertThat(failoverScenario.decide().events())
                .anyMatch(event -> event.type() == EventType.DATA_LOSS_MEASURED
                        && event.message().contains("cannot be measured")
                        && !event.evidence().containsKey("bytes"));
    }

    @Test
    void ignoresDivergedWalFromEarlierEpoch() {
        FailoverScenario failoverScenario = recovered();
        DivergedWal old =
                new DivergedWal(1, Optional.of(new DivergedWal.Extent(new Lsn(5), new Lsn(9), 1)), Optional.empty());
        failoverScenario.exposure = new DataLossExposure(Optional.empty(), Optional.empty(), List.of(old));
        failoverScenario.reportFollowing(A, B, 2, 130);
        assertThat(failoverScenario.decide().events())
                .anyMatch(event -> event.type() == EventType.DATA_LOSS_MEASURED
                        && "0".equals(event.evidence().get("bytes")));
    }

    /** Returns a cluster in which {@code b} has replaced {@code a}, which has not returned. */
    private static FailoverScenario recovered() {
        FailoverScenario failoverScenario = waitingForLeaseExpiry();
        failoverScenario.markUnreachable(C);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        failoverScenario.reportDetached(B, 1, 50);
        failoverScenario.decide();
        failoverScenario.exposure = new DataLossExposure(Optional.of(LEASE), Optional.empty(), List.of());
        failoverScenario.reportPrimary(B, 2, 60, SyncQuorum.NONE);
        failoverScenario.exposure = DataLossExposure.NONE;
        failoverScenario.verdict = HealthStatus.HEALTHY;
        failoverScenario.decide();
        return failoverScenario;
    }
}
