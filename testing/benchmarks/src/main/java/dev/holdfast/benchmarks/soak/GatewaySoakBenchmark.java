package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.Wrk;
import dev.holdfast.benchmarks.alone.StandaloneGateway;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpServer;

/**
 * Runs a gateway at half of its capacity with all cluster features, clients that disconnect abruptly, and nodes that
 * fail and recover. Samples its resource usage every ten seconds, after a full GC.
 */
@Command(
        name = "gateway-soak.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Checks that a gateway does not leak resources under a long, mixed workload.")
final class GatewaySoakBenchmark extends Benchmark {

    private static final int NODES = 4;

    /** Warm-up at the maximum rate, before that rate is measured. */
    private static final int WARM_UP_SECONDS = 30;

    private static final int MAX_RATE_SECONDS = 10;

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(10);

    private static final int SAMPLES_BETWEEN_KILLS = 3;

    /** Netty logs this for each buffer that was not released. */
    private static final String LEAK_MARKER = "LEAK: ";

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "20",
            description = "Duration in minutes (default: ${DEFAULT-VALUE}).")
    private int minutes;

    private GatewaySoakBenchmark() {}

    public static void main(String[] arguments) {
        execute(new GatewaySoakBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return Wrk.missingPrerequisite();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        List<SoakNode> nodes = Stream.generate(SoakNode::new).limit(NODES).toList();
        nodes.forEach(SoakNode::start);
        DisposableServer database = TcpServer.create()
                .host("127.0.0.1")
                .handle((in, out) -> out.send(in.receive().retain()))
                .bindNow();
        int listener = FreePort.find();
        try (StandaloneGateway gateway =
                StandaloneGateway.prepare(data.resolve("holdfast"), "-Dio.netty.leakDetection.level=advanced")) {
            SoakClusters clusters = new SoakClusters(
                    gateway.stateWriter(), nodes.stream().map(SoakNode::address).toList());
            clusters.declare(new Endpoint("127.0.0.1", database.port()), listener);
            gateway.start();
            gateway.awaitReady();
            return soak(
                    gateway,
                    clusters,
                    nodes,
                    new SoakLoad(gateway.url(), data),
                    new SoakClients(gateway.url(), listener),
                    new UsageHistory(data));
        } finally {
            nodes.forEach(SoakNode::close);
            database.disposeNow();
        }
    }

    private BenchmarkResult soak(
            StandaloneGateway gateway,
            SoakClusters clusters,
            List<SoakNode> nodes,
            SoakLoad load,
            SoakClients clients,
            UsageHistory samples)
            throws Exception {
        load.measureMaxRate(WARM_UP_SECONDS);
        long maxRate = load.measureMaxRate(MAX_RATE_SECONDS);
        System.out.println("maximum rate is " + maxRate + " requests per second; continuing at half of that");
        CompletableFuture<Void> loadFinished = load.start(maxRate);
        try (ResourceUsageReader reader = ResourceUsageReader.of("gateway", gateway.handle());
                clients) {
            clients.start();
            long startedAt = System.nanoTime();
            long sampleCount =
                    Math.max(Trend.MIN_SAMPLES, Duration.ofMinutes(minutes).dividedBy(SAMPLE_INTERVAL));
            for (int sample = 1; sample <= sampleCount; sample++) {
                cycleNodes(sample, clusters, nodes);
                long remaining = startedAt + sample * SAMPLE_INTERVAL.toNanos() - System.nanoTime();
                TimeUnit.NANOSECONDS.sleep(Math.max(0, remaining));
                samples.add(reader.read());
                System.out.println("sample " + sample + "/" + sampleCount);
            }
        } finally {
            load.stop();
        }
        loadFinished.join();
        System.out.println("other clients: " + clients.summary());
        return summarize(samples, load, countLeaks(gateway));
    }

    /** Kills the nodes in turn. Each is marked unhealthy one second later and restarted at the next sample. */
    private static void cycleNodes(int sample, SoakClusters clusters, List<SoakNode> nodes)
            throws InterruptedException {
        int node = sample / SAMPLES_BETWEEN_KILLS % nodes.size();
        if (sample % SAMPLES_BETWEEN_KILLS == 0) {
            nodes.get(node).kill();
            TimeUnit.SECONDS.sleep(1);
            clusters.setHealth(node, false);
        } else if (sample % SAMPLES_BETWEEN_KILLS == 1 && sample > 1) {
            nodes.get(node).start();
            TimeUnit.SECONDS.sleep(1);
            clusters.setHealth(node, true);
        }
    }

    private static long countLeaks(StandaloneGateway gateway) throws IOException {
        try (Stream<String> lines = Files.lines(gateway.logFile())) {
            return lines.filter(line -> line.contains(LEAK_MARKER)).count();
        }
    }

    private BenchmarkResult summarize(UsageHistory samples, SoakLoad load, long leaks) {
        int growing = samples.growing().size();
        ResultLine resultLine = new ResultLine()
                .add("minutes", minutes)
                .add("requests", load.requests())
                .add("failed", load.failed())
                .add("leaks", leaks)
                .add("growing", growing);
        return new BenchmarkResult(samples.table(), List.of(), resultLine, leaks == 0 && growing == 0);
    }
}
