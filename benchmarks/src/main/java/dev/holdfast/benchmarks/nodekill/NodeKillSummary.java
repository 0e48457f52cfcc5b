package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.benchmarks.Figures;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.proxy.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** All runs in numbers: errors are added up, latencies are medians. */
record NodeKillSummary(List<NodeRun> runs) {

    NodeKillSummary {
        runs = List.copyOf(runs);
    }

    /** The runs of one fault under one contender; at least one. */
    private record Group(String contender, NodeFault fault, List<NodeRun> runs) {

        int requests() {
            return runs.stream().mapToInt(run -> run.seen().outcomes().size()).sum();
        }

        int errors() {
            return runs.stream().mapToInt(run -> run.seen().errors().size()).sum();
        }

        /** In milliseconds, of so many percent of the requests: the median of the runs. */
        long latency(double percent) {
            return Median.of(runs.stream()
                    .mapToLong(run -> run.seen().percentile(percent).toMillis()));
        }
    }

    /** One row for each fault under each contender. */
    MarkdownTable table() {
        MarkdownTable table =
                new MarkdownTable("Fault", "", "Runs", "Requests", "Errors", "p99", "p99.9", "Longest stall");
        for (Group group : groups()) {
            table.row(
                    group.fault().inWords(),
                    Peers.title(group.contender()),
                    group.runs().size(),
                    "%,d".formatted(group.requests()),
                    group.errors(),
                    "%,d ms".formatted(group.latency(99)),
                    "%,d ms".formatted(group.latency(99.9)),
                    "%,d ms".formatted(group.latency(100)));
        }
        return table;
    }

    /** Times are in milliseconds; those of others than Holdfast begin with their name. */
    Figures figures() {
        Figures figures = new Figures();
        for (Group group : groups()) {
            String prefix =
                    (group.contender().equals(Holdfast.NAME) ? "" : group.contender() + "_") + name(group.fault());
            figures.add(prefix + "_errors", group.errors());
            figures.add(prefix + "_p99_ms", group.latency(99));
            figures.add(prefix + "_p999_ms", group.latency(99.9));
            figures.add(prefix + "_longest_ms", group.latency(100));
        }
        freezeP999("haproxy")
                .ifPresent(peer -> freezeP999(Holdfast.NAME)
                        .ifPresent(own -> figures.add("freeze_p999_ratio", (double) own / peer)));
        return figures;
    }

    private Optional<Long> freezeP999(String contender) {
        return groups().stream()
                .filter(group ->
                        group.fault() == NodeFault.FREEZE && group.contender().equals(contender))
                .findFirst()
                .map(group -> group.latency(99.9));
    }

    private List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        for (NodeFault fault : NodeFault.values()) {
            for (String contender :
                    runs.stream().map(NodeRun::contender).distinct().toList()) {
                List<NodeRun> of = runs.stream()
                        .filter(run -> run.fault() == fault && run.contender().equals(contender))
                        .toList();
                if (!of.isEmpty()) {
                    groups.add(new Group(contender, fault, of));
                }
            }
        }
        return groups;
    }

    private static String name(NodeFault fault) {
        return fault.name().toLowerCase(Locale.ROOT);
    }
}
