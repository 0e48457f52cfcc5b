package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.ANY_1;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.FailoverReadiness.Status;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.Drift;
import dev.holdfast.model.replication.Exposure;
import dev.holdfast.model.replication.NodeConditions;
import dev.holdfast.model.replication.Synchronous;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private final Facts facts = new Facts();

    private List<ConditionType> types() {
        return facts.readiness().conditions().stream().map(Condition::type).toList();
    }

    @Test
    void healthyClusterIsReady() {
        facts.tag(C, 10, false);
        assertThat(facts.readiness())
                .isEqualTo(new FailoverReadiness(
                        Status.READY,
                        DataLoss.NONE,
                        Optional.of(C),
                        "If a failed now, c would be promoted, and no acknowledged write would be lost.",
                        List.of()));
    }

    @Test
    void listsEveryObstacle() {
        facts.paused = true;
        facts.verdict = HealthStatus.UNKNOWN;
        facts.record =
                facts.record.withFailovers(List.of(facts.now, facts.now)).withNotBefore(facts.now.plusSeconds(1));
        facts.unreachable(C);
        assertThat(facts.readiness().status()).isEqualTo(Status.NOT_READY);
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
        facts.tag(B, 0, true);
        facts.tag(C, 0, true);
        assertThat(types()).containsExactly(ConditionType.NO_CANDIDATE);
        assertThat(Facts.promoting().readiness().conditions())
                .extracting(Condition::type)
                .contains(ConditionType.FAILOVER_IN_PROGRESS);
    }

    @Test
    void delayedStandbyLeavesQuorumAndCannotConfirmCommitsAfterFailover() {
        facts.with(
                new NodeConditions(
                        Optional.empty(),
                        Duration.ofHours(1),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                () -> facts.following(C, A, 1, 100));
        facts.decide();
        Synchronous onlyB = new Synchronous(1, Set.of(B));
        assertThat(facts.record.reign().wanted()).isEqualTo(onlyB);
        facts.primary(A, 1, 100, onlyB);
        facts.decide();
        assertThat(facts.readiness().status()).isEqualTo(Status.NOT_READY);
        assertThat(types()).containsExactly(ConditionType.NO_STANDBY_AFTER_FAILOVER, ConditionType.STANDBY_DELAYED);
    }

    @Test
    void dataLossIsUnknownDuringDrift() {
        facts.exposure = new Exposure(
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new Drift(facts.now, "weak", true, true)),
                NodeConditions.NONE);
        facts.primary(A, 1, 100, ANY_1);
        facts.decide();
        assertThat(facts.readiness())
                .extracting(FailoverReadiness::status, FailoverReadiness::dataLoss)
                .containsExactly(Status.AT_RISK, DataLoss.UNKNOWN);
    }

    @Test
    void namesTheErrorOfFailingCommands() {
        facts.with(
                new NodeConditions(
                        Optional.empty(),
                        Duration.ZERO,
                        List.of(),
                        Optional.of("disk full"),
                        Optional.empty(),
                        Optional.empty()),
                () -> facts.orphaned(C, 1, 100));
        facts.record = facts.record.withNotBefore(facts.now.plusSeconds(1));
        assertThat(types()).containsExactly(ConditionType.BACKOFF, ConditionType.REJOIN_FAILING);
        assertThat(facts.readiness().conditions())
                .allMatch(condition -> condition.reason().endsWith("disk full"));
    }

    @Test
    void isNotReadyWhileStandbyIsMisconfigured() {
        NodeConditions broken = new NodeConditions(
                Optional.empty(),
                Duration.ZERO,
                List.of(),
                Optional.empty(),
                Optional.of("has a typo"),
                Optional.empty());
        facts.with(broken, () -> facts.primary(A, 1, 100, ANY_1));
        assertThat(facts.readiness().status()).isEqualTo(Status.AT_RISK);
        facts.with(broken, () -> facts.following(B, A, 1, 100));
        assertThat(facts.readiness().status()).isEqualTo(Status.NOT_READY);
        assertThat(types()).containsExactly(ConditionType.STANDBY_MISCONFIGURED, ConditionType.PRIMARY_MISCONFIGURED);
    }

    @Test
    void warnsOfLogicalSlotsThatCandidateLacks() {
        NodeConditions slot = new NodeConditions(
                Optional.empty(), Duration.ZERO, List.of("cdc"), Optional.empty(), Optional.empty(), Optional.empty());
        facts.with(slot, () -> {
            facts.primary(A, 1, 100, ANY_1);
            facts.following(B, A, 1, 100);
        });
        assertThat(types()).containsExactly(ConditionType.LOGICAL_SLOTS_LOST);
        facts.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(B), ""));
        assertThat(new FailoverDecider().warnings(facts.snapshot())).isEmpty();
        facts.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.of(C), ""));
        assertThat(new FailoverDecider().warnings(facts.snapshot()))
                .singleElement()
                .asString()
                .endsWith(": cdc");
    }
}
