package dev.holdfast.benchmarks.disturbance;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.Conclusion;
import dev.holdfast.benchmarks.Figures;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.endtoend.LedgerTraffic;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.SlowCable;
import dev.holdfast.endtoend.SpreadDatabase;
import dev.holdfast.endtoend.SpreadSuite;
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
 * Makes the machines of a real PostgreSQL cluster hard to reach in every way that is no failure, all at once: latency that
 * jitters, processors that others use, a saturated disk, and processes that stand still for less than the observers tolerate. Everything has
 * its default settings.
 */
@Command(
        name = "false-failovers.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Whether a healthy primary is ever replaced because it is slow to answer.")
final class DisturbanceBenchmark extends Benchmark {

    private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(3);

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "30",
            description = "How long (default: ${DEFAULT-VALUE}).")
    private int minutes;

    @Option(
            names = "--latency",
            paramLabel = "MILLISECONDS",
            defaultValue = "200",
            description =
                    "The most that a round trip to a database's machine takes; the least is 1 (default: ${DEFAULT-VALUE}).")
    private int latency;

    @Option(
            names = "--stolen",
            paramLabel = "SHARE",
            defaultValue = "0.2",
            description = "Of every processor, taken from all processes in bursts (default: ${DEFAULT-VALUE}).")
    private double stolen;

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
            description = "How long a node or a service stands still, one every 3 s (default: ${DEFAULT-VALUE}).")
    private int pause;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Of the choice of who stands still (default: ${DEFAULT-VALUE}).")
    private long seed;

    private DisturbanceBenchmark() {}

    public static void main(String[] arguments) {
        execute(new DisturbanceBenchmark(), arguments);
    }

    @Override
    protected Optional<String> obstacle() {
        return NetworkNamespace.obstacle().or(SlowCable::obstacle);
    }

    @Override
    protected Conclusion measure(Path data) throws Exception {
        SlowCable.Latency far = new SlowCable.Latency(Duration.ofMillis(1), Duration.ofMillis(latency));
        try (SpreadSuite suite = SpreadSuite.start(data);
                SpreadDatabase database = SpreadDatabase.start(suite, far);
                DiskLoad _ = new DiskLoad(data, diskWriters)) {
            return disturb(suite, database);
        }
    }

    private Conclusion disturb(SpreadSuite suite, SpreadDatabase database) throws Exception {
        long epoch = database.control().epoch();
        LedgerTraffic.Result result;
        Process thief = CpuThief.start(stolen);
        try (LedgerTraffic traffic = new LedgerTraffic(database.target())) {
            traffic.start();
            pauseProcesses(suite, database);
            thief.destroy();
            result = traffic.finish();
        } finally {
            thief.destroy();
        }
        JsonNode failovers = suite.control().get("/api/v1/failovers?cluster=db").path("items");
        long epochs = database.control().epoch() - epoch;
        System.out.println(result);
        failovers.forEach(failover -> System.out.println("replaced: " + failover));
        MarkdownTable table = new MarkdownTable(
                        "Minutes", "False failovers", "Acknowledged rows", "Lost rows", "Rows of two primaries")
                .row(
                        minutes,
                        failovers.size(),
                        "%,d".formatted(result.acknowledged()),
                        result.lost().size(),
                        result.splitBrain().size());
        Figures figures = new Figures()
                .add("minutes", minutes)
                .add("false_failovers", failovers.size())
                .add("epochs", epochs)
                .add("acknowledged", result.acknowledged())
                .add("lost", result.lost().size())
                .add("split_brain", result.splitBrain().size());
        return new Conclusion(
                table,
                List.of(),
                figures,
                epochs == 0
                        && failovers.isEmpty()
                        && result.lost().isEmpty()
                        && result.splitBrain().isEmpty());
    }

    private void pauseProcesses(SpreadSuite suite, SpreadDatabase database) throws Exception {
        Random random = new Random(seed);
        List<String> victims = Stream.concat(suite.services().stream(), SpreadDatabase.NODES.stream())
                .toList();
        long begun = System.nanoTime();
        long told = 0;
        while (System.nanoTime() - begun < Duration.ofMinutes(minutes).toNanos()) {
            String victim = victims.get(random.nextInt(victims.size()));
            boolean isNode = SpreadDatabase.NODES.contains(victim);
            freeze(suite, database, victim, isNode);
            TimeUnit.MILLISECONDS.sleep(pause);
            thaw(suite, database, victim, isNode);
            TimeUnit.NANOSECONDS.sleep(BETWEEN_PAUSES.toNanos());
            long minute = Duration.ofNanos(System.nanoTime() - begun).toMinutes();
            if (minute > told) {
                told = minute;
                System.out.println(
                        "after " + minute + " min: epoch " + database.control().epoch());
            }
        }
    }

    private static void freeze(SpreadSuite suite, SpreadDatabase database, String victim, boolean isNode)
            throws IOException, InterruptedException {
        if (isNode) {
            database.node(victim).freeze();
        } else {
            suite.freeze(victim);
        }
    }

    private static void thaw(SpreadSuite suite, SpreadDatabase database, String victim, boolean isNode)
            throws IOException, InterruptedException {
        if (isNode) {
            database.node(victim).thaw();
        } else {
            suite.thaw(victim);
        }
    }
}
