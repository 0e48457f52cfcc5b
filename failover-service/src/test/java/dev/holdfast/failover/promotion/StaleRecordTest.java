package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a store that was restored from a backup and is older than the commands that agents have accepted. */
class StaleRecordTest {

    private final FailoverScenario failoverScenario = restored(new FailoverScenario());

    /** Makes the record older than the tokens that the agents of {@code b} and {@code c} have accepted. */
    static FailoverScenario restored(FailoverScenario failoverScenario) {
        PrimaryRecord backup = failoverScenario.record;
        failoverScenario.record = backup.withFencingToken(new FencingToken(
                backup.fencingToken().epoch(), backup.fencingToken().step() + 3));
        failoverScenario.reportFollowing(B, A, 1, 100);
        failoverScenario.reportFollowing(C, A, 1, 100);
        failoverScenario.record = backup;
        return failoverScenario;
    }

    @Test
    void blocksAllActions() {
        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.record().phase()).isEqualTo(FailoverPhase.BLOCKED);
        assertThat(decision.blockedReason().map(Rejection::code)).contains(Rejection.Code.STALE_RECORD);
        assertThat(decision.record().primaryState()).isEqualTo(decision.before().primaryState());
        assertThat(decision.commands()).isEmpty();
    }

    @Test
    void adoptionAdvancesTheTokenEvenIfTheRemainingAgentsHaveOlderOnes() {
        PrimaryRecord found = PrimaryRecord.initial(B, 2, SyncQuorum.NONE, failoverScenario.now);
        failoverScenario.request = Optional.of(new OperatorRequest.Adopt(1, "alice", found));

        FailoverDecision decision = failoverScenario.decide();

        assertThat(decision.transitions())
                .extracting(FailoverTransition::guard)
                .containsExactly(FailoverGuard.STALE_RECORD, FailoverGuard.ADOPTION_REQUESTED);
        assertThat(decision.record().primaryState().primary()).isEqualTo(B);
        assertThat(decision.record().fencingToken()).isEqualTo(new FencingToken(2, 2));
    }

    @Test
    void ignoresNewerTokenOfJoiningNode() {
        FailoverScenario healthy = new FailoverScenario();
        NodeId newcomer = new NodeId("d");
        healthy.members.add(FailoverScenario.member(newcomer));
        PrimaryRecord record = healthy.record;
        healthy.record = record.withFencingToken(new FencingToken(9, 90));
        healthy.reportDetached(newcomer, 1, 100);
        healthy.record = record;

        assertThat(healthy.decide().record().phase()).isEqualTo(FailoverPhase.STEADY);
    }

    @Test
    void staysBlockedAfterAgentsWithNewerTokensDisappear() {
        failoverScenario.decide();
        failoverScenario.reports.remove(B);
        failoverScenario.reports.remove(C);
        failoverScenario.advanceClock(Duration.ofHours(1));

        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        failoverScenario.verdict = HealthStatus.UNHEALTHY;
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
        failoverScenario.request =
                Optional.of(new OperatorRequest.Failover(1, "alice", Optional.empty(), true, "emergency"));
        FailoverDecision requested = failoverScenario.decide();
        assertThat(requested.rejection().map(Rejection::code)).contains(Rejection.Code.STALE_RECORD);
        assertThat(requested.commands()).isEmpty();
    }
}
