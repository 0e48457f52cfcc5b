package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.Facts.A;
import static dev.holdfast.failover.promotion.Facts.B;
import static dev.holdfast.failover.promotion.Facts.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.AgentReport.Postgres;
import dev.holdfast.failover.promotion.AgentReport.Role;
import dev.holdfast.model.replication.FailoverPolicy.Durability;
import dev.holdfast.model.replication.FailoverPolicy.OnCrash;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackCheckTest {

    private final Facts facts = new Facts();

    @BeforeEach
    void crashEveryNode() {
        facts.policy = Facts.policy(Durability.QUORUM, OnCrash.RESTART);
        facts.stopped(A, Role.PRIMARY, Postgres.CRASHED, false, 0, 0);
        facts.unreachable(B);
        facts.unreachable(C);
    }

    private List<Order> resumeOrders() {
        return facts.decide().orders().stream()
                .filter(Order.Resume.class::isInstance)
                .toList();
    }

    @Test
    void startsThePrimaryOnlyAfterAStandbyHasReportedItsPosition() {
        assertThat(resumeOrders()).isEmpty();
        facts.stopped(B, Role.STANDBY, Postgres.STARTING, false, 0, 0);
        assertThat(resumeOrders()).isEmpty();

        facts.orphaned(B, 1, 150);

        assertThat(resumeOrders()).containsExactly(facts.resume(150));
    }

    @Test
    void requiresTheHighestPositionOnThePrimarysTimeline() {
        facts.orphaned(B, 1, 150);
        facts.orphaned(C, 1, 170);
        assertThat(resumeOrders()).containsExactly(facts.resume(170));

        facts.orphaned(C, 2, 170);
        assertThat(resumeOrders()).containsExactly(facts.resume(150));
    }

    @Test
    void doesNotWaitForStandbysThatHaveNoData() {
        facts.stopped(B, Role.STANDBY, Postgres.ABSENT, false, 0, 0);
        assertThat(resumeOrders()).as("c may be ahead").isEmpty();
        facts.stopped(C, Role.STANDBY, Postgres.ABSENT, false, 0, 0);

        assertThat(resumeOrders()).containsExactly(new Order.Resume(A, facts.record.number()));
    }

    @Test
    void doesNotWaitForeverForAStandbyThatCannotStart() {
        facts.uptime = facts.policy.timing().start();
        facts.stopped(C, Role.STANDBY, Postgres.FENCED, false, 0, 0);
        facts.stopped(B, Role.STANDBY, Postgres.STARTING, false, 0, 0);

        assertThat(resumeOrders()).containsExactly(new Order.Resume(A, facts.record.number()));
    }

    @Test
    void doesNotWaitForStandbysThatWereRemovedFromTheCluster() {
        facts.members.removeIf(member -> !member.id().equals(A));

        assertThat(resumeOrders()).containsExactly(new Order.Resume(A, facts.record.number()));
    }
}
