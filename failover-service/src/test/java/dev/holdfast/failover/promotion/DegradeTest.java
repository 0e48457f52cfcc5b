package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a two-node cluster whose standby has failed. */
class DegradeTest {

    private static final SyncQuorum ONLY_B = new SyncQuorum(1, Set.of(B));

    private final FailoverScenario failoverScenario = new FailoverScenario();

    @BeforeEach
    void loseOnlyStandby() {
        failoverScenario.members.removeIf(member -> member.id().equals(C));
        failoverScenario.record = failoverScenario.record.with(
                failoverScenario.record.primaryState().withSettings(ONLY_B, ONLY_B, 1));
        failoverScenario.markUnreachable(B);
        failoverScenario.reportPrimary(A, 1, 100, new NodeObservation.Sender(ONLY_B, Lsn.ZERO, Map.of()));
    }

    private FailoverDecision requestDegrade() {
        failoverScenario.request = Optional.of(new OperatorRequest.Degrade(
                failoverScenario.record.fencingToken().epoch(), "alice", "b is gone"));
        return failoverScenario.decide();
    }

    @Test
    void waitsByDefault() {
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
    }

    @Test
    void degradesOnRequestAndRestoresQuorumWhenStandbyReturns() {
        FailoverDecision decision = requestDegrade();
        assertThat(decision.events()).extracting(FailoverEvent::type).containsExactly(EventType.DURABILITY_DEGRADED);
        assertThat(decision.commands())
                .contains(new NodeCommand.Synchronize(A, failoverScenario.record.fencingToken(), SyncQuorum.NONE));
        assertThat(failoverScenario.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);

        failoverScenario.reportFollowing(B, A, 1, 200);
        failoverScenario.reportPrimary(
                A, 1, 200, new NodeObservation.Sender(SyncQuorum.NONE, new Lsn(100), Map.of(B, new Lsn(200))));
        failoverScenario.decide();
        failoverScenario.reportPrimary(A, 1, 200, ONLY_B);
        failoverScenario.decide();
        assertThat(failoverScenario.record.primaryState().guaranteed()).isEqualTo(ONLY_B);
    }

    @Test
    void neverPromotesStandbyThatMissedDegradedWrites() {
        requestDegrade();
        failoverScenario.reportDisconnected(B, 1, 100);
        assertThat(failoverScenario.failPrimary().decide().blockedReason())
                .map(Rejection::code)
                .contains(Rejection.Code.TOO_FEW_STANDBYS);
    }

    @Test
    void keepsQuorumWhileStandbyStreamsOrPrimaryIsDown() {
        failoverScenario.markUnreachable(A);
        assertThat(requestDegrade().rejection()).map(Rejection::code).contains(Rejection.Code.AGENT_UNREACHABLE);
        failoverScenario.reportPrimary(A, 1, 100, ONLY_B);
        assertThat(requestDegrade().hasChanges())
                .as("only the standby's agent is lost")
                .isFalse();
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        assertThat(requestDegrade().rejection()).map(Rejection::code).contains(Rejection.Code.PRIMARY_UNHEALTHY);
        assertThat(failoverScenario.record.primaryState().guaranteed()).isEqualTo(ONLY_B);
    }

    @Test
    void degradesAutomaticallyIfDeclared() {
        FailoverPolicy old = failoverScenario.policy;
        failoverScenario.policy = new FailoverPolicy(
                old.durability(),
                1,
                old.onCrash(),
                0L,
                old.timing(),
                old.flapping(),
                List.of(),
                old.verification(),
                FailoverPolicy.OnStandbyLoss.DEGRADE,
                FailoverPolicy.FailureDomain.NODE);
        assertThat(failoverScenario.decide().events())
                .extracting(FailoverEvent::type)
                .contains(EventType.DURABILITY_DEGRADED);
        assertThat(failoverScenario.record.primaryState().guaranteed()).isEqualTo(SyncQuorum.NONE);
        assertThat(failoverScenario.decide().hasChanges()).isFalse();
    }
}
