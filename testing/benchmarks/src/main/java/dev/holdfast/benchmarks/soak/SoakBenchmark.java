package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.LoadReport;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.WriteTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.awaitility.core.ConditionTimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Repeats a failover, a deployment and a backup under HTTP and SQL load, and samples resource usage after each round. */
@Command(
        name = "soak.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Checks that memory, threads, descriptors, the store and the disks do not keep growing.")
final class SoakBenchmark extends Benchmark {

    private static final Duration ROUND = Duration.ofMinutes(2);

    /** In a shorter run, history has not leveled off, and a leak stays within the tolerance. */
    private static final int MIN_MINUTES = 30;

    /** History with a fixed retention that a run does not reach; see "History" in docs/reference/limits.md. */
    private static final Set<String> LONG_RETENTION =
            Set.of("availability_rollup", "deployment", "incident", "resolved-alert");

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "120",
            description = "Duration in minutes, at least " + MIN_MINUTES + " (default: ${DEFAULT-VALUE}).")
    private int minutes;

    private record Round(long requests, long failedRequests, WriteTraffic.Result rows) {}

    private final List<Round> rounds = new ArrayList<>();
    private int failures;

    private SoakBenchmark() {}

    public static void main(String[] arguments) {
        // The JDK's client uses its idle connections in turn, so it would keep all that a burst has opened.
        System.setProperty("jdk.httpclient.connectionPoolSize", "8");
        execute(new SoakBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        if (minutes < MIN_MINUTES) {
            return Optional.of("--minutes must be at least " + MIN_MINUTES + " (got " + minutes + ")");
        }
        return SystemCommand.find("pgbackrest").isPresent()
                ? Optional.empty()
                : Optional.of("pgBackRest 2.55 or later must be on the PATH; see .ci/install-backup-tools");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        UsageHistory usage = new UsageHistory(data);
        try (SoakInstallation installation = new SoakInstallation(data.resolve("holdfast"))) {
            installation.prepare();
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
            for (int number = 1; number <= Trend.MIN_SAMPLES || System.nanoTime() - end < 0; number++) {
                int round = number;
                long roundEnd = System.nanoTime() + ROUND.toNanos();
                attempt(() -> run(installation, round, roundEnd));
                TimeUnit.NANOSECONDS.sleep(roundEnd - System.nanoTime()); // A failed round ends early.
                usage.add(installation.sample());
            }
        }
        return summarize(usage);
    }

    private void run(SoakInstallation installation, int round, long end)
            throws IOException, SQLException, InterruptedException {
        try (WriteTraffic writers = installation.newWriters();
                OpenLoopLoad load = installation.startRequests()) {
            writers.start();
            attempt(() -> installation.deploy(round));
            attempt(() -> installation.replacePrimary(round));
            attempt(installation::backUp);
            TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
            LoadReport requests = load.stop();
            WriteTraffic.Result rows = writers.finish();
            rounds.add(new Round(requests.outcomes().size(), requests.errors().size(), rows));
            System.out.println(Instant.now() + " round " + round + ": " + rows + "; " + requests);
            writers.deleteRows();
        }
    }

    private interface Step {
        void run() throws IOException, SQLException, InterruptedException;
    }

    /** A failed step fails the run, but does not end it, so that the samples are still evaluated. */
    private void attempt(Step step) throws InterruptedException {
        try {
            step.run();
        } catch (IOException | SQLException | IllegalStateException | ConditionTimeoutException | AssertionError e) {
            System.out.println(Instant.now() + " failed: " + e);
            failures++;
        }
    }

    private BenchmarkResult summarize(UsageHistory usage) {
        long growing = usage.growing().stream()
                .filter(series -> !LONG_RETENTION.contains(series.owner()))
                .count();
        long failedRequests = sum(Round::failedRequests);
        long lost = sum(round -> round.rows().lost().size());
        long splitBrain = sum(round -> round.rows().splitBrain().size());
        ResultLine line = new ResultLine()
                .add("minutes", minutes)
                .add("rounds", rounds.size())
                .add("failed_steps", failures)
                .add("requests", sum(Round::requests))
                .add("failed_requests", failedRequests)
                .add("acknowledged", sum(round -> round.rows().acknowledged()))
                .add("lost", lost)
                .add("split_brain", splitBrain)
                .add("growing", growing);
        return new BenchmarkResult(
                usage.table(), List.of(), line, failures + failedRequests + lost + splitBrain + growing == 0);
    }

    private long sum(ToLongFunction<Round> value) {
        return rounds.stream().mapToLong(value).sum();
    }
}
