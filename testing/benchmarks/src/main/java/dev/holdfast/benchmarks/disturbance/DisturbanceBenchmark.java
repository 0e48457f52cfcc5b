package dev.holdfast.benchmarks.disturbance;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.DelayedLink;
import dev.holdfast.endtoend.DistributedDatabase;
import dev.holdfast.endtoend.DistributedSuite;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.WriteTraffic;
import dev.holdfast.endtoend.site.ThreeSites;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Degrades a real PostgreSQL cluster in several ways at once, none of which is a failure: network jitter, CPU
 * contention, a saturated disk, and process pauses shorter than the observers tolerate. Uses default settings.
 */
@Command(
        name = "false-failovers.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Checks that a slow but healthy primary is never failed over.")
final class DisturbanceBenchmark extends Benchmark {

    private static final Duration PAUSE_INTERVAL = Duration.ofSeconds(3);

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "30",
            description = "Duration in minutes (default: ${DEFAULT-VALUE}).")
    private int minutes;

    @Option(
            names = "--latency",
            paramLabel = "MILLISECONDS",
            defaultValue = "200",
            description = "Maximum round-trip time to a database host; the minimum is 1 (default: ${DEFAULT-VALUE}).")
    private int latency;

    @Option(
            names = "--stolen",
            paramLabel = "SHARE",
            defaultValue = "0.2",
            description = "Share of every processor to consume in bursts (default: ${DEFAULT-VALUE}).")
    private double cpuShare;

    @Option(
            names = "--disk-writers",
            paramLabel = "N",
            defaultValue = "4",
            description = "Processes that saturate the databases' disk (default: ${DEFAULT-VALUE}).")
    private int diskWriters;

    @Option(
            names = "--pause",
            paramLabel = "MILLISECONDS",
            defaultValue = "400",
            description = "Duration of the pause of one node or service every 3 s (default: ${DEFAULT-VALUE}).")
    private int pause;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed for choosing which process to pause (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--between-sites",
            paramLabel = "MILLISECONDS",
            description = "Instead, run three sites with this round-trip time, and then partition that of the primary.")
    private Optional<Integer> betweenSites = Optional.empty();

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            defaultValue = "1",
            description = "With --between-sites, the share of packets that are lost (default: ${DEFAULT-VALUE}).")
    private double loss;

    private DisturbanceBenchmark() {}

    public static void main(String[] arguments) {
        execute(new DisturbanceBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return NetworkNamespace.unavailableReason()
                .or(DelayedLink::unavailableReason)
                .or(() -> betweenSites.flatMap(_ -> ThreeSites.unavailableReason()));
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        if (betweenSites.isPresent()) {
            return new DistantSites(Duration.ofMillis(betweenSites.get()), loss, minutes).measure(data);
        }
        DelayedLink.Latency networkLatency = new DelayedLink.Latency(Duration.ofMillis(1), Duration.ofMillis(latency));
        try (DistributedSuite suite = DistributedSuite.start(data);
                DistributedDatabase database = DistributedDatabase.start(suite, networkLatency);
                DiskLoad _ = new DiskLoad(data, diskWriters)) {
            return disturb(suite, database);
        }
    }

    private BenchmarkResult disturb(DistributedSuite suite, DistributedDatabase database) throws Exception {
        long epoch = database.control().epoch();
        WriteTraffic.Result result;
        Process cpuLoad = CpuLoad.start(cpuShare);
        try (WriteTraffic traffic = new WriteTraffic(database.target())) {
            traffic.start();
            pauseProcesses(suite, database);
            cpuLoad.destroy();
            result = traffic.finish();
        } finally {
            cpuLoad.destroy();
        }
        JsonNode failovers = suite.control().get("/api/v1/failovers?cluster=db").path("items");
        long epochs = database.control().epoch() - epoch;
        System.out.println(result);
        failovers.forEach(failover -> System.out.println("failover: " + failover));
        MarkdownTable table = new MarkdownTable(
                        "Minutes", "False failovers", "Acknowledged rows", "Lost rows", "Split-brain rows")
                .row(
                        minutes,
                        failovers.size(),
                        "%,d".formatted(result.acknowledged()),
                        result.lost().size(),
                        result.splitBrain().size());
        ResultLine resultLine = new ResultLine()
                .add("minutes", minutes)
                .add("false_failovers", failovers.size())
                .add("epochs", epochs)
                .add("acknowledged", result.acknowledged())
                .add("lost", result.lost().size())
                .add("split_brain", result.splitBrain().size());
        return new BenchmarkResult(
                table,
                List.of(),
                resultLine,
                epochs == 0
                        && failovers.isEmpty()
                        && result.lost().isEmpty()
                        && result.splitBrain().isEmpty());
    }

    private void pauseProcesses(DistributedSuite suite, DistributedDatabase database) throws Exception {
        Random random = new Random(seed);
        List<String> targets = Stream.concat(suite.services().stream(), DistributedDatabase.NODES.stream())
                .toList();
        long startedAt = System.nanoTime();
        long lastReportedMinute = 0;
        while (System.nanoTime() - startedAt < Duration.ofMinutes(minutes).toNanos()) {
            String target = targets.get(random.nextInt(targets.size()));
            boolean isNode = DistributedDatabase.NODES.contains(target);
            freeze(suite, database, target, isNode);
            TimeUnit.MILLISECONDS.sleep(pause);
            thaw(suite, database, target, isNode);
            TimeUnit.NANOSECONDS.sleep(PAUSE_INTERVAL.toNanos());
            long minute = Duration.ofNanos(System.nanoTime() - startedAt).toMinutes();
            if (minute > lastReportedMinute) {
                lastReportedMinute = minute;
                System.out.println(
                        "after " + minute + " min: epoch " + database.control().epoch());
            }
        }
    }

    private static void freeze(DistributedSuite suite, DistributedDatabase database, String target, boolean isNode)
            throws IOException, InterruptedException {
        if (isNode) {
            database.node(target).freeze();
        } else {
            suite.freeze(target);
        }
    }

    private static void thaw(DistributedSuite suite, DistributedDatabase database, String target, boolean isNode)
            throws IOException, InterruptedException {
        if (isNode) {
            database.node(target).thaw();
        } else {
            suite.thaw(target);
        }
    }
}
