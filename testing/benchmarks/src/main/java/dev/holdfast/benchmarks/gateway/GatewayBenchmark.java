package dev.holdfast.benchmarks.gateway;

import static org.awaitility.Awaitility.await;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.ResidentMemory;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.Wrk;
import dev.holdfast.benchmarks.proxy.ComparedProducts;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.service.Services;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Saturates each proxy in turn, with the same four backend nodes. */
@Command(
        name = "gateway.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the per-request cost of the Holdfast gateway, Spring Cloud Gateway, HAProxy and nginx.")
final class GatewayBenchmark extends Benchmark {

    private static final int NODES = 4;

    private static final String PATH = "/bench";

    private static final int SHORT_WARM_UP_SECONDS = 2;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    @Option(
            names = "--connections",
            paramLabel = "N",
            defaultValue = "64",
            description = "Number of concurrent client connections (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            defaultValue = ".*",
            description =
                    "Compare Holdfast only with proxies whose names match this regular expression (default: all).")
    private String only = ".*";

    @Option(
            names = "--global",
            description =
                    "Compare a global gateway with the regional gateways of two regions, instead of with other proxies.")
    private boolean global;

    @Option(
            names = "--baseline",
            description =
                    "Instead, compare the first minute and the memory of a new gateway with an earlier commit"
                            + ", and its CPU time with that, with Spring Cloud Gateway and with the access log enabled. Linux only.")
    private boolean baseline;

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    @Mixin
    private DurationOptions durations = new DurationOptions(8, 60);

    private GatewayBenchmark() {}

