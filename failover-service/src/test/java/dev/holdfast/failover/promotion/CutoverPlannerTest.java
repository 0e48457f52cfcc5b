package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the decisions about a restore whose data is installed on {@code b}. */
class CutoverPlannerTest {

    private static final String RESTORE = "restore-1";

    private FailoverScenario scenario = new FailoverScenario();

    private long epoch() {
        return scenario.record.fencingToken().epoch();
    }

    private FailoverDecision decide(OperatorRequest request) {
        scenario.request = Optional.of(request);
        return scenario.decide();
    }

    private FailoverDecision begin(String restore) {
        return decide(new OperatorRequest.BeginCutover(epoch(), "test", restore, "the latest state", 1));
    }

    private FailoverDecision complete() {
        return decide(new OperatorRequest.CompleteCutover(epoch(), "test", RESTORE, "the latest state", B));
    }

    private static void assertRejected(FailoverDecision decision, Rejection.Code code) {
        assertThat(decision.rejection().map(Rejection::code)).contains(code);
    }

    @Test
    void fencesWithATokenBetweenTheOldRecordAndTheInstallation() {
        FailoverDecision decision = begin(RESTORE);

        assertThat(decision.commands()).isEmpty();
        assertThat(CutoverPlanner.fenceToken(decision.record(), RESTORE).orElseThrow())
                .isStrictlyBetween(
                        decision.before().fencingToken(),
                        CutoverPlanner.installToken(decision.record(), RESTORE).orElseThrow());
    }

    @Test
    void doesNotBeginWithoutAReportFromEveryAgent() {
        scenario.reports.remove(C);

        assertRejected(begin(RESTORE), Rejection.Code.AGENT_UNREACHABLE);
    }

    @Test
    void doesNotBeginWhileRolesChange() {
        scenario = FailoverScenario.promoting();

        assertRejected(begin(RESTORE), Rejection.Code.OPERATION_IN_PROGRESS);
    }

    @Test
    void doesNotBeginOnAStaleRecord() {
        StaleRecordTest.restored(scenario);

        assertRejected(begin(RESTORE), Rejection.Code.STALE_RECORD);
    }

    @Test
    void completesOnlyWhenTheNodeRunsOnANewTimelineInTheEpochOfTheCutover() {
        scenario.reportPrimary(B, 2, 50, SyncQuorum.NONE);
        begin(RESTORE);
        assertRejected(complete(), Rejection.Code.PRIMARY_UNHEALTHY);
        scenario.reportPrimary(B, 1, 50, SyncQuorum.NONE);
        assertRejected(complete(), Rejection.Code.PRIMARY_UNHEALTHY);
        scenario.reports.remove(B);
        assertRejected(complete(), Rejection.Code.PRIMARY_UNHEALTHY);

        scenario.reportPrimary(B, 2, 50, SyncQuorum.NONE);
        scenario.verdict = HealthStatus.UNHEALTHY;
        PrimaryRecord record = complete().record();

        assertThat(record.phase()).as("the verdict is about the old primary").isEqualTo(FailoverPhase.STEADY);
        assertThat(record.primaryState().primary()).isEqualTo(B);
        assertThat(record.primaryState().guaranteed()).isEqualTo(SyncQuorum.NONE);
        assertThat(record.pendingReinit()).containsExactlyInAnyOrder(A, C);
    }

    @Test
    void earlierRestoreCannotEndTheCutoverOfALaterOne() {
        begin(RESTORE);
        PrimaryRecord blocked = begin("restore-2").record();
        scenario.reportPrimary(B, 2, 50, SyncQuorum.NONE);

        assertRejected(complete(), Rejection.Code.NO_FAILOVER_IN_PROGRESS);
        assertRejected(
                decide(new OperatorRequest.CancelCutover(epoch(), "test", RESTORE)),
                Rejection.Code.NO_FAILOVER_IN_PROGRESS);
        assertThat(scenario.record).isEqualTo(blocked);
    }
}
