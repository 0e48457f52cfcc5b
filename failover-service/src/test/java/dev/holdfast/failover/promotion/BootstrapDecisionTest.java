package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.AgentReport.Postgres;
import dev.holdfast.failover.promotion.model.AgentReport.Role;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the bootstrap of clusters whose agents have accepted commands before: redeclared, or in a restored store. */
class BootstrapDecisionTest {

    private static final Map<dev.holdfast.model.id.NodeId, HealthStatus> HEALTHY = Map.of(A, HealthStatus.HEALTHY);

    private final FailoverScenario failoverScenario = new FailoverScenario();

    BootstrapDecisionTest() {
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(7, 40));
        failoverScenario.reportPrimary(A, 1, 100, ANY_1);
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(6, 50));
        failoverScenario.reportFollowing(B, A, 1, 100);
    }

    /** Otherwise every command would be rejected as stale, and the cluster could never fail over. */
    @Test
    void firstTokenExceedsAllAcceptedTokens() {
        PrimaryRecord record = adoptedRecord(decide());

        assertThat(record.fencingToken()).isEqualTo(new FencingToken(8, 51));
        assertThat(record.primaryState().desiredSinceStep()).isEqualTo(51);
        assertThat(record.primaryState().guaranteed().guaranteesNothing()).isTrue();
    }

    @Test
    void startsStoppedPrimaryWithRepeatableCommand() {
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(7, 40));
        failoverScenario.reportStopped(A, Role.PRIMARY, Postgres.FENCED, false, 1, 100);

        assertThat(decide().command()).contains(new NodeCommand.Resume(A, new FencingToken(7, 40)));
    }

    @Test
    void adoptsCleanlyStoppedPrimaryOnOperatorRequest() {
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(7, 40));
        failoverScenario.reportStopped(A, Role.PRIMARY, Postgres.FENCED, true, 1, 100);
        assertThat(adoptedRecord(decideAdoption()).primaryState().primary()).isEqualTo(A);

        failoverScenario.reportStopped(A, Role.PRIMARY, Postgres.CRASHED, false, 0, 0);
        assertThat(decideAdoption()).isInstanceOf(BootstrapDecision.Wait.class);
    }

    @Test
    void createsNoDatabaseWhileDataOfANodeIsMissing() {
        List.of(A, B, FailoverScenario.C)
                .forEach(node -> failoverScenario.reportStopped(node, Role.STANDBY, Postgres.ABSENT, false, 0, 0));
        assertThat(decide()).isInstanceOf(BootstrapDecision.Create.class);

        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withProblems(
                        List.of(new NodeProblem(NodeProblem.Type.DATA_MISSING, "is unmounted"))),
                () -> failoverScenario.reportStopped(B, Role.STANDBY, Postgres.ABSENT, false, 0, 0));

        assertThat(decide())
                .isInstanceOfSatisfying(
                        BootstrapDecision.Wait.class,
                        waiting -> assertThat(waiting.reason()).contains("b is unmounted"));
    }

    private BootstrapDecision decide() {
        return BootstrapDecision.decide(
                failoverScenario.now,
                failoverScenario.policy,
                failoverScenario.members,
                failoverScenario.reports,
                HEALTHY);
    }

    private BootstrapDecision decideAdoption() {
        return BootstrapDecision.decideAdoption(
                failoverScenario.now,
                failoverScenario.policy,
                failoverScenario.members,
                failoverScenario.reports,
                HEALTHY);
    }

    private static PrimaryRecord adoptedRecord(BootstrapDecision bootstrapDecision) {
        assertThat(bootstrapDecision).isInstanceOf(BootstrapDecision.Adopt.class);
        return ((BootstrapDecision.Adopt) bootstrapDecision).record();
    }
}
