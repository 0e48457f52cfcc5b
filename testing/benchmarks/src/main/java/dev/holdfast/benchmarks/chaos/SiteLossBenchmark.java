package dev.holdfast.benchmarks.chaos;

import dev.holdfast.benchmarks.BaselineOptions;
import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.RunOptions;
import dev.holdfast.benchmarks.failover.PatroniBaseline;
import dev.holdfast.endtoend.site.SiteLoss;
import dev.holdfast.endtoend.site.SiteOptions;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.ThreeSites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Loses the site of the database's primary. Real failures are rare, so each run has a new installation. */
@Command(
        name = "site-loss.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the write outage and data loss when one of three sites is killed or partitioned.")
final class SiteLossBenchmark extends Benchmark {

    /** Twelve JVMs start on the same cores, which makes the timeouts grow. Then they compile the code of the load. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(45);

    /** What is measured. */
    private enum Subject {
        /** The store's primary and the controller are in the lost site too. */
        COLOCATED,
        /** Holdfast places them. */
        DEFAULT,
        /** Version 0.1.0, colocated. */
        BASELINE,
        PATRONI;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Run(Subject subject, SiteLoss fault, Duration outage) {}

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "kill,partition",
            description = "Comma-separated faults to inject (default: ${DEFAULT-VALUE}).")
    private List<SiteLoss> faults = List.of();

    @Option(
            names = "--placements",
            paramLabel = "PLACEMENT",
            split = ",",
            defaultValue = "colocated,default",
            description = "colocated forces the store's primary and the controller into the lost site"
                    + " (default: ${DEFAULT-VALUE}).")
    private List<Subject> placements = List.of();

    @Option(names = "--baseline", description = "Compare the colocated placement with version 0.1.0.")
    private boolean baseline;

    @Option(
            names = "--patroni",
            description = "Compare the default placement with Patroni, etcd and HAProxy in each site, with Patroni's"
                    + " shortest timeouts.")
    private boolean patroni;

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    @Mixin
    private RunOptions runOptions = new RunOptions(5);

    private final List<Run> runs = new ArrayList<>();

    /** Those of the current build. */
    private final List<SiteLoss.Result> results = new ArrayList<>();

    private SiteLossBenchmark() {}

    public static void main(String[] arguments) {
        execute(new SiteLossBenchmark(), arguments);
    }

    @Override
    protected Optional<String> missingPrerequisite() {
        return ThreeSites.unavailableReason()
                .or(() -> patroni ? PatroniBaseline.missingPrerequisite() : Optional.empty());
    }

    @Override
    protected BenchmarkResult measure(Path data) throws Exception {
        List<Subject> subjects = new ArrayList<>(placements);
        if (baseline) {
            subjects.add(Subject.BASELINE);
        }
        if (patroni) {
            subjects.add(Subject.PATRONI);
        }
        for (int number = 1; number <= runOptions.runs(); number++) {
            for (SiteLoss fault : faults) {
                for (Subject subject : subjects) {
                    Path directory = data.resolve(subject + "-" + fault + "-" + number);
                    runs.add(new Run(subject, fault, run(subject, fault, directory)));
                    System.out.println(directory.getFileName() + ": "
                            + runs.getLast().outage().toMillis() + " ms");
                }
            }
        }
        return summarize(subjects);
    }

    private Duration run(Subject subject, SiteLoss fault, Path directory) throws Exception {
        if (subject == Subject.PATRONI) {
            return PatroniBaseline.measureSiteLoss(directory, fault);
        }
        SiteOptions options = subject == Subject.DEFAULT ? SiteOptions.DEFAULT : SiteOptions.DEFAULT.colocated();
        if (subject == Subject.BASELINE) {
            Path home = baselineOptions.build().home();
            options = options.with(data -> ReleasedPrograms.prepare(home, data));
        }
        try (ThreeSites installation = ThreeSites.start(directory, options)) {
            if (subject == Subject.DEFAULT) {
                installation.awaitSeparation();
            }
            SiteLoss.Result result =
                    fault.run(installation, installation.primarySite(SiteProcess.DATABASE), SETTLE_TIME);
            System.out.println(result);
            Files.write(directory.resolve("timeline.txt"), result.timeline());
            if (subject != Subject.BASELINE) {
                results.add(result);
            }
            return result.writeOutage();
        }
    }

    private BenchmarkResult summarize(List<Subject> subjects) throws Exception {
        MarkdownTable table = new MarkdownTable("Installation", "Fault", "Median outage (ms)", "Outages (ms)");
        ResultLine line = new ResultLine();
        for (Subject subject : subjects) {
            for (SiteLoss fault : faults) {
                long median = Median.of(outages(subject, fault));
                table.row(
                        subject, fault, median, outages(subject, fault).boxed().toList());
                line.add(subject + "_" + fault + "_ms", median);
            }
        }
        if (subjects.containsAll(List.of(Subject.COLOCATED, Subject.BASELINE))) {
            line.add("worst_outage_ratio", slowerMedian(Subject.COLOCATED) / slowerMedian(Subject.BASELINE));
        }
        if (subjects.containsAll(List.of(Subject.DEFAULT, Subject.PATRONI))) {
            line.add(
                    "outage_ratio_to_patroni",
                    faults.stream()
                            .mapToDouble(fault -> (double) Median.of(outages(Subject.DEFAULT, fault))
                                    / Median.of(outages(Subject.PATRONI, fault)))
                            .max()
                            .orElseThrow());
        }
        line.add("lost_rows", count(result -> result.traffic().lostRows()))
                .add("lost_revisions", count(result -> result.traffic().lostRevisions()))
                .add("split_brain", count(result -> result.traffic().splitBrain()))
                .add("minority_changes", count(SiteLoss.Result::minorityChanges))
                .add("stuck", count(result -> result.stuck().stream().toList()));
        return new BenchmarkResult(
                table,
                patroni ? List.of(PatroniBaseline.version()) : List.of(),
                line,
                results.stream().allMatch(SiteLoss.Result::hasPassed));
    }

    private LongStream outages(Subject subject, SiteLoss fault) {
        return runs.stream()
                .filter(run -> run.subject() == subject && run.fault() == fault)
                .mapToLong(run -> run.outage().toMillis());
    }

    private double slowerMedian(Subject subject) {
        return faults.stream()
                .mapToDouble(fault -> Median.of(outages(subject, fault)))
                .max()
                .orElseThrow();
    }

    private long count(Function<SiteLoss.Result, List<?>> violations) {
        return results.stream().map(violations).mapToLong(List::size).sum();
    }
}
