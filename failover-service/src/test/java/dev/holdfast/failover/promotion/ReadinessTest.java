package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Status;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private final FailoverScenario failoverScenario = new FailoverScenario();

    private List<ConditionType> types() {
        return failoverScenario.readiness().conditions().stream()
                .map(Condition::type)
                .toList();
    }

    @Test
    void healthyClusterIsReady() {
        failoverScenario.setTraits(C, 10, false);
        assertThat(failoverScenario.readiness())
                .isEqualTo(new FailoverReadiness(
                        Status.READY,
                        DataLoss.NONE,
                        Optional.of(C),
                        "If a failed now, c would be promoted, and no acknowledged write would be lost.",
                        List.of(),
                        List.of()));
    }

    @Test
    void listsEveryObstacle() {
        failoverScenario.paused = true;
        failoverScenario.verdict = HealthStatus.UNKNOWN;
        failoverScenario.record = failoverScenario
                .record
                .withFailovers(List.of(failoverScenario.now, failoverScenario.now))
                .withNotBefore(failoverScenario.now.plusSeconds(1));
        failoverScenario.markUnreachable(C);
        assertThat(failoverScenario.readiness().status()).isEqualTo(Status.NOT_READY);
        assertThat(types())
                .containsExactly(
                        ConditionType.PAUSED,
                        ConditionType.NO_OBSERVER_QUORUM,
                        ConditionType.BACKOFF,
                        ConditionType.FLAPPING,
                        ConditionType.TOO_FEW_STANDBYS,
                        ConditionType.STANDBY_UNAVAILABLE);
    }

    @Test
    void isNotReadyWithoutCandidateOrDuringFailover() {
        failoverScenario.setTraits(B, 0, true);
        failoverScenario.setTraits(C, 0, true);
        assertThat(types()).containsExactly(ConditionType.NO_CANDIDATE);
        assertThat(FailoverScenario.promoting().readiness().conditions())
                .extracting(Condition::type)
                .contains(ConditionType.FAILOVER_IN_PROGRESS);
    }

    @Test
    void delayedStandbyLeavesQuorumAndCannotConfirmCommitsAfterFailover() {
        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withApplyDelay(Duration.ofHours(1)),
                () -> failoverScenario.reportFollowing(C, A, 1, 100));
        failoverScenario.decide();
        SyncQuorum onlyB = new SyncQuorum(1, Set.of(B));
        assertThat(failoverScenario.record.primaryState().desired()).isEqualTo(onlyB);
        failoverScenario.reportPrimary(A, 1, 100, onlyB);
        failoverScenario.decide();
        assertThat(failoverScenario.readiness().status()).isEqualTo(Status.NOT_READY);
        assertThat(types()).containsExactly(ConditionType.NO_STANDBY_AFTER_FAILOVER, ConditionType.STANDBY_DELAYED);
    }

    @Test
    void dataLossIsUnknownDuringDrift() {
        failoverScenario.exposure = new DataLossExposure(
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new Drift(failoverScenario.now, "weak", true, true)),
                NodeConditions.NONE);
        failoverScenario.reportPrimary(A, 1, 100, ANY_1);
        failoverScenario.decide();
        assertThat(failoverScenario.readiness())
                .extracting(FailoverReadiness::status, FailoverReadiness::dataLoss)
                .containsExactly(Status.AT_RISK, DataLoss.UNKNOWN);
    }

    @Test
    void namesTheErrorOfFailingCommands() {
        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withCommandFailure(Optional.of("disk full")),
                () -> failoverScenario.reportDisconnected(C, 1, 100));
        failoverScenario.record = failoverScenario.record.withNotBefore(failoverScenario.now.plusSeconds(1));
        assertThat(types()).containsExactly(ConditionType.BACKOFF, ConditionType.REJOIN_FAILING);
        assertThat(failoverScenario.readiness().conditions())
                .allMatch(condition -> condition.reason().endsWith("disk full"));
    }

    @Test
    void isNotReadyWhileStandbyIsMisconfigured() {
        NodeConditions broken = NodeConditions.NONE.withProblems(
                List.of(new NodeProblem(NodeProblem.Type.MISCONFIGURED, "has a typo")));
        failoverScenario.withNodeConditions(broken, () -> failoverScenario.reportPrimary(A, 1, 100, ANY_1));
        assertThat(failoverScenario.readiness().status()).isEqualTo(Status.AT_RISK);
        failoverScenario.withNodeConditions(broken, () -> failoverScenario.reportFollowing(B, A, 1, 100));
        assertThat(failoverScenario.readiness().status()).isEqualTo(Status.NOT_READY);
        assertThat(types()).containsExactly(ConditionType.STANDBY_MISCONFIGURED, ConditionType.PRIMARY_MISCONFIGURED);
    }

    @Test
    void warnsOfLogicalSlotsThatCandidateLacks() {
        NodeConditions slot = NodeConditions.NONE.withLogicalSlots(List.of("cdc"));
        failoverScenario.withNodeConditions(slot, () -> {
            failoverScenario.reportPrimary(A, 1, 100, ANY_1);
            failoverScenario.reportFollowing(B, A, 1, 100);
        });
        assertThat(types()).containsExactly(ConditionType.LOGICAL_SLOTS_LOST);
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(B), ""));
        assertThat(new FailoverDecider().warnings(failoverScenario.snapshot())).isEmpty();
        failoverScenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(C), ""));
        assertThat(new FailoverDecider().warnings(failoverScenario.snapshot()))
                .singleElement()
                .asString()
                .endsWith(": cdc");
    }
}
