package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.AgentReport.Postgres;
import dev.holdfast.failover.promotion.model.AgentReport.Role;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.policy.FailoverPolicy.OnCrash;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackCheckTest {

    private final FailoverScenario failoverScenario = new FailoverScenario();

    @BeforeEach
    void crashEveryNode() {
        failoverScenario.policy = FailoverScenario.policy(Durability.QUORUM, OnCrash.RESTART);
        failoverScenario.reportStopped(A, Role.PRIMARY, Postgres.CRASHED, false, 0, 0);
        failoverScenario.markUnreachable(B);
        failoverScenario.markUnreachable(C);
    }

    private List<NodeCommand> resumeCommands() {
        return failoverScenario.decide().commands().stream()
                .filter(NodeCommand.Resume.class::isInstance)
                .toList();
    }

    @Test
    void startsThePrimaryOnlyAfterAStandbyHasReportedItsPosition() {
        assertThat(resumeCommands()).isEmpty();
        failoverScenario.reportStopped(B, Role.STANDBY, Postgres.STARTING, false, 0, 0);
        assertThat(resumeCommands()).isEmpty();

        failoverScenario.reportDisconnected(B, 1, 150);

        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(150));
    }

    @Test
    void requiresTheHighestPositionOnThePrimarysTimeline() {
        failoverScenario.reportDisconnected(B, 1, 150);
        failoverScenario.reportDisconnected(C, 1, 170);
        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(170));

        failoverScenario.reportDisconnected(C, 2, 170);
        assertThat(resumeCommands()).containsExactly(failoverScenario.resumeCommand(150));
    }

    @Test
    void doesNotWaitForStandbysThatHaveNoData() {
        failoverScenario.reportStopped(B, Role.STANDBY, Postgres.ABSENT, false, 0, 0);
        assertThat(resumeCommands()).as("c may be ahead").isEmpty();
        failoverScenario.reportStopped(C, Role.STANDBY, Postgres.ABSENT, false, 0, 0);

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void doesNotWaitForeverForAStandbyThatCannotStart() {
        failoverScenario.uptime = failoverScenario.policy.timing().start();
        failoverScenario.reportStopped(C, Role.STANDBY, Postgres.FENCED, false, 0, 0);
        failoverScenario.reportStopped(B, Role.STANDBY, Postgres.STARTING, false, 0, 0);

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }

    @Test
    void doesNotWaitForStandbysThatWereRemovedFromTheCluster() {
        failoverScenario.members.removeIf(member -> !member.id().equals(A));

        assertThat(resumeCommands()).containsExactly(new NodeCommand.Resume(A, failoverScenario.record.fencingToken()));
    }
}
