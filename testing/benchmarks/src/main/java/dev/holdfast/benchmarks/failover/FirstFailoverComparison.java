package dev.holdfast.benchmarks.failover;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.DatabaseControl;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.endtoend.WriteTraffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Compares the first failover after startup with that of an earlier commit. Real failovers are rare, so they run on cold
 * code. Every measurement therefore starts a new quickstart, and the two builds alternate.
 *
 * @param quickstartOptions passed to both quickstarts
 */
record FirstFailoverComparison(Build baseline, List<Fault> faults, List<String> quickstartOptions, int runs) {

    static final List<Fault> SUPPORTED_FAULTS = List.of(Fault.CRASH, Fault.FREEZE, Fault.SWITCHOVER);

    private static final Duration WARM_UP = Duration.ofSeconds(5);

    /** The API is not polled during this time, because that would compete with the failover. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    BenchmarkResult measure(Path data) throws Exception {
        MarkdownTable table = new MarkdownTable("Fault", "Outages of the baseline (ms)", "Outages (ms)");
        ResultLine line = new ResultLine();
        List<WriteTraffic.Result> all = new ArrayList<>();
        for (Fault fault : faults) {
            List<WriteTraffic.Result> before = new ArrayList<>();
            List<WriteTraffic.Result> after = new ArrayList<>();
            for (int run = 1; run <= runs; run++) {
                before.add(run(baseline, fault, data.resolve("baseline-" + fault + "-" + run)));
                after.add(run(Build.current(), fault, data.resolve("current-" + fault + "-" + run)));
            }
            table.row(
                    fault,
                    outages(before).boxed().toList(),
                    outages(after).boxed().toList());
            long baselineMillis = Median.of(outages(before));
            long currentMillis = Median.of(outages(after));
            line.add("baseline_" + fault + "_ms", baselineMillis)
                    .add(fault + "_ms", currentMillis)
                    .add(fault + "_ratio", (double) currentMillis / baselineMillis);
            all.addAll(after);
        }
        long lost = all.stream().mapToLong(result -> result.lost().size()).sum();
        long splitBrain =
                all.stream().mapToLong(result -> result.splitBrain().size()).sum();
        line.add("lost", lost).add("split_brain", splitBrain);
        return new BenchmarkResult(table, List.of(), line, lost == 0 && splitBrain == 0);
    }

    private static LongStream outages(List<WriteTraffic.Result> results) {
        return results.stream().mapToLong(result -> result.longestWriteOutage().toMillis());
    }

    WriteTraffic.Result run(Build build, Fault fault, Path data) throws Exception {
        try (RunningQuickstart quickstart = RunningQuickstart.startFrom(build.home(), data, quickstartOptions);
                WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            DatabaseControl database = quickstart.databaseControl();
            await("both standbys are synchronous")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> database.primary()
                                    .path("guaranteed")
                                    .path("standbys")
                                    .size()
                            == 2);
            quickstart.awaitClassArchives();
            String primary = database.primaryNode();
            var node = quickstart.databaseNode(primary);
            traffic.start();
            TimeUnit.NANOSECONDS.sleep(WARM_UP.toNanos());
            switch (fault) {
                case CRASH -> node.crash();
                case FREEZE -> node.freeze();
                case SWITCHOVER -> database.switchover();
                default -> throw new IllegalArgumentException(fault + " is not one of " + SUPPORTED_FAULTS);
            }
            TimeUnit.NANOSECONDS.sleep(OBSERVATION.toNanos());
            if (fault == Fault.FREEZE) {
                node.thaw();
            }
            database.awaitPrimaryReplaced(primary, TIMEOUT);
            WriteTraffic.Result result = traffic.finish();
            System.out.println(data.getFileName() + ": " + result);
            return result;
        }
    }
}
