package dev.holdfast.benchmarks.release;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.Build;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Deploys a release with each defect with each strategy, and counts the requests that it harms. The current build and
 * the baseline run at the same time, so that the load of the machine affects both alike.
 */
@Command(
        name = "bad-release.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Counts the requests that bad releases harm, beside an earlier commit.")
final class BadReleaseBenchmark extends Benchmark {

    /** Keeps the processes that start from slowing down the requests of other applications. */
    private static final Duration DEPLOYMENT_INTERVAL = Duration.ofSeconds(10);

    /** Allows for JIT compilation under the full load. */
    private static final Duration WARM_UP = Duration.ofSeconds(45);

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long each deployment is observed (default: ${DEFAULT-VALUE}).")
    private int seconds = 360;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Requests per second to each application (default: ${DEFAULT-VALUE}).")
    private int rate = 5;

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    private BadReleaseBenchmark() {}

    public static void main(String[] arguments) {
        execute(new BadReleaseBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return System.getProperty("os.name").equals("Linux") ? Optional.empty() : Optional.of("host agents need Linux");
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        try (ReleaseSite baseline = new ReleaseSite(baselineOptions.build(), data.resolve("baseline"), 25_100);
                ReleaseSite current = new ReleaseSite(Build.current(), data.resolve("current"), 25_200)) {
            baseline.startHost();
            current.startHost();
            for (Scenario scenario : Scenario.all()) {
                baseline.startGoodRelease(scenario, rate);
                current.startGoodRelease(scenario, rate);
                Thread.sleep(DEPLOYMENT_INTERVAL.dividedBy(2));
            }
            baseline.awaitGoodReleases();
            current.awaitGoodReleases();
            Thread.sleep(WARM_UP);
            for (Scenario scenario : Scenario.all()) {
                baseline.startBadRelease(scenario);
                current.startBadRelease(scenario);
                Thread.sleep(DEPLOYMENT_INTERVAL);
            }
            return compare(baseline, current);
        }
    }

    private BenchmarkResult compare(ReleaseSite baseline, ReleaseSite current)
            throws IOException, InterruptedException {
        MarkdownTable table =
                new MarkdownTable("Defect", "Strategy", "Baseline: harmed", "Baseline: state", "Harmed", "State");
        List<Scenario.Result> before = new ArrayList<>();
        List<Scenario.Result> after = new ArrayList<>();
        for (Scenario scenario : Scenario.all()) {
            before.add(baseline.finish(scenario, Duration.ofSeconds(seconds)));
            after.add(current.finish(scenario, Duration.ofSeconds(seconds)));
            table.row(
                    scenario.defect(),
                    scenario.strategy(),
                    before.getLast().harmed(),
                    before.getLast().state(),
                    after.getLast().harmed(),
                    after.getLast().state());
        }
        long harmedBefore = before.stream().mapToLong(Scenario.Result::harmed).sum();
        long harmed = after.stream().mapToLong(Scenario.Result::harmed).sum();
        long notStopped = after.stream().filter(result -> !result.stopped()).count();
        ResultLine line = new ResultLine()
                .add("harmed_requests_ratio", (double) harmed / harmedBefore)
                .add(
                        "bad_releases_succeeded",
                        after.stream().filter(Scenario.Result::succeededWrongly).count())
                .add("bad_releases_not_stopped", notStopped)
                .add(
                        "requests",
                        after.stream().mapToLong(Scenario.Result::requests).sum())
                .add("harmed_requests", harmed)
                .add("baseline_harmed_requests", harmedBefore)
                .add(
                        "baseline_bad_releases_succeeded",
                        before.stream()
                                .filter(Scenario.Result::succeededWrongly)
                                .count());
        return new BenchmarkResult(table, List.of(), line, notStopped == 0);
    }
}
