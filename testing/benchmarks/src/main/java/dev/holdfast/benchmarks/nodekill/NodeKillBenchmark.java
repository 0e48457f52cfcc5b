package dev.holdfast.benchmarks.nodekill;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.proxy.ComparedProducts;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.node.SampleNodes;
import java.io.IOException;
import java.net.URI;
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
 * Injects a fault into one of four nodes under an open-loop load of 300 requests per second, through each proxy in
 * turn. All proxies use the same nodes.
 */
@Command(
        name = "nodekill.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description =
                "Measures the client impact of a node failure with Holdfast, HAProxy, nginx and Spring Cloud Gateway.")
final class NodeKillBenchmark extends Benchmark {

    private static final Duration DELAY_BEFORE_FAULT = Duration.ofSeconds(3);

    private static final Duration COOL_DOWN = Duration.ofSeconds(3);

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "kill,freeze,failing,restart",
            description = "Comma-separated faults to inject (default: ${DEFAULT-VALUE}).")
    private List<NodeFault> faults = List.of();

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    /** A fault lasts for the measurement duration. The load also runs briefly before and after it. */
    @Mixin
    private DurationOptions durations = new DurationOptions(8, 20);

    private NodeKillBenchmark() {}

    public static void main(String[] arguments) {
        execute(new NodeKillBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ProxyProcess.missingProxies();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        List<NodeFaultRun> completed = new ArrayList<>();
        try (RunningQuickstart quickstart = RunningQuickstart.start(
                        data.resolve("holdfast"), RunningQuickstart.freePorts(), "--no-database");
                ProxyUnderTest haproxy = new ThirdPartyProxy(ProxyProcess.haproxy(data, addresses(quickstart)));
                ProxyUnderTest nginx = new ThirdPartyProxy(ProxyProcess.nginx(data, addresses(quickstart)));
                ProxyUnderTest spring = new ThirdPartyProxy(
                        ProxyProcess.springCloudGateway(data, addresses(quickstart), ProxyProcess.Features.ALL))) {
            List<ProxyUnderTest> proxies = List.of(new HoldfastProxy(quickstart), haproxy, nginx, spring);
            for (ProxyUnderTest proxy : proxies) {
                try (OpenLoopLoad load = OpenLoopLoad.start(proxy.url())) {
                    sleep(Duration.ofSeconds(durations.warmUpSeconds()));
                    System.out.println("warming up, " + proxy.name() + ": " + load.stop());
                }
            }
            for (int round = 1; round <= runOptions.runs(); round++) {
                for (NodeFault fault : faults) {
                    for (ProxyUnderTest proxy : proxies) {
                        String label = round + "/" + runOptions.runs() + " " + proxy.name() + ", " + fault + ": ";
                        try {
                            NodeFaultRun run = run(quickstart, proxy, fault);
                            System.out.println(label + run.report());
                            completed.add(run);
                        } catch (IllegalStateException e) {
                            // A run whose load could not be generated is invalid, but the other runs still count.
                            System.out.println(label + "skipped, " + e.getMessage());
                        }
                    }
                }
            }
        }
        NodeKillSummary summary = new NodeKillSummary(completed);
        Files.write(data.resolve("latencies.csv"), summary.latencies());
        return new BenchmarkResult(summary.table(), ComparedProducts.proxyVersions(), summary.resultLine());
    }

    private static List<String> addresses(RunningQuickstart nodes) {
        return SampleNodes.names().stream()
                .map(node -> URI.create(nodes.node(node)).getAuthority())
                .toList();
    }

    private NodeFaultRun run(RunningQuickstart nodes, ProxyUnderTest proxy, NodeFault fault) throws Exception {
        awaitRecovered(nodes);
        // Collect now, because a GC pause of this process under load would count as proxy latency.
        System.gc();
        try (OpenLoopLoad load = OpenLoopLoad.start(proxy.url())) {
            sleep(DELAY_BEFORE_FAULT);
            fault.inject(nodes, proxy);
            sleep(fault == NodeFault.RESTART ? Duration.ZERO : Duration.ofSeconds(durations.seconds()));
            fault.repair(nodes);
            sleep(COOL_DOWN);
            return new NodeFaultRun(proxy.name(), fault, load.stop());
        }
    }

    private static void awaitRecovered(RunningQuickstart nodes) throws InterruptedException {
        await("all nodes receive traffic")
                .atMost(RECOVERY_TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    for (String node : SampleNodes.names()) {
                        if (!nodes.control().isInRotation(node)) {
                            return false;
                        }
                    }
                    return true;
                });
        sleep(ProxyUnderTest.RECOVERY_DELAY);
    }

    private static void sleep(Duration duration) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(duration.toNanos());
    }
}
