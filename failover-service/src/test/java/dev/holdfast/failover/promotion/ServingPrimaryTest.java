package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a primary that the observers report as UNHEALTHY while its agent reports it as serving. */
class ServingPrimaryTest {

    private final FailoverScenario failoverScenario = new FailoverScenario();

    ServingPrimaryTest() {
        failoverScenario.verdict = HealthStatus.UNHEALTHY;
    }

    @Test
    void isNotReplacedAndBlockIsJournaledOnce() {
        advanceToBlocked();
        assertThat(failoverScenario.record.fencingToken().epoch()).isEqualTo(1);
        assertThat(failoverScenario.record.blocked().map(Rejection::code))
                .contains(Rejection.Code.PRIMARY_STILL_SERVING);

        failoverScenario.advanceClock(Duration.ofMinutes(5));
        FailoverDecision later = failoverScenario.decide();
        assertThat(later.hasChanges()).isFalse();
        assertThat(later.blockedReason().map(Rejection::code)).contains(Rejection.Code.PRIMARY_STILL_SERVING);
    }

    @Test
    void isReplacedWhenAgentIsAlreadyOverdue() {
        markReportOverdue(Duration.ofMillis(900));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void getsLongerTimeoutOnceAgentReportedItServing() {
        advanceToBlocked();
        failoverScenario.advanceClock(Duration.ofMinutes(5));
        markReportOverdue(Duration.ofSeconds(2));
        assertThat(failoverScenario.decide().hasChanges()).isFalse();

        markReportOverdue(Duration.ofMillis(2_001));

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.FENCING);
        // The outage starts now, not when the observers first failed to reach it.
        assertThat(types(decision)).containsExactly(EventType.PRIMARY_SUSPECTED, EventType.FAILOVER_STARTED);
    }

    @Test
    void returnsToSteadyOnceObserversReachIt() {
        advanceToBlocked();
        failoverScenario.verdict = HealthStatus.HEALTHY;

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.STEADY);
        assertThat(types(decision)).containsExactly(EventType.PRIMARY_SUSPICION_CLEARED);
    }

    @Test
    void isReplacedWhenTooFewStandbysStreamFromIt() {
        failoverScenario.reportPrimary(A, 1, 100, new Sender(ANY_1, Lsn.ZERO, Map.of()));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void isReplacedWhenServerHangsButAgentResponds() {
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.STARTING, false, 0, 0);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void usesStandbyReportsWhileSettingsChange() {
        failoverScenario.reportPrimary(A, 1, 100, ANY_1);
        failoverScenario.reportChangingSettings(A);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);

        failoverScenario.reportDetached(B, 1, 100);
        failoverScenario.reportDetached(C, 1, 100);
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void needsNoStandbysInAsyncDurability() {
        FailoverScenario async = AsyncDecisionsTest.leased();
        async.verdict = HealthStatus.UNHEALTHY;
        async.reportPrimary(A, 1, 100, SyncQuorum.NONE);

        FailoverDecision decision = async.decide();

        assertThat(decision.blockedReason().map(Rejection::code)).contains(Rejection.Code.PRIMARY_STILL_SERVING);
    }

    @Test
    void continuesFailoverThatPromotedIt() {
        FailoverScenario recovering = FailoverScenario.repointing();
        recovering.verdict = HealthStatus.UNHEALTHY;
        assertThat(recovering.decide().record().phase()).isEqualTo(FailoverPhase.REPOINTING);

        recovering.reportFollowing(C, B, 2, 110);
        assertThat(recovering.decide().record().phase()).isEqualTo(FailoverPhase.VERIFYING);
    }

    @Test
    void doesNotBlockManualFailover() {
        advanceToBlocked();
        failoverScenario.request = Optional.of(
                new OperatorRequest.Failover(1, "alice", Optional.empty(), false, "clients cannot connect"));
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
    }

    @Test
    void isNotReportedAsObstacleToAutomaticFailover() {
        failoverScenario.verdict = HealthStatus.HEALTHY;
        assertThat(new FailoverDecider().automaticFailoverRejection(failoverScenario.snapshot()))
                .isEmpty();
    }

    /** Gives the primary's last report this age, and marks the next one as overdue. */
    private void markReportOverdue(Duration age) {
        NodeObservation last = Objects.requireNonNull(failoverScenario.reports.get(A));
        failoverScenario.reports.put(A, last.with(new NodeObservation.Freshness(age, true)));
    }

    private void advanceToBlocked() {
        assertThat(failoverScenario.decide().record().phase()).isEqualTo(FailoverPhase.SUSPECTED);
        failoverScenario.advanceClock(Duration.ofSeconds(1));
        assertThat(types(failoverScenario.decide())).containsExactly(EventType.FAILOVER_BLOCKED);
    }

    private static List<EventType> types(FailoverDecision decision) {
        return decision.events().stream().map(FailoverEvent::type).toList();
    }
}
