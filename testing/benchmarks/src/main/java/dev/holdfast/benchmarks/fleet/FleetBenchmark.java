package dev.holdfast.benchmarks.fleet;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how failover time, leases and the idle load on the store depend on the number of clusters. */
@Command(
        name = "fleet.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures leases, failover time and idle store load with many simulated PostgreSQL clusters.")
final class FleetBenchmark extends Benchmark {

    /** Unmeasured failovers. Without them, cold JVMs would slow down the single cluster and lower the ratio. */
    private static final int WARM_UP_FAILOVERS = 3;

    private enum Part {
        IDLE,
        FAILOVER
    }

    @Option(names = "--only", paramLabel = "PART", description = "Runs only this part: idle or failover.")
    private Set<Part> parts = Set.of(Part.values());

    @Option(
            names = "--clusters",
            paramLabel = "N",
            description = "Clusters in the failover part (default: ${DEFAULT-VALUE}).")
    private int clusters = 500;

    @Option(
            names = "--round-trip",
            paramLabel = "MS",
            description = "Added store latency in the failover part (default: ${DEFAULT-VALUE}).")
    private int roundTripMillis = 30;

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    @Option(
            names = "--idle-clusters",
            paramLabel = "N",
            description = "Clusters in the idle part (default: ${DEFAULT-VALUE}).")
    private int idleClusters = 100;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description =
                    "Duration of each idle measurement, and of the wait for lost leases (default: ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    private final MarkdownTable table = new MarkdownTable("Measurement", "Result");
    private final ResultLine resultLine = new ResultLine();

    private FleetBenchmark() {}

    public static void main(String[] arguments) {
        execute(new FleetBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return System.getProperty("os.name").equals("Linux")
                ? Optional.empty()
                : Optional.of("the simulated nodes need the loopback addresses 127.0.0.0/8 of Linux");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        if (parts.contains(Part.IDLE)) {
            double baseline = idleRate("baseline", baselineOptions.build(), data);
            double current = idleRate("current", Build.current(), data);
            resultLine
                    .add("idle_transactions_ratio", current / baseline)
                    .add("idle_tps", current)
                    .add("baseline_idle_tps", baseline);
        }
        if (parts.contains(Part.FAILOVER)) {
            try (Fleet fleet = new Fleet(Build.current(), data.resolve("failover"))) {
                fleet.start();
                measureFailovers(fleet);
            }
        }
        return new BenchmarkResult(table, List.of(), resultLine);
    }

    private double idleRate(String name, Build build, Path data) throws Exception {
        try (Fleet fleet = new Fleet(build, data.resolve("idle-" + name))) {
            fleet.start();
            fleet.growTo(idleClusters);
            // An idle backend reports its statistics up to 10 s late.
            TimeUnit.SECONDS.sleep(11);
            long before = fleet.transactions();
            TimeUnit.SECONDS.sleep(seconds);
            double rate = (fleet.transactions() - before) / (double) seconds;
            report("Idle transactions per second, " + idleClusters + " clusters, " + name, Math.round(rate));
            return rate;
        }
    }

    private void measureFailovers(Fleet fleet) throws Exception {
        fleet.growTo(1);
        for (int run = 0; run < WARM_UP_FAILOVERS; run++) {
            fleet.failOver(0);
        }
        fleet.setStoreRoundTrip(Duration.ofMillis(roundTripMillis));
        long single = medianFailover(fleet, 1);

        fleet.setStoreRoundTrip(Duration.ZERO);
        fleet.growTo(clusters);
        Map<String, Long> before = fleet.heldLeases();
        fleet.setStoreRoundTrip(Duration.ofMillis(roundTripMillis));
        TimeUnit.SECONDS.sleep(seconds);
        long many = medianFailover(fleet, clusters);
        Map<String, Long> after = fleet.heldLeases();
        List<String> lost = before.keySet().stream()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .sorted()
                .toList();
        lost.stream().limit(10).forEach(name -> System.out.println("lost lease: " + name));
        report("Leases lost, of " + before.size(), lost.size());
        resultLine
                .add("leases_lost", lost.size())
                .add("leases", before.size())
                .add("fleet_failover_ratio", many / (double) single)
                .add("fleet_failover_ms", many)
                .add("single_failover_ms", single);
    }

    private long medianFailover(Fleet fleet, int size) throws Exception {
        LongStream.Builder times = LongStream.builder();
        for (int run = 0; run < runOptions.runs(); run++) {
            long millis = fleet.failOver(run * size / runOptions.runs());
            System.out.println("failover " + (run + 1) + ": " + millis + " ms");
            times.add(millis);
        }
        long median = Median.of(times.build());
        report("Median failover in ms, fleet of " + size, median);
        return median;
    }

    private void report(String measurement, long value) {
        System.out.println(measurement + ": " + value);
        table.row(measurement, Long.toString(value));
    }
}
