package dev.holdfast.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.ReportedDataLoss;
import dev.holdfast.endtoend.WriteTraffic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailoverSummaryTest {

    private static final List<String> LOST = List.of("gateway-1/7", "gateway-1/8");

    @Test
    void resultLineHasKeysForEveryInjectedFault() {
        FailoverSummary summary = summary(
                Durability.QUORUM,
                run(Fault.CRASH, 900, List.of()),
                run(Fault.CRASH, 1100, List.of()),
                run(Fault.FREEZE, 7, List.of()));

        assertThat(summary.resultLine())
                .hasToString(
                        "crash_outage_ms=1000 crash_recovery_ms=2000 freeze_outage_ms=7 freeze_recovery_ms=2000"
                                + " first_failover_ratio=0.82 runs=3 failed=0 acknowledged=30 lost=0 reported_lost=0 split_brain=0 warned=3");
        assertThat(summary.hasPassed()).isTrue();
        assertThat(summary.table().lines()).hasSize(2 + 2);
    }

    @Test
    void quorumDurabilityFailsOnAnyDataLoss() {
        assertThat(summary(Durability.QUORUM, run(Fault.CRASH, 900, LOST)).hasPassed())
                .isFalse();
        assertThat(summary(Durability.QUORUM, runReportingLoss(2, LOST)).hasPassed())
                .isFalse();
    }

    @Test
    void asyncDurabilityRequiresAccuratelyReportedLoss() {
        FailoverSummary reported = summary(Durability.ASYNC, runReportingLoss(2, LOST));

        assertThat(reported.hasPassed()).isTrue();
        assertThat(reported.resultLine().toString()).contains(" lost=2 reported_lost=2 ");
        assertThat(summary(Durability.ASYNC, runReportingLoss(1, LOST)).hasPassed())
                .isFalse();
        assertThat(summary(Durability.ASYNC, run(Fault.CRASH, 900, LOST)).hasPassed())
                .isFalse();
    }

    @Test
    void toleratesSplitBrainOnlyAfterFreezeWithAsyncDurability() {
        assertThat(splitBrainRun(Fault.FREEZE).hasPassed(Durability.ASYNC)).isTrue();
        assertThat(splitBrainRun(Fault.PARTITION).hasPassed(Durability.ASYNC)).isFalse();
        assertThat(splitBrainRun(Fault.FREEZE).hasPassed(Durability.QUORUM)).isFalse();
    }

    @Test
    void incompleteRunFailsBenchmarkButKeepsOtherResults() {
        FailoverSummary summary = new FailoverSummary(List.of(run(Fault.CRASH, 900, List.of())), 1, Durability.QUORUM);

        assertThat(summary.hasPassed()).isFalse();
        assertThat(summary.resultLine().toString())
                .contains("crash_outage_ms=900 ")
                .contains(" runs=1 failed=1 ");
    }

    @Test
    void dataLossOfAnotherSystemDoesNotFailBenchmark() {
        FailoverSummary summary = summary(
                Durability.QUORUM,
                run(Fault.CRASH, 900, List.of()),
                run("patroni", Fault.CRASH, 30_000, LOST, SelfReport.NONE));

        assertThat(summary.hasPassed()).isTrue();
        assertThat(summary.resultLine().toString())
                .contains(" patroni_crash_outage_ms=30000 ")
                .contains(" runs=1 ");
        assertThat(summary.table().lines()).hasSize(2 + 2);
    }

    private static FailoverSummary summary(Durability durability, FailoverRun... runs) {
        return new FailoverSummary(List.of(runs), 0, durability);
    }

    /** Returns a Holdfast run that reports no loss. */
    private static FailoverRun run(Fault fault, long outageMillis, List<String> lost) {
        return run(
                HoldfastCluster.NAME,
                fault,
                outageMillis,
                lost,
                new SelfReport("", Optional.of(ReportedDataLoss.NONE)));
    }

    private static FailoverRun splitBrainRun(Fault fault) {
        return new FailoverRun(
                HoldfastCluster.NAME,
                fault,
                new WriteTraffic.Result(10, List.of(), List.of("direct-db-1/7 by db-1"), 0, Duration.ofSeconds(1)),
                Duration.ofSeconds(2),
                new SelfReport("", Optional.of(ReportedDataLoss.NONE)));
    }

    private static FailoverRun runReportingLoss(long transactions, List<String> lost) {
        return run(
                HoldfastCluster.NAME,
                Fault.CRASH,
                900,
                lost,
                new SelfReport("", Optional.of(new ReportedDataLoss(transactions, 500))));
    }

    private static FailoverRun run(
            String system, Fault fault, long outageMillis, List<String> lost, SelfReport selfReport) {
        return new FailoverRun(
                system,
                fault,
                new WriteTraffic.Result(10, lost, List.of(), 1, Duration.ofMillis(outageMillis)),
                Duration.ofSeconds(2),
                selfReport);
    }
}
