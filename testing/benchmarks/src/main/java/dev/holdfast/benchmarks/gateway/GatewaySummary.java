package dev.holdfast.benchmarks.gateway;

import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.proxy.ComparedProducts;
import java.util.List;
import java.util.function.ToLongFunction;

/** Aggregates all measurements as medians. */
record GatewaySummary(List<Measurement> measurements) {

    GatewaySummary {
        measurements = List.copyOf(measurements);
    }

    private long median(String target, ToLongFunction<Measurement> metric) {
        return Median.of(measurements.stream()
                .filter(each -> each.target().equals(target))
                .mapToLong(metric));
    }

    private List<String> targets() {
        return measurements.stream().map(Measurement::target).distinct().toList();
    }

    double cpuMicrosPerRequest(String target) {
        return median(target, Measurement::cpuNanosPerRequest) / 1000.0;
    }

    private long requestsPerSecond(String target) {
        return median(target, each -> each.result().requestsPerSecond());
    }

    private double p99(String target) {
        return median(target, each -> each.result().p99().toNanos()) / 1e6;
    }

    /** Returns a table with one row per target. */
    MarkdownTable table() {
        MarkdownTable table = new MarkdownTable(
                "", "CPU time per request", "Holdfast / this proxy", "Requests per second", "p99", "Failed");
        for (String target : targets()) {
            long failed = measurements.stream()
                    .filter(each -> each.target().equals(target))
                    .mapToLong(each -> each.result().failed())
                    .sum();
            boolean direct = target.equals(LoadTarget.DIRECT);
            table.row(
                    ComparedProducts.displayName(target),
                    direct ? "" : "%.0f µs".formatted(cpuMicrosPerRequest(target)),
                    direct
                            ? ""
                            : "%.2f".formatted(cpuMicrosPerRequest(LoadTarget.HOLDFAST) / cpuMicrosPerRequest(target)),
                    "%,d".formatted(requestsPerSecond(target)),
                    "%.1f ms".formatted(p99(target)),
                    failed);
        }
        return table;
    }

    /** Returns the result line. Each ratio is Holdfast's value divided by that of the other proxy. */
    ResultLine resultLine() {
        ResultLine resultLine = new ResultLine();
        for (String target : targets()) {
            String prefix = target.replace('-', '_');
            resultLine.add(prefix + "_rps", requestsPerSecond(target));
            resultLine.add(prefix + "_p99_ms", p99(target));
            if (!target.equals(LoadTarget.DIRECT)) {
                resultLine.add(prefix + "_cpu_us", cpuMicrosPerRequest(target));
            }
            if (!target.equals(LoadTarget.DIRECT) && !target.equals(LoadTarget.HOLDFAST)) {
                resultLine.add(
                        "cpu_ratio_to_" + prefix,
                        cpuMicrosPerRequest(LoadTarget.HOLDFAST) / cpuMicrosPerRequest(target));
            }
        }
        return resultLine;
    }
}
