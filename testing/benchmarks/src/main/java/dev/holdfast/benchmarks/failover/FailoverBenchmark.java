package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.endtoend.DatabaseControl.Durability;
import dev.holdfast.endtoend.NetworkNamespace;
import dev.holdfast.endtoend.WriteTraffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Injects each fault in turn into the primary of a real three-node PostgreSQL cluster. Four writers connect through the
 * gateway, and one session on each server is opened before the fault. Uses default settings, except for the loss that
 * async durability tolerates.
 */
@Command(
        name = "failover.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the write outage and data loss of a PostgreSQL cluster when its primary fails.")
final class FailoverBenchmark extends Benchmark {

    private static final Duration WARM_UP = Duration.ofSeconds(2);

    /** Before the first fault, so that it does not compete with the compilation of the code that serves the load. */
    private static final Duration FIRST_WARM_UP = Duration.ofSeconds(30);

    private static final Duration COOL_DOWN = Duration.ofSeconds(1);

    /** A wait longer than this indicates a defect. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "crash,postmaster,freeze,partition,switchover",
            description = "Comma-separated faults to inject (default: ${DEFAULT-VALUE}).")
    private List<Fault> faults = List.of();

    @Option(
            names = "--durability",
            paramLabel = "KIND",
            defaultValue = "quorum",
            description = "quorum (no data loss allowed) or async (the reported loss must equal the actual loss)"
                    + " (default: ${DEFAULT-VALUE}).")
    private Durability durability = Durability.QUORUM;

    @Option(
            names = "--freeze",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long a frozen node stays frozen (default: ${DEFAULT-VALUE}).")
    private int freezeSeconds;

    @Option(
            names = "--partition",
            paramLabel = "SECONDS",
            defaultValue = "20",
            description = "How long a node stays partitioned (default: ${DEFAULT-VALUE}).")
    private int partitionSeconds;

    @Option(
            names = "--patroni",
            description = "Also run Patroni on the same machine, alternating with Holdfast, with a synchronous standby"
                    + " and its shortest timeouts. Requires Debian packages and lists any that are missing.")
    private boolean patroni;

    @Option(
            names = "--baseline",
            description =
                    "Instead, compare the first crash, freeze and switchover of a new quickstart with an earlier commit.")
    private boolean baseline;

    @Option(
            names = "--regions",
            paramLabel = "N",
            description = "With --baseline, the topology of both quickstarts (default: that of each commit).")
    private Optional<Integer> regions = Optional.empty();

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    @Mixin
    private RunOptions runOptions = new RunOptions(10);

    private FailoverBenchmark() {}

    public static void main(String[] arguments) {
        execute(new FailoverBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        if (baseline) {
            return patroni
                            || durability != Durability.QUORUM
                            || comparedFaults().isEmpty()
                    ? Optional.of(
                            "--baseline supports only the faults crash, freeze and switchover, in quorum durability and without --patroni")
                    : Optional.empty();
        }
        return NetworkNamespace.unavailableReason()
                .or(() -> patroni ? PatroniCluster.missingPrerequisite() : Optional.empty());
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        if (baseline) {
            List<String> options =
                    regions.map(count -> List.of("--regions", count.toString())).orElse(List.of());
            return new FirstFailoverComparison(baselineOptions.build(), comparedFaults(), options, runOptions.runs())
                    .measure(data);
        }
        List<FailoverRun> completed = new ArrayList<>();
        int failed = 0;
        try (ClusterUnderTest holdfast = HoldfastCluster.start(data.resolve("holdfast"), durability);
                @Nullable
                        ClusterUnderTest peer = patroni
                                ? PatroniCluster.start(data.resolve("patroni"), PatroniCluster.Timings.TUNED)
                                : null) {
            List<ClusterUnderTest> clusters = peer == null ? List.of(holdfast) : List.of(holdfast, peer);
            for (int round = 1; round <= runOptions.runs(); round++) {
                for (Fault fault : faults) {
                    for (ClusterUnderTest cluster : clusters) {
                        String progress = round + "/" + runOptions.runs() + " ";
                        try {
                            FailoverRun run = run(cluster, fault, completed.isEmpty() ? FIRST_WARM_UP : WARM_UP);
                            System.out.println(progress + run);
                            completed.add(run);
                        } catch (InterruptedException e) {
                            throw e;
                        } catch (Exception e) {
                            // The remaining runs are still useful.
                            System.out.println(progress + cluster.name() + ", " + fault + " failed: " + e);
                            failed++;
                        }
                    }
                }
            }
        }
        FailoverSummary summary = new FailoverSummary(completed, failed, durability);
        Files.write(data.resolve("outages.csv"), summary.outages());
        return new BenchmarkResult(
                summary.table(),
                patroni
                        ? List.of(ExternalPrograms.version("Patroni", PatroniCluster.PATRONI.toString(), "--version"))
                        : List.of(),
                summary.resultLine(),
                summary.hasPassed());
    }

    private List<Fault> comparedFaults() {
        return faults.stream()
                .filter(FirstFailoverComparison.SUPPORTED_FAULTS::contains)
                .toList();
    }

    private FailoverRun run(ClusterUnderTest database, Fault fault, Duration warmUp) throws Exception {
        database.awaitRecovered(TIMEOUT);
        database.prepare();
        String primary = database.primary();
        long postmasterPid = database.node(primary).postmasterPid().orElseThrow();
        try (WriteTraffic traffic = new WriteTraffic(database.target())) {
            traffic.start();
            TimeUnit.NANOSECONDS.sleep(warmUp.toNanos());
            Fault.Timing timing =
                    new Fault.Timing(Duration.ofSeconds(freezeSeconds), Duration.ofSeconds(partitionSeconds));
            fault.inject(database, primary);
            try {
                database.awaitNewPrimary(primary, postmasterPid, TIMEOUT);
            } finally {
                fault.repair(database, primary, timing); // Also on failure, so that the next run can start.
            }
            database.awaitRecovered(TIMEOUT);
            Duration recoveryTime = timing.sinceRepair();
            TimeUnit.NANOSECONDS.sleep(COOL_DOWN.toNanos());
            return new FailoverRun(database.name(), fault, traffic.finish(), recoveryTime, database.selfReport());
        }
    }
}