    public static void main(String[] arguments) {
        execute(new GatewayBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        if (baseline && global) {
            return Optional.of("--baseline and --global cannot be combined");
        }
        return ProxyProcess.missingProxies().or(Wrk::missingPrerequisite);
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        List<String> nodes = Stream.generate(() -> "127.0.0.1:" + FreePort.find())
                .limit(NODES)
                .toList();
        if (baseline) {
            return compareWithBaseline(data, nodes);
        }
        return global ? measureTiers(data, nodes) : compareProxies(data, nodes);
    }

    private BenchmarkResult compareWithBaseline(Path data, List<String> nodes) throws Exception {
        List<String> topology = List.of("--no-database", "--regions", "1");
        try (ProxyProcess _ = ProxyProcess.backendServers(data, nodes);
                RunningQuickstart earlier = RunningQuickstart.startFrom(
                        baselineOptions.build().home(), data.resolve("baseline"), topology)) {
            ColdStart before = measureColdStart("baseline", earlier, nodes);
            LoadTarget baselineGateway = new LoadTarget(
                    "baseline", earlier.gateway(), earlier.pid(Services.GATEWAY).flatMap(ProcessHandle::of));
            try (RunningQuickstart quickstart =
                    RunningQuickstart.startFrom(Build.current().home(), data.resolve("holdfast"), topology)) {
                ColdStart after = measureColdStart(LoadTarget.HOLDFAST, quickstart, nodes);
                BenchmarkResult result = measureSteadyState(data, quickstart, baselineGateway, nodes);
                after.addComparison(result.resultLine(), before);
                return result;
            }
        }
    }

    private ColdStart measureColdStart(String name, RunningQuickstart quickstart, List<String> nodes) throws Exception {
        declare(quickstart, nodes, List.of("local"));
        ColdStart start = ColdStart.measure(quickstart, PATH, connections);
        System.out.println(name + ": " + start);
        return start;
    }

    private BenchmarkResult measureSteadyState(
            Path data, RunningQuickstart quickstart, LoadTarget earlier, List<String> nodes)
            throws IOException, InterruptedException {
        ProcessHandle gateway =
                quickstart.pid(Services.GATEWAY).flatMap(ProcessHandle::of).orElseThrow();
        Path accessLog = data.resolve("access.log");
        try (ProxyProcess logging = ProxyProcess.holdfastWithAccessLog(data, gateway, accessLog);
                ProxyProcess spring = ProxyProcess.springCloudGateway(data, nodes, ProxyProcess.Features.ALL)) {
            List<LoadTarget> targets = new ArrayList<>();
            targets.add(new LoadTarget(LoadTarget.HOLDFAST, quickstart.gateway(), Optional.of(gateway)));
            targets.add(earlier);
            for (LoadTarget peer : List.of(LoadTarget.of(logging), LoadTarget.of(spring))) {
                // The quickstart's gateway has already had this much load.
                System.out.println("first minute, " + measure(peer, ColdStart.SECONDS));
                targets.add(peer);
            }
            GatewaySummary summary = measure(targets);
            if (Files.size(accessLog) == 0) {
                throw new IOException("the gateway wrote nothing to " + accessLog);
            }
            ResultLine line = summary.resultLine()
                    .add("steady_resident_mib", ResidentMemory.of(gateway) >> 20)
                    .add(
                            "access_log_cpu_ratio",
                            summary.cpuMicrosPerRequest(logging.name())
                                    / summary.cpuMicrosPerRequest(LoadTarget.HOLDFAST));
            return new BenchmarkResult(summary.table(), ComparedProducts.proxyVersions(), line);
        } finally {
            Files.deleteIfExists(accessLog); // It reaches hundreds of megabytes.
        }
    }

    private BenchmarkResult measureTiers(Path data, List<String> nodes) throws Exception {
        try (ProxyProcess _ = ProxyProcess.backendServers(data, nodes);
                RunningQuickstart quickstart = RunningQuickstart.start(
                        data.resolve("holdfast"), RunningQuickstart.freePorts(), "--no-database", "--regions", "2")) {
            declare(quickstart, nodes, List.of("east", "west"));
            LoadTarget global = new LoadTarget(
                    LoadTarget.GLOBAL,
                    quickstart.gateway(),
                    ProcessHandle.of(quickstart.pid(Services.GATEWAY).orElseThrow()));
            List<LoadTarget> regional = new ArrayList<>();
            for (String region : List.of("east", "west")) {
                regional.add(new LoadTarget(
                        region,
                        "",
                        ProcessHandle.of(
                                quickstart.pid(Layout.gatewayName(region)).orElseThrow())));
            }
            System.out.println("warming up, " + measure(global, durations.warmUpSeconds()));
            List<Measurement> measurements = new ArrayList<>();
            for (int round = 1; round <= runOptions.runs(); round++) {
                Duration before = cpuTime(regional);
                Measurement globalMeasurement = measure(global, durations.seconds());
                measurements.add(new Measurement(
                        LoadTarget.HOLDFAST,
                        globalMeasurement.result(),
                        cpuTime(regional).minus(before)));
                measurements.add(globalMeasurement);
                System.out.println(round + "/" + runOptions.runs() + " " + measurements.get(measurements.size() - 2)
                        + "; " + globalMeasurement);
            }
            GatewaySummary summary = new GatewaySummary(measurements);
            return new BenchmarkResult(summary.table(), List.of(), summary.resultLine());
        }
    }

    private static Duration cpuTime(List<LoadTarget> targets) {
        return targets.stream().map(LoadTarget::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    private BenchmarkResult compareProxies(Path data, List<String> nodes) throws Exception {
        try (ProxyProcess servers = ProxyProcess.backendServers(data, nodes);
                RunningQuickstart quickstart = RunningQuickstart.start(
                        data.resolve("holdfast"), RunningQuickstart.freePorts(), "--no-database");
                ProxyProcess spring = ProxyProcess.springCloudGateway(data, nodes, ProxyProcess.Features.ALL);
                ProxyProcess route = ProxyProcess.springCloudGateway(data, nodes, ProxyProcess.Features.NONE);
                ProxyProcess haproxy = ProxyProcess.haproxy(data, nodes);
                ProxyProcess nginx = ProxyProcess.nginx(data, nodes)) {
            declare(quickstart, nodes, List.of("local"));
            List<LoadTarget> targets = new ArrayList<>();
            targets.add(new LoadTarget(
                    LoadTarget.HOLDFAST,
                    quickstart.gateway(),
                    ProcessHandle.of(quickstart.pid(Services.GATEWAY).orElseThrow())));
            Stream.of(spring, route, haproxy, nginx).map(LoadTarget::of).forEach(targets::add);
            targets.add(new LoadTarget(LoadTarget.DIRECT, servers.url(), Optional.empty()));
            targets.removeIf(each ->
                    !each.name().equals(LoadTarget.HOLDFAST) && !each.name().matches(only));
            GatewaySummary summary = measure(targets);
            return new BenchmarkResult(summary.table(), ComparedProducts.proxyVersions(), summary.resultLine());
        }
    }

    private GatewaySummary measure(List<LoadTarget> targets) throws IOException, InterruptedException {
        List<Measurement> measurements = new ArrayList<>();
        for (LoadTarget target : targets) {
            int before = target.isJvm() ? durations.warmUpSeconds() : SHORT_WARM_UP_SECONDS;
            System.out.println("warming up, " + measure(target, before));
        }
        for (int round = 1; round <= runOptions.runs(); round++) {
            for (LoadTarget target : targets) {
                Measurement measured = measure(target, durations.seconds());
                System.out.println(round + "/" + runOptions.runs() + " " + measured);
                measurements.add(measured);
            }
        }
        return new GatewaySummary(measurements);
    }

    /**
     * Declares the cluster through the API with default settings. With several regions, each gateway routes only to its
     * local region.
     */
    private static void declare(RunningQuickstart quickstart, List<String> nodes, List<String> regions)
            throws IOException, InterruptedException {
        String nodesJson = nodes.stream()
                .map(node -> """
                        {"id": "bench-%s", "region": "%s", "zone": "a", "address": "%s"}""".formatted(
                                node.replaceAll(".*:", ""), regions.get(nodes.indexOf(node) % regions.size()), node))
                .collect(Collectors.joining(", "));
        quickstart.control().put("/api/v1/clusters/bench", """
                {"routes": [{"pathPrefix": "%s"}], "balancing": {"regions": {"policy": "%s"}}, "nodes": [%s]}""".formatted(
                        PATH, regions.size() > 1 ? "LOCAL" : "WEIGHTED", nodesJson));
        await("all nodes receive traffic")
                .atMost(START_TIMEOUT)
                .until(
                        () -> quickstart.control().get("/api/v1/clusters/bench").findValuesAsString("takesTraffic"),
                        values -> Set.copyOf(values).equals(Set.of("true")));
    }

    private Measurement measure(LoadTarget target, int seconds) throws IOException, InterruptedException {
        Duration before = target.cpuTime();
        Wrk.Result result = Wrk.run(target.url() + PATH, connections, seconds);
        return new Measurement(target.name(), result, target.cpuTime().minus(before));
    }
}
