package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Runs {@code ./holdfast status} and {@code patronictl list} alternately, each against its own three-node PostgreSQL
 * cluster, and measures the time from the start of the process to its exit.
 */
@Command(
        name = "status.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Compares the time of `holdfast status` with that of `patronictl list`.")
final class StatusBenchmark extends Benchmark {

    /** These runs create the startup cache of holdfast, and fill the page cache for both commands. */
    private static final int WARM_UP_RUNS = 5;

    private static final int TIMEOUT_SECONDS = 120;

    private static final int STANDBYS = 2;

    /** The rows of standbys with a known lag, which show that a command has done all of its work. */
    private static final Pattern HOLDFAST_STANDBY = Pattern.compile("(?m)^db-\\d +STANDBY .* \\d+ (B|KiB|MiB)$");

    private static final Pattern PATRONI_STANDBY =
            Pattern.compile("(?m)^\\| patroni-\\d .*(Replica|Standby).* \\d+ \\|$");

    @Mixin
    private RunOptions runOptions = new RunOptions(30);

    private StatusBenchmark() {}

    public static void main(String[] arguments) {
        execute(new StatusBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return NetworkNamespace.unavailableReason().or(PatroniCluster::missingPrerequisite);
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        List<Long> holdfastMillis = new ArrayList<>();
        List<Long> patroniMillis = new ArrayList<>();
        try (HoldfastCluster holdfast = HoldfastCluster.start(data.resolve("holdfast"), Durability.QUORUM);
                PatroniCluster patroni = PatroniCluster.start(data.resolve("patroni"))) {
            Path script = Path.of(Objects.requireNonNull(System.getProperty("holdfast.home")), "holdfast");
            ProcessBuilder status = new ProcessBuilder(script.toString(), "status");
            status.environment().putAll(holdfast.commandEnvironment());
            ProcessBuilder list = new ProcessBuilder(patroni.listCommand());
            Path statusOutput = data.resolve("holdfast-status.txt");
            Path listOutput = data.resolve("patronictl-list.txt");
            for (int run = 1 - WARM_UP_RUNS; run <= runOptions.runs(); run++) {
                long statusMillis = time(status, statusOutput);
                long listMillis = time(list, listOutput);
                System.out.println((run < 1 ? "warm-up" : run + "/" + runOptions.runs()) + " holdfast " + statusMillis
                        + " ms, patronictl " + listMillis + " ms");
                if (run >= 1) {
                    requireLag(statusOutput, HOLDFAST_STANDBY);
                    requireLag(listOutput, PATRONI_STANDBY);
                    holdfastMillis.add(statusMillis);
                    patroniMillis.add(listMillis);
                }
            }
        }
        return result(holdfastMillis, patroniMillis);
    }

    /**
     * Returns the elapsed time in milliseconds.
     *
     * @throws IOException if the command fails
     */
    private static long time(ProcessBuilder command, Path output) throws IOException, InterruptedException {
        command.redirectErrorStream(true).redirectOutput(output.toFile());
        long start = System.nanoTime();
        Process process = command.start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(command.command() + " did not exit within " + TIMEOUT_SECONDS + " s");
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (process.exitValue() != 0) {
            throw new IOException(
                    command.command() + " exited with " + process.exitValue() + ":\n" + Files.readString(output));
        }
        return millis;
    }

    /** Not required during the warm-up: the first query of the agents by a replica can exceed its timeout. */
    private static void requireLag(Path output, Pattern standby) throws IOException {
        String text = Files.readString(output);
        if (standby.matcher(text).results().count() != STANDBYS) {
            throw new IOException(output + " must show the lag of both standbys:\n" + text);
        }
    }

    private static BenchmarkResult result(List<Long> holdfast, List<Long> patroni)
            throws IOException, InterruptedException {
        long holdfastMedian = Median.of(holdfast.stream().mapToLong(Long::longValue));
        long patroniMedian = Median.of(patroni.stream().mapToLong(Long::longValue));
        return new BenchmarkResult(
                new MarkdownTable("Command", "Median (ms)", "Fastest (ms)", "Slowest (ms)")
                        .row("holdfast status", holdfastMedian, Collections.min(holdfast), Collections.max(holdfast))
                        .row("patronictl list", patroniMedian, Collections.min(patroni), Collections.max(patroni)),
                List.of(ExternalPrograms.version("Patroni", PatroniCluster.PATRONI.toString(), "--version")),
                new ResultLine()
                        .add("holdfast_status_ms", holdfastMedian)
                        .add("patronictl_list_ms", patroniMedian)
                        .add("status_time_ratio", (double) holdfastMedian / patroniMedian));
    }
}
