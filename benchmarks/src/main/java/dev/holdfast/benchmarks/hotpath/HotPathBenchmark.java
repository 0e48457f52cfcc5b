package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.DurationOptions;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.Statistics;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs all JMH benchmarks of this package, each in its own JVM. */
@Command(
        name = "jmh.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the per-request and per-check hot paths, in nanoseconds.")
final class HotPathBenchmark extends Benchmark {

    private static final Pattern CAPITAL = Pattern.compile("(\\p{Lu})");

    private static final int MEDIAN = 50;

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            defaultValue = ".*",
            description = "Run only benchmarks whose names match this regular expression (default: all).")
    private String only = ".*";

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    @Mixin
    private DurationOptions durations = new DurationOptions(1, 5);

    private HotPathBenchmark() {}

    public static void main(String[] arguments) {
        execute(new HotPathBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return Optional.empty();
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        Options options = new OptionsBuilder()
                .include(Pattern.quote(HotPathBenchmark.class.getPackageName() + ".") + ".*\\.(?:" + only + ")$")
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.NANOSECONDS)
                .forks(1)
                .warmupIterations(1)
                .warmupTime(TimeValue.seconds(durations.warmUpSeconds()))
                .measurementIterations(runOptions.runs())
                .measurementTime(TimeValue.seconds(durations.seconds()))
                .resultFormat(ResultFormatType.JSON)
                .result(data.resolve("jmh.json").toString())
                .build();
        Collection<RunResult> results = new Runner(options).run();
        MarkdownTable table = new MarkdownTable("", "Time", "Min to max");
        ResultLine resultLine = new ResultLine();
        for (RunResult run : results) {
            String step = displayName(run.getPrimaryResult());
            Statistics times = run.getPrimaryResult().getStatistics();
            // Use the median rather than the mean, because other load on the machine distorts some runs.
            double median = times.getPercentile(MEDIAN);
            table.row(step, "%.0f ns".formatted(median), "%.0f to %.0f ns".formatted(times.getMin(), times.getMax()));
            resultLine.add(step.replace(' ', '_') + "_ns", median);
        }
        return new BenchmarkResult(table, List.of(), resultLine);
    }

    private static String displayName(Result<?> result) {
        return CAPITAL.matcher(result.getLabel()).replaceAll(" $1").toLowerCase(Locale.ROOT);
    }
}
