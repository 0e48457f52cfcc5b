package dev.holdfast.benchmarks.nodefaults;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.nodefaults.ScheduleRun.Result;
import dev.holdfast.benchmarks.proxy.ProxyProcess;
import dev.holdfast.endtoend.OpenLoopLoad;
import dev.holdfast.endtoend.RunningQuickstart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs random schedules of node faults, and compares what clients of Holdfast and HAProxy see with Holdfast's reports. */
@Command(
        name = "node-faults.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Counts failed and slow requests under random node faults, with Holdfast's defaults and HAProxy.")
final class NodeFaultsBenchmark extends Benchmark {

    private static final Duration WARM_UP = Duration.ofSeconds(20);

    /** Keeps the faults of concurrent schedules apart. */
    private static final Duration STAGGER = Duration.ofSeconds(3);

    private static final double MAX_REPORT_ERROR = 0.05;

    @Option(names = "--seed", paramLabel = "N", description = "Selects the schedules (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            description = "Number of schedules, of a minute each (default: ${DEFAULT-VALUE}).")
    private int schedules = 60;

    @Option(
            names = "--first",
            paramLabel = "N",
            description = "Number of the first schedule (default: ${DEFAULT-VALUE}).")
    private int first = 0;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Schedules that run at the same time (default: ${DEFAULT-VALUE}).")
    private int parallel = 6;

    @Option(names = "--baseline", description = "Test the earlier commit in place of this one.")
    private boolean baseline;

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    private NodeFaultsBenchmark() {}

    public static void main(String[] arguments) {
        execute(new NodeFaultsBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return System.getProperty("os.name").equals("Linux")
                ? ExternalPrograms.missingPrerequisite("haproxy", ProxyProcess.HAPROXY)
                : Optional.of("the nodes need the loopback addresses and the accept queue of Linux");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        Build build = baseline ? baselineOptions.build() : Build.current();
        List<Result> results = new ArrayList<>();
        try (RunningQuickstart quickstart = RunningQuickstart.startFrom(
                        build.home(), data.resolve("quickstart"), List.of("--no-database", "--no-caches"));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try (OpenLoopLoad _ = OpenLoopLoad.start(quickstart.gateway())) {
                Thread.sleep(WARM_UP);
            }
            Semaphore slots = new Semaphore(parallel);
            List<Future<Result>> runs = new ArrayList<>();
            for (int number = first; number < first + schedules; number++) {
                Schedule schedule = Schedule.random(seed, number);
                slots.acquire();
                CompletableFuture<Boolean> loadEnded = new CompletableFuture<>();
                var _ = loadEnded.thenRun(slots::release);
                runs.add(threads.submit(() -> {
                    try (ScheduleRun run = new ScheduleRun(schedule, quickstart)) {
                        return print(run.run(data, () -> loadEnded.complete(true)));
                    } finally {
                        loadEnded.complete(false);
                    }
                }));
                Thread.sleep(STAGGER);
            }
            for (Future<Result> run : runs) {
                results.add(run.get());
            }
        }
        return summarize(results);
    }

    private static Result print(Result result) {
        Schedule schedule = result.schedule();
        System.out.printf(
                "schedule %d: %d nodes, %d/s, %s: failed %d (reported %d, HAProxy %d), slow %d (HAProxy %d),"
                        + " incidents %d (wrong %d), lasting errors %d %s%n",
                schedule.number(),
                schedule.nodes(),
                schedule.rate(),
                schedule.description(),
                result.holdfast().failed(),
                result.reportedFailures(),
                result.haproxy().failed(),
                result.holdfast().slow(),
                result.haproxy().slow(),
                result.incidents().size(),
                result.wrongIncidents(),
                result.holdfast().lastingErrors().size(),
                result.holdfast().lastingErrors().stream().limit(3).toList());
        return result;
    }

    private static BenchmarkResult summarize(List<Result> all) throws Exception {
        MarkdownTable table = new MarkdownTable(
                "Requests per second",
                "Requests",
                "Failed",
                "HAProxy: failed",
                "Slow",
                "HAProxy: slow",
                "Lasting errors",
                "HAProxy: lasting errors");
        Map<Integer, List<Result>> byRate = all.stream()
                .collect(Collectors.groupingBy(result -> result.schedule().rate(), TreeMap::new, Collectors.toList()));
        byRate.forEach((rate, results) -> table.row(
                rate,
                sum(results, result -> result.holdfast().requests().size()),
                sum(results, result -> result.holdfast().failed()),
                sum(results, result -> result.haproxy().failed()),
                sum(results, result -> result.holdfast().slow()),
                sum(results, result -> result.haproxy().slow()),
                sum(results, result -> result.holdfast().lastingErrors().size()),
                sum(results, result -> result.haproxy().lastingErrors().size())));
        long failed = sum(all, result -> result.holdfast().failed());
        long reported = sum(all, Result::reportedFailures);
        long lasting = sum(all, result -> result.holdfast().lastingErrors().size());
        long repeated = sum(all, Result::repeatedPosts);
        long wrong = sum(all, Result::wrongIncidents);
        ResultLine line = new ResultLine()
                .add("schedules", all.size())
                .add("lasting_errors", lasting)
                .add(
                        "failed_ratio_to_haproxy",
                        ratio(failed, sum(all, result -> result.haproxy().failed())))
                .add(
                        "slow_ratio_to_haproxy",
                        ratio(
                                sum(all, result -> result.holdfast().slow()),
                                sum(all, result -> result.haproxy().slow())))
                .add("repeated_posts", repeated)
                .add("failed", failed)
                .add("reported_failed", reported)
                .add("wrong_incidents", wrong);
        return new BenchmarkResult(
                table,
                List.of(ExternalPrograms.version("HAProxy", ProxyProcess.HAPROXY.toString(), "-v")),
                line,
                lasting + repeated + wrong == 0 && Math.abs(reported - failed) <= MAX_REPORT_ERROR * failed);
    }

    private static long sum(List<Result> results, ToLongFunction<Result> value) {
        return results.stream().mapToLong(value).sum();
    }

    private static double ratio(long own, long peer) {
        return (double) own / Math.max(1, peer);
    }
}
