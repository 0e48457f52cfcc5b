package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.ReportedDataLoss;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Aggregates all runs.
 *
 * @param failed the number of runs, of any system, that did not complete; the others are in {@code runs}
 * @param durability the durability mode of the Holdfast cluster
 */
record FailoverSummary(List<FailoverRun> runs, int failed, Durability durability) {

    FailoverSummary {
        runs = List.copyOf(runs);
    }

    /** Returns a table with one row per system and fault. */
    MarkdownTable table() {
        MarkdownTable table = new MarkdownTable(
                "",
                "Fault",
                "Runs",
                "Outage",
                "Min to max",
                "Recovery",
                "Lost rows",
                "Reported as lost",
                "Split-brain rows",
                "Rows with a warning");
        forEachGroup((system, fault, groupRuns) -> {
            long[] outages = sorted(groupRuns, FailoverSummary::outage);
            table.row(
                    system,
                    fault,
                    groupRuns.size(),
                    "%,d ms".formatted(Median.of(Arrays.stream(outages))),
                    "%,d to %,d ms".formatted(outages[0], outages[outages.length - 1]),
                    "%,d ms"
                            .formatted(Median.of(groupRuns.stream()
                                    .mapToLong(run -> run.recoveryTime().toMillis()))),
                    lost(groupRuns),
                    groupRuns.getFirst().selfReport().loss().isPresent() ? reported(groupRuns) : "–",
                    splitBrain(groupRuns),
                    warned(groupRuns));
        });
        return table;
    }

    /** Returns CSV lines with the outage of every run, for {@code plot.sh}. */
    List<String> outages() {
        return Stream.concat(
                        Stream.of("system,fault,outage_ms"),
                        runs.stream().map(run -> run.system() + "," + run.fault() + "," + outage(run)))
                .toList();
    }

    /** Returns the result line. Times are in milliseconds, and keys of other systems are prefixed with their name. */
    ResultLine resultLine() {
        ResultLine resultLine = new ResultLine();
        forEachGroup((system, fault, groupRuns) -> {
            String prefix = (system.equals(HoldfastCluster.NAME) ? "" : system + "_") + fault;
            resultLine.add(prefix + "_outage_ms", Median.of(groupRuns.stream().mapToLong(FailoverSummary::outage)));
            resultLine.add(
                    prefix + "_recovery_ms",
                    Median.of(groupRuns.stream()
                            .mapToLong(run -> run.recoveryTime().toMillis())));
        });
        List<FailoverRun> holdfastRuns = holdfastRuns();
        long[] likeFirst = holdfastRuns.stream()
                .filter(run -> run.fault() == holdfastRuns.getFirst().fault())
                .mapToLong(FailoverSummary::outage)
                .toArray();
        if (likeFirst.length > 1) {
            resultLine.add(
                    "first_failover_ratio",
                    (double) likeFirst[0] / Median.of(Arrays.stream(likeFirst).skip(1)));
        }
        return resultLine
                .add("runs", holdfastRuns.size())
                .add("failed", failed)
                .add("acknowledged", sum(holdfastRuns, run -> run.traffic().acknowledged()))
                .add("lost", lost(holdfastRuns))
                .add("reported_lost", reported(holdfastRuns))
                .add("split_brain", splitBrain(holdfastRuns))
                .add("warned", warned(holdfastRuns));
    }

    /** Returns whether every run completed and the Holdfast cluster met its durability guarantees. */
    boolean hasPassed() {
        return failed == 0 && holdfastRuns().stream().allMatch(run -> run.hasPassed(durability));
    }

    private List<FailoverRun> holdfastRuns() {
        return runs.stream()
                .filter(run -> run.system().equals(HoldfastCluster.NAME))
                .toList();
    }

    private interface GroupConsumer {
        void accept(String system, Fault fault, List<FailoverRun> groupRuns);
    }

    private void forEachGroup(GroupConsumer consumer) {
        for (String system : runs.stream().map(FailoverRun::system).distinct().toList()) {
            for (Fault fault : Fault.values()) {
                List<FailoverRun> groupRuns = runs.stream()
                        .filter(run -> run.system().equals(system) && run.fault() == fault)
                        .toList();
                if (!groupRuns.isEmpty()) {
                    consumer.accept(system, fault, groupRuns);
                }
            }
        }
    }

    private static long lost(List<FailoverRun> runs) {
        return sum(runs, run -> run.traffic().lost().size());
    }

    private static long reported(List<FailoverRun> runs) {
        return sum(
                runs,
                run -> run.selfReport()
                        .loss()
                        .map(ReportedDataLoss::transactions)
                        .orElse(0L));
    }

    private static long warned(List<FailoverRun> runs) {
        return sum(runs, run -> run.traffic().warnings());
    }

    private static long splitBrain(List<FailoverRun> runs) {
        return sum(runs, run -> run.traffic().splitBrain().size());
    }

    private static long outage(FailoverRun run) {
        return run.traffic().longestWriteOutage().toMillis();
    }

    private static long[] sorted(List<FailoverRun> runs, ToLongFunction<FailoverRun> value) {
        return runs.stream().mapToLong(value).sorted().toArray();
    }

    private static long sum(List<FailoverRun> runs, ToLongFunction<FailoverRun> value) {
        return runs.stream().mapToLong(value).sum();
    }
}
