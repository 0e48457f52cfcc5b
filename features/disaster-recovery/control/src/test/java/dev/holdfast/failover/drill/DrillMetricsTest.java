package dev.holdfast.failover.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DrillMetricsTest {

    private static final DrPlanId PLAN = new DrPlanId("move");

    @Test
    void onlyPassedDrillInSameModeEndsAlert() {
        List<DrillReport> reports = new ArrayList<>(List.of(
                report(DrillMode.LIVE, DrillReport.State.SUCCEEDED, DrillReport.Verdict.MISSED),
                report(DrillMode.LIVE, DrillReport.State.CANCELLED, DrillReport.Verdict.INCONCLUSIVE),
                report(DrillMode.LIVE, DrillReport.State.SUCCEEDED, DrillReport.Verdict.INCONCLUSIVE),
                report(DrillMode.DRY_RUN, DrillReport.State.SUCCEEDED, DrillReport.Verdict.INCONCLUSIVE)));
        assertThat(DrillMetrics.toSignal(PLAN, reports).summary())
                .contains("LIVE drill of DR plan move", "RTO: MISSED");

        reports.add(report(DrillMode.LIVE, DrillReport.State.SUCCEEDED, DrillReport.Verdict.MET));
        assertThat(DrillMetrics.toSignal(PLAN, reports).value()).isZero();
    }

    private static DrillReport report(DrillMode mode, DrillReport.State state, DrillReport.Verdict verdict) {
        DrillReport.Measurement measurement =
                new DrillReport.Measurement(Duration.ofMinutes(1), Optional.empty(), verdict, "");
        return new DrillReport(
                new OperationId(new UUID(0, 1)),
                PLAN,
                Revision.NONE,
                mode,
                state,
                "test",
                Optional.empty(),
                Instant.EPOCH,
                Optional.of(Instant.EPOCH),
                Optional.empty(),
                measurement,
                measurement,
                List.of(),
                List.of(),
                Revision.NONE);
    }
}
