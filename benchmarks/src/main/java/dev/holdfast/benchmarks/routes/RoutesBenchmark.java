package dev.holdfast.benchmarks.routes;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.alone.StandaloneGateway;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.endtoend.LoadReport;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.quickstart.process.ProcessFailedException;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures gateway startup with few and with many routes, then latency at 300 requests per second on the largest table,
 * with and without changes. The benchmark writes to the store directly, because health checks of so many nodes would
 * starve the gateway of CPU.
 */
@Command(
        name = "routes.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures how long the gateway takes to load many routes and nodes, and to apply one change.")
final class RoutesBenchmark extends Benchmark {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration CHANGE_INTERVAL = Duration.ofMillis(500);

    @Option(
            names = "--clusters",
            paramLabel = "N",
            defaultValue = "100",
            description =
                    "Number of clusters with 100 routes and 200 nodes each, at most 250 (default: ${DEFAULT-VALUE}).")
    private int clusters;

    @Mixin
    private RunOptions runOptions = new RunOptions(3);

    @Mixin
    private DurationOptions durations = new DurationOptions(20, 30);

    private RoutesBenchmark() {}

    public static void main(String[] arguments) {
        execute(new RoutesBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ProxyProcess.missingNginx();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        int port = FreePort.find();
        SyntheticClusters synthetic = new SyntheticClusters(clusters, port);
        try (ProxyProcess servers = ProxyProcess.backendServers(data, List.of("0.0.0.0:" + port));
                StandaloneGateway gateway = StandaloneGateway.prepare(data.resolve("holdfast"));
                MovingNode node =
                        new MovingNode(gateway, SyntheticClusters.firstNode(0), SyntheticClusters.pathOfFirstNode(0))) {
            System.out.println(servers.name() + " at " + servers.url());
            gateway.stateWriter().declare(synthetic.cluster(0));
            List<Long> singleClusterStarts = measureStarts("1 cluster", gateway, 0, false);
            for (int cluster = 1; cluster < clusters; cluster++) {
                gateway.stateWriter().declare(synthetic.cluster(cluster));
            }
            List<Long> storeStarts = measureStarts(clusters + " clusters", gateway, clusters - 1, false);
            List<Long> snapshotStarts = measureStarts(clusters + " clusters on disk", gateway, clusters - 1, true);
            runLoad("warming up", gateway, node, durations.warmUpSeconds(), true);
            node.clearMoveLatencies();
            List<LoadReport> quiet = new ArrayList<>();
            List<LoadReport> changing = new ArrayList<>();
            for (int run = 1; run <= runOptions.runs(); run++) {
                quiet.add(runLoad(
                        run + "/" + runOptions.runs() + " without changes", gateway, node, durations.seconds(), false));
                changing.add(runLoad(
                        run + "/" + runOptions.runs() + " with changes", gateway, node, durations.seconds(), true));
            }
            RoutesSummary summary = new RoutesSummary(
                    clusters, singleClusterStarts, storeStarts, snapshotStarts, node.moveLatencies(), quiet, changing);
            return new BenchmarkResult(summary.table(), List.of(), summary.resultLine());
        }
    }

    /**
     * Returns, for each run, the milliseconds from process start to the first response from the cluster.
     *
     * @param fromSnapshot whether the gateway starts with its previous snapshot file
     */
    private List<Long> measureStarts(String label, StandaloneGateway gateway, int cluster, boolean fromSnapshot)
            throws IOException, InterruptedException, ProcessFailedException {
        List<Long> times = new ArrayList<>();
        for (int run = 0; run < runOptions.runs(); run++) {
            gateway.stop();
            if (!fromSnapshot) {
                Files.deleteIfExists(gateway.snapshotFile());
            }
            long startedAt = System.nanoTime();
            gateway.start();
            await("the gateway responds")
                    .atMost(START_TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> gateway.handle().isAlive()
                            && gateway.get(SyntheticClusters.path(cluster)).statusCode() == 200);
            times.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt));
            // The control port is still starting, and a graceful shutdown is possible only after that.
            gateway.awaitReady();
        }
        System.out.println("startup times with " + label + ", in ms: " + times);
        return times;
    }

    private static LoadReport runLoad(
            String label, StandaloneGateway gateway, MovingNode node, int seconds, boolean withChanges)
            throws IOException, InterruptedException {
        try (OpenLoopLoad load = OpenLoopLoad.start(gateway.url() + SyntheticClusters.path(0))) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            while (System.nanoTime() < end) {
                TimeUnit.NANOSECONDS.sleep(CHANGE_INTERVAL.toNanos());
                if (withChanges) {
                    node.move();
                }
            }
            LoadReport report = load.stop();
            System.out.println(label + ": " + report);
            return report;
        }
    }
}
