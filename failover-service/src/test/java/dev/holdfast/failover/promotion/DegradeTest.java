package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.FailoverReadiness.DataLoss;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Synchronous;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster of two nodes whose standby is lost. */
class DegradeTest {

    private static final Synchronous ONLY_B = new Synchronous(1, Set.of(B));

    private final Facts facts = new Facts();

    @BeforeEach
    void loseOnlyStandby() {
        facts.members.removeIf(member -> member.id().equals(C));
        facts.record = facts.record.with(facts.record.reign().withSettings(ONLY_B, ONLY_B, 1));
        facts.unreachable(B);
        facts.primary(A, 1, 100, new AgentReport.Sender(ONLY_B, Lsn.ZERO, Map.of()));
    }

    private FailoverDecision requestDegrade() {
        facts.request =
                Optional.of(new OperatorRequest.Degrade(facts.record.number().epoch(), "alice", "b is gone"));
        return facts.decide();
    }

    @Test
    void waitsByDefault() {
        assertThat(facts.decide().changes()).isFalse();
    }

    @Test
    void degradesOnRequestAndRestoresQuorumWhenStandbyReturns() {
        FailoverDecision decision = requestDegrade();
        assertThat(decision.events()).extracting(FailoverEvent::type).containsExactly(EventType.DURABILITY_DEGRADED);
        assertThat(decision.orders()).contains(new Order.Synchronise(A, facts.record.number(), Synchronous.NONE));
        assertThat(facts.readiness().dataLoss()).isEqualTo(DataLoss.UNKNOWN);

        facts.following(B, A, 1, 200);
        facts.primary(A, 1, 200, new AgentReport.Sender(Synchronous.NONE, new Lsn(100), Map.of(B, new Lsn(200))));
        facts.decide();
        facts.primary(A, 1, 200, ONLY_B);
        facts.decide();
        assertThat(facts.record.reign().claimed()).isEqualTo(ONLY_B);
    }

    @Test
    void neverPromotesStandbyThatMissedDegradedWrites() {
        requestDegrade();
        facts.orphaned(B, 1, 100);
        assertThat(facts.lost().decide().inaction()).map(Refusal::code).contains(Refusal.Code.TOO_FEW_STANDBYS);
    }

    @Test
    void keepsQuorumWhileStandbyStreamsOrPrimaryIsDown() {
        facts.unreachable(A);
        assertThat(requestDegrade().refused()).map(Refusal::code).contains(Refusal.Code.NODE_SILENT);
        facts.primary(A, 1, 100, ONLY_B);
        assertThat(requestDegrade().changes())
                .as("only the standby's agent is lost")
                .isFalse();
        facts.stopped(A, AgentReport.Role.PRIMARY, AgentReport.Postgres.CRASHED, false, 0, 0);
        assertThat(requestDegrade().refused()).map(Refusal::code).contains(Refusal.Code.PRIMARY_NOT_WELL);
        assertThat(facts.record.reign().claimed()).isEqualTo(ONLY_B);
    }

    @Test
    void degradesAutomaticallyIfDeclared() {
        FailoverPolicy old = facts.policy;
        facts.policy = new FailoverPolicy(
                old.durability(),
                1,
                old.onCrash(),
                0L,
                old.timing(),
                old.flapping(),
                List.of(),
                old.verification(),
                FailoverPolicy.OnStandbyLoss.DEGRADE);
        assertThat(facts.decide().events()).extracting(FailoverEvent::type).contains(EventType.DURABILITY_DEGRADED);
        assertThat(facts.record.reign().claimed()).isEqualTo(Synchronous.NONE);
        assertThat(facts.decide().changes()).isFalse();
    }
}
