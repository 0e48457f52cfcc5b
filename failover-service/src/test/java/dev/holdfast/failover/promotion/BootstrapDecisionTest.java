package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 1, 100);

        assertThat(decide().command()).contains(new NodeCommand.Resume(A, new FencingToken(7, 40)));
    }

    @Test
    void adoptsCleanlyStoppedPrimaryOnOperatorRequest() {
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(7, 40));
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 100);
        assertThat(adoptedRecord(decideAdoption()).primaryState().primary()).isEqualTo(A);

        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.CRASHED, false, 0, 0);
        assertThat(decideAdoption()).isInstanceOf(BootstrapDecision.Wait.class);
    }

    @Test
    void createsNoDatabaseWhileDataOfANodeIsMissing() {
        List.of(A, B, FailoverScenario.C)
                .forEach(node ->
                        failoverScenario.reportStopped(node, ServerRole.STANDBY, ServerState.ABSENT, false, 0, 0));
        assertThat(decide()).isInstanceOf(BootstrapDecision.Create.class);

        failoverScenario.withNodeConditions(
                NodeConditions.NONE.withProblems(
                        List.of(new NodeProblem(NodeProblem.Type.DATA_MISSING, "is unmounted"))),
                () -> failoverScenario.reportStopped(B, ServerRole.STANDBY, ServerState.ABSENT, false, 0, 0));

        assertThat(decide())
                .isInstanceOfSatisfying(
                        BootstrapDecision.Wait.class,
                        waiting -> assertThat(waiting.reason()).contains("b is unmounted"));
    }

    /** The agent does not start a server whose lease has expired, and without a record nothing renews it. */
    @Test
    void releasesStoppedAsyncPrimaryFromItsLease() {
        failoverScenario.record = failoverScenario.record.withFencingToken(new FencingToken(7, 40));
        failoverScenario.exposure = new DataLossExposure(
                Optional.of(Duration.ZERO), Optional.empty(), List.of(), List.of(), NodeConditions.NONE);
        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, false, 0, 0);

        assertThat(decide().command()).contains(new NodeCommand.Release(A, new FencingToken(7, 40)));
    }

    /** The standby followed a later primary that is lost, or the primary was rolled back. */
    @ParameterizedTest
    @CsvSource({"2, 90, false", "1, 101, false", "1, 100, true"})
    void adoptsNoPrimaryThatIsBehindAStandby(int timeline, long flushLsn, boolean adopts) {
        failoverScenario.reportDisconnected(B, timeline, flushLsn);

        assertThat(decideAdoption())
                .isInstanceOf(adopts ? BootstrapDecision.Adopt.class : BootstrapDecision.Wait.class);

        failoverScenario.reportStopped(A, ServerRole.PRIMARY, ServerState.FENCED, true, 1, 100);
        assertThat(decide()).isInstanceOf(adopts ? BootstrapDecision.Start.class : BootstrapDecision.Wait.class);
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
