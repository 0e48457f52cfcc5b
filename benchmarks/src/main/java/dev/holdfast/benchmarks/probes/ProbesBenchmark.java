package dev.holdfast.benchmarks.probes;

import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.CpuTime;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.Wrk;
import dev.holdfast.benchmarks.proxy.ComparedProducts;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.benchmarks.routes.SyntheticClusters;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Compares one health-service instance that checks many nodes every second with a blackbox exporter that probes the
 * same nodes.
 */
@Command(
        name = "probes.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the cost of checking many nodes over HTTP every second.")
final class ProbesBenchmark extends Benchmark {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private static final int CONCURRENT_PROBES = 16;

    @Option(
            names = "--clusters",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of 200-node clusters, at most 250 (default: ${DEFAULT-VALUE}).")
    private int clusters;

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    @Mixin
    private DurationOptions durations = new DurationOptions(10, 60);

    private ProbesBenchmark() {}

    public static void main(String[] arguments) {
        execute(new ProbesBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ProxyProcess.missingNginx()
                .or(Wrk::missingPrerequisite)
                .or(ProxyProcess::missingBlackboxExporter)
                .or(this::checkFileLimit);
    }

    /** Checks the open file limit. The observer and the server each keep one connection per node open. */
    private Optional<String> checkFileLimit() {
        int needed = 2 * clusters * SyntheticClusters.NODES;
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        && system.getMaxFileDescriptorCount() < needed
                ? Optional.of(("the open file limit is %d, but this many nodes require %d; "
                                + "raise ulimit -Hn or reduce --clusters")
                        .formatted(system.getMaxFileDescriptorCount(), needed))
                : Optional.empty();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        int port = FreePort.find();
        int nodes = clusters * SyntheticClusters.NODES;
        Ports ports = RunningQuickstart.freePorts();
        List<ProbeStats> samples = new ArrayList<>();
        try (ProxyProcess servers = ProxyProcess.backendServers(data, List.of("0.0.0.0:" + port));
                RunningQuickstart quickstart =
                        RunningQuickstart.start(data.resolve("holdfast"), ports, "--no-database")) {
            System.out.println(servers.name() + " at " + servers.url());
            for (int other = 2; other <= Ports.OBSERVERS; other++) {
                quickstart.freeze(Layout.healthProcess(other));
            }
            for (int cluster = 0; cluster < clusters; cluster++) {
                quickstart.control().put("/api/v1/clusters/many-" + cluster, declaration(cluster, port));
            }
            Process observer = startProductionObserver(quickstart, data);
            try {
                sampleStats(
                        () -> ProbeStats.of(observer.toHandle(), ports.health(1), quickstart.token()), nodes, samples);
            } finally {
                observer.destroy();
            }
        }
        return summarize(nodes, samples, measureExporter(data, port, nodes));
    }

    /**
     * Builds the result.
     *
     * @param exporter the exporter's CPU time per check, in microseconds
     */
    private static BenchmarkResult summarize(int nodes, List<ProbeStats> samples, double exporter)
            throws IOException, InterruptedException {
        ProbeStats median = samples.stream()
                .sorted(Comparator.comparingDouble(ProbeStats::cores))
                .toList()
                .get(samples.size() / 2);
        double onTime =
                samples.stream().mapToDouble(ProbeStats::percentOnTime).min().orElseThrow();
        long failed = samples.stream().mapToLong(ProbeStats::failed).sum();
        MarkdownTable table = new MarkdownTable("", "CPU time per check", "Cores used", "On time", "Failed")
                .row(
                        "Holdfast, %,d nodes per second".formatted(nodes),
                        "%.0f µs".formatted(median.microsPerCheck()),
                        "%.2f".formatted(median.cores()),
                        "%.2f %%".formatted(onTime),
                        failed)
                .row("blackbox exporter", "%.0f µs".formatted(exporter), "", "", "");
        ResultLine resultLine = new ResultLine()
                .add("nodes", nodes)
                .add("cores", median.cores())
                .add("on_time_percent", onTime)
                .add("failed", failed)
                .add("us_per_check", median.microsPerCheck())
                .add("blackbox_us_per_check", exporter)
                .add("ratio", median.microsPerCheck() / exporter);
        return new BenchmarkResult(table, List.of(ComparedProducts.blackboxExporterVersion()), resultLine);
    }

    private void sampleStats(Callable<ProbeStats> readStats, int nodes, List<ProbeStats> samples) throws Exception {
        await("all nodes are checked")
                .atMost(START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> readStats.call().total() > nodes);
        TimeUnit.SECONDS.sleep(durations.warmUpSeconds());
        ProbeStats before = readStats.call();
        for (int run = 1; run <= runOptions.runs(); run++) {
            TimeUnit.SECONDS.sleep(durations.seconds());
            ProbeStats now = readStats.call();
            samples.add(now.since(before));
            System.out.println(run + "/" + runOptions.runs() + " holdfast: " + samples.getLast());
            before = now;
        }
    }

    /** Restarts the first observer with the JVM defaults, because the quickstart limits memory and JIT compilation. */
    private static Process startProductionObserver(RunningQuickstart quickstart, Path data)
            throws IOException, InterruptedException {
        String name = Layout.healthProcess(1);
        long pid = quickstart.pid(name).orElseThrow();
        List<String> arguments = List.of(
                ProcessHandle.of(pid).flatMap(each -> each.info().arguments()).orElseThrow());
        ProcessBuilder observer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-jar",
                        arguments.get(arguments.indexOf("-jar") + 1))
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("observer.log").toFile());
        observer.environment().clear();
        for (String setting : Files.readString(Path.of("/proc", Long.toString(pid), "environ"))
                .split("\0", -1)) {
            int equals = setting.indexOf('=');
            if (equals > 0) {
                observer.environment().put(setting.substring(0, equals), setting.substring(equals + 1));
            }
        }
        quickstart.stopProcess(name);
        Process started = observer.start();
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroy));
        return started;
    }

    private static String declaration(int cluster, int port) {
        String nodes = IntStream.range(0, SyntheticClusters.NODES)
                .mapToObj(node -> """
                        {"id": "many-%d-%d", "region": "local", "zone": "a", "address": "%s:%d"}""".formatted(cluster, node, SyntheticClusters.address(cluster, node), port))
                .collect(Collectors.joining(", "));
        return """
                {"check": {"path": "/"}, "nodes": [%s]}""".formatted(nodes);
    }

    /** Writes a wrk script that probes the nodes in turn, as Prometheus would. */
    private static Path writeProbeScript(Path directory, int nodes, int port) throws IOException {
        Path script = directory.resolve("probes.lua");
        Files.writeString(script, """
            local next = 0
            request = function()
              next = (next + 1) %% %d
              local node = string.format("127.1.%%d.%%d:%d", math.floor(next / %d), next %% %d + 1)
              return wrk.format("GET", "/probe?module=http_2xx&target=http://" .. node .. "/")
            end
            """.formatted(nodes, port, SyntheticClusters.NODES, SyntheticClusters.NODES));
        return script;
    }

    /** Returns the exporter's median CPU time per check, in microseconds. */
    private double measureExporter(Path data, int port, int nodes) throws IOException, InterruptedException {
        List<Double> costs = new ArrayList<>();
        try (ProxyProcess servers = ProxyProcess.backendServers(data, List.of("0.0.0.0:" + port));
                ProxyProcess exporter = ProxyProcess.blackboxExporter(data)) {
            System.out.println(servers.name() + " at " + servers.url());
            Optional<Path> probeScript = Optional.of(writeProbeScript(data, nodes, port));
            Wrk.run(exporter.url(), CONCURRENT_PROBES, 2, probeScript);
            for (int run = 1; run <= runOptions.runs(); run++) {
                Duration before = CpuTime.of(exporter.process().toHandle());
                Wrk.Result result = Wrk.run(exporter.url(), CONCURRENT_PROBES, durations.seconds(), probeScript);
                Duration used = CpuTime.of(exporter.process().toHandle()).minus(before);
                costs.add(used.toNanos() / 1e3 / result.requests());
                System.out.printf(
                        "%d/%d blackbox exporter: %,d checks, %d requests failed, %.1f µs of CPU time per check%n",
                        run, runOptions.runs(), result.requests(), result.failed(), costs.getLast());
            }
        }
        return costs.stream().sorted().toList().get(costs.size() / 2);
    }
}
