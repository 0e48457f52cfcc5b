package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The results of {@link IdleBenchmark}. Figures of database nodes are means over the primary and its standbys. */
record IdleSummary(List<Usage> processes) {

    private static final double MEBIBYTE = 1024 * 1024;

    enum Installation {
        CURRENT,
        BASELINE,
        PATRONI
    }

    enum Part {
        AGENT,
        POSTGRESQL,
        CONTROL,
        GATEWAY,
        STORE
    }

    /**
     * What one process has used.
     *
     * @param millicores including its child processes
     * @param residentBytes at the end of the period, without its child processes
     */
    record Usage(Installation installation, Part part, String name, double millicores, long residentBytes) {}

    MarkdownTable table() {
        MarkdownTable table = new MarkdownTable("Installation", "Part", "Process", "CPU (millicores)", "Memory (MiB)");
        for (Usage usage : processes) {
            // The processes of a server share most of their memory, so their sizes cannot be added.
            boolean isServer = usage.part() == Part.POSTGRESQL || usage.part() == Part.STORE;
            table.row(
                    usage.installation().name().toLowerCase(Locale.ROOT),
                    usage.part().name().toLowerCase(Locale.ROOT),
                    usage.name(),
                    String.format(Locale.ROOT, "%.1f", usage.millicores()),
                    isServer ? "" : Math.round(usage.residentBytes() / MEBIBYTE));
        }
        return table;
    }

    ResultLine resultLine() {
        ResultLine line = new ResultLine();
        if (of(Installation.PATRONI, Part.AGENT).findAny().isPresent()) {
            line.add("idle_cpu_ratio_to_patroni", nodeCpu(Installation.CURRENT) / nodeCpu(Installation.PATRONI));
        }
        return line.add("agent_memory_ratio", agentMemory(Installation.CURRENT) / agentMemory(Installation.BASELINE))
                .add("control_idle_cpu_ratio", controlCpu(Installation.CURRENT) / controlCpu(Installation.BASELINE))
                .add("node_millicores", nodeCpu(Installation.CURRENT))
                .add("agent_mib", agentMemory(Installation.CURRENT) / MEBIBYTE)
                .add("control_millicores", controlCpu(Installation.CURRENT));
    }

    private double nodeCpu(Installation installation) {
        return Stream.of(Part.AGENT, Part.POSTGRESQL)
                .mapToDouble(part -> of(installation, part)
                        .mapToDouble(Usage::millicores)
                        .average()
                        .orElseThrow())
                .sum();
    }

    private double agentMemory(Installation installation) {
        return of(installation, Part.AGENT)
                .mapToLong(Usage::residentBytes)
                .average()
                .orElseThrow();
    }

    private double controlCpu(Installation installation) {
        return of(installation, Part.CONTROL).mapToDouble(Usage::millicores).sum();
    }

    private Stream<Usage> of(Installation installation, Part part) {
        return processes.stream().filter(usage -> usage.installation() == installation && usage.part() == part);
    }
}
