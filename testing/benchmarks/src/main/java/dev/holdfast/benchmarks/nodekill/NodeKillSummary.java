package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.proxy.ComparedProducts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Aggregates all runs: errors are summed, and latencies are medians. */
record NodeKillSummary(List<NodeFaultRun> runs) {

    NodeKillSummary {
        runs = List.copyOf(runs);
    }

    /** The runs of one fault with one proxy. Never empty. */
    private record Group(String proxy, NodeFault fault, List<NodeFaultRun> runs) {

        int requests() {
            return runs.stream().mapToInt(run -> run.report().outcomes().size()).sum();
        }

        int errors() {
            return runs.stream().mapToInt(run -> run.report().errors().size()).sum();
        }

        /** Returns the median, over all runs, of the given latency percentile, in milliseconds. */
        long latency(double percent) {
            return Median.of(runs.stream()
                    .mapToLong(run -> run.report().percentile(percent).toMillis()));
        }
    }

    /** Returns a table with one row per fault and proxy. */
    MarkdownTable table() {
        MarkdownTable table =
                new MarkdownTable("Fault", "", "Runs", "Requests", "Errors", "p99", "p99.9", "Longest stall");
        for (Group group : groups()) {
            table.row(
                    group.fault().description(),
                    ComparedProducts.displayName(group.proxy()),
                    group.runs().size(),
                    "%,d".formatted(group.requests()),
                    group.errors(),
                    "%,d ms".formatted(group.latency(99)),
                    "%,d ms".formatted(group.latency(99.9)),
                    "%,d ms".formatted(group.latency(100)));
        }
        return table;
    }

    /** Returns CSV lines with the highest latency in each half second of a run, as the median of all runs. */
    List<String> latencies() {
        List<String> lines = new ArrayList<>(List.of("proxy,fault,time_ms,latency_us"));
        for (Group group : groups()) {
            Map<Long, List<Long>> intervals = new TreeMap<>();
            for (NodeFaultRun run : group.runs()) {
                run.highestLatencies()
                        .forEach((start, latency) -> intervals
                                .computeIfAbsent(start, _ -> new ArrayList<>())
                                .add(latency));
            }
            intervals.forEach((start, latencies) -> lines.add(group.proxy() + "," + name(group.fault()) + "," + start
                    + "," + Median.of(latencies.stream().mapToLong(Long::longValue))));
        }
        return lines;
    }

    /** Returns the result line. Times are in milliseconds, and keys of other proxies are prefixed with their name. */
    ResultLine resultLine() {
        ResultLine resultLine = new ResultLine();
        for (Group group : groups()) {
            String prefix = (group.proxy().equals(HoldfastProxy.NAME) ? "" : group.proxy() + "_") + name(group.fault());
            resultLine.add(prefix + "_errors", group.errors());
            resultLine.add(prefix + "_p99_ms", group.latency(99));
            resultLine.add(prefix + "_p999_ms", group.latency(99.9));
            resultLine.add(prefix + "_longest_ms", group.latency(100));
        }
        freezeP999("haproxy")
                .ifPresent(peer -> freezeP999(HoldfastProxy.NAME)
                        .ifPresent(holdfast -> resultLine.add("freeze_p999_ratio", (double) holdfast / peer)));
        return resultLine;
    }

    private Optional<Long> freezeP999(String proxy) {
        return groups().stream()
                .filter(group ->
                        group.fault() == NodeFault.FREEZE && group.proxy().equals(proxy))
                .findFirst()
                .map(group -> group.latency(99.9));
    }

    private List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        for (NodeFault fault : NodeFault.values()) {
            for (String proxy :
                    runs.stream().map(NodeFaultRun::proxy).distinct().toList()) {
                List<NodeFaultRun> groupRuns = runs.stream()
                        .filter(run -> run.fault() == fault && run.proxy().equals(proxy))
                        .toList();
                if (!groupRuns.isEmpty()) {
                    groups.add(new Group(proxy, fault, groupRuns));
                }
            }
        }
        return groups;
    }

    private static String name(NodeFault fault) {
        return fault.name().toLowerCase(Locale.ROOT);
    }
}
