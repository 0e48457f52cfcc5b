package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.model.deployment.AnalysisReport;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseAnalysisTest {

    /** Every attempt takes a second, so only the counts differ. */
    private static ReleaseEvidence.Observed observed(long responses, long abandoned) {
        int second = LatencyHistogram.bucketOf(Duration.ofSeconds(1).toNanos());
        LatencyHistogram latency = LatencyHistogram.of(bucket -> bucket == second ? responses + abandoned : 0);
        ReleaseStats stats = new ReleaseStats(responses, 0, 0, latency, latency);
        return new ReleaseEvidence.Observed(stats, List.of(stats), 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, 0, INCONCLUSIVE", "600, 400, 0, INCONCLUSIVE", "900, 100, 100, PASSED", "1000, 0, 0, PASSED"})
    void abandonedRequestsAreNoSuccess(
            long responses, long abandoned, long abandonedBefore, AnalysisReport.Result result) {
        assertThat(evaluate(observed(responses, abandoned), observed(900, abandonedBefore)))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 100, 900, 0, FAILED",
        "10, 10, 900, 9, FAILED",
        "500, 250, 900, 90, FAILED",
        "100, 100, 900, 900, PASSED",
        "500, 200, 900, 330, PASSED",
        "500, 75, 900, 0, PASSED",
        "100, 25, 900, 0, INCONCLUSIVE"
    })
    void comparesTheShareOfClientErrors(
            long responses, long rejected, long responsesBefore, long rejectedBefore, AnalysisReport.Result result) {
        assertThat(evaluate(withClientErrors(responses, rejected), withClientErrors(responsesBefore, rejectedBefore)))
                .isEqualTo(result);
    }

    @Test
    void ignoresABurstOfClientErrorsThatOnlyTheNewReleaseCouldReceive() {
        ReleaseStats burst = withClientErrors(8, 8).total();
        var current = new ReleaseEvidence.Observed(withClientErrors(500, 8).total(), List.of(burst), 0);
        var previous = new ReleaseEvidence.Observed(withClientErrors(900, 0).total(), List.of(), 0);

        assertThat(evaluate(current, previous)).isEqualTo(AnalysisReport.Result.PASSED);
    }

    @Test
    void acceptsTheClientErrorsOfAFixForAReleaseThatFailsEveryRequest() {
        ReleaseStats broken = new ReleaseStats(900, 900, 0, LatencyHistogram.EMPTY, LatencyHistogram.EMPTY);

        assertThat(evaluate(withClientErrors(500, 200), new ReleaseEvidence.Observed(broken, List.of(broken), 0)))
                .isEqualTo(AnalysisReport.Result.PASSED);
    }

    private static ReleaseEvidence.Observed withClientErrors(long responses, long rejected) {
        LatencyHistogram latency = observed(responses, 0).total().latency();
        ReleaseStats stats = new ReleaseStats(responses, 0, rejected, latency, latency);
        return new ReleaseEvidence.Observed(stats, List.of(stats), 0);
    }

    private static AnalysisReport.Result evaluate(ReleaseEvidence.Observed current, ReleaseEvidence.Observed previous) {
        RegionRolloutSnapshot region = new RegionRolloutSnapshot(
                new RegionId("eu"),
                Instant.EPOCH,
                RolloutPlan.DEFAULT,
                2,
                Rollout.waiting(Optional.of(1L), Instant.EPOCH),
                4,
                List.of(),
                false,
                false,
                new ReleaseEvidence(current, previous, ReleaseStats.EMPTY, true, Set.of()));

        return ReleaseAnalysis.evaluate(region).result();
    }
}
