package dev.holdfast.region.deployment.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.deployment.model.AnalysisReport;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseAnalysisTest {

    /** Every attempt takes a second, so only the counts differ. */
    private static ReleaseEvidence.Observed observed(long responses, long abandoned) {
        int second = LatencyHistogram.bucketOf(Duration.ofSeconds(1).toNanos());
        LatencyHistogram latency = LatencyHistogram.of(bucket -> bucket == second ? responses + abandoned : 0);
        ReleaseStats stats = new ReleaseStats(responses, 0, latency, latency);
        return new ReleaseEvidence.Observed(stats, List.of(stats), 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, 0, INCONCLUSIVE", "600, 400, 0, INCONCLUSIVE", "900, 100, 100, PASSED", "1000, 0, 0, PASSED"})
    void abandonedRequestsAreNoSuccess(
            long responses, long abandoned, long abandonedBefore, AnalysisReport.Result result) {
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
                new ReleaseEvidence(
                        observed(responses, abandoned),
                        observed(900, abandonedBefore),
                        ReleaseStats.EMPTY,
                        true,
                        Set.of()));

        assertThat(ReleaseAnalysis.evaluate(region).result()).isEqualTo(result);
    }
}
