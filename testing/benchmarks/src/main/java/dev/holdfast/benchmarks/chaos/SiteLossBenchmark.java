package dev.holdfast.benchmarks.chaos;

import dev.holdfast.benchmarks.Benchmark;
import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.benchmarks.failover.PatroniBaseline;
import dev.holdfast.endtoend.site.Site;
import dev.holdfast.endtoend.site.SiteLoss;
import dev.holdfast.endtoend.site.ThreeSites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Loses each site in turn, starting with one that is arranged to hold both primaries and the active controller. */
@Command(
        name = "site-loss.sh",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = "Measures the write outage and data loss when one of three sites is killed or partitioned.")
final class SiteLossBenchmark extends Benchmark {

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "kill,partition",
            description = "Comma-separated faults to inject (default: ${DEFAULT-VALUE}).")
    private List<SiteLoss> faults = List.of();

    @Option(
            names = "--patroni",
            description = "Compare with a crash of the primary under Patroni with its shortest timeouts.")
    private boolean patroni;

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
        Optional<Duration> baseline =
                patroni ? Optional.of(PatroniBaseline.measureCrash(data.resolve("patroni"))) : Optional.empty();
        baseline.ifPresent(outage -> System.out.println("Patroni, crash: outage " + outage.toMillis() + " ms"));
        MarkdownTable table = new MarkdownTable(
                "Fault", "Site", "Roles", "SQL outage (ms)", "Store outage (ms)", "API outage (ms)", "HTTP errors");
        List<SiteLoss.Result> results;
        try (ThreeSites installation = ThreeSites.start(data.resolve("holdfast"), ThreeSites.Storage.HOST_DISK)) {
            results = loseEachSite(installation, table);
        }
        long longest = results.stream()
                .mapToLong(result -> result.writeOutage().toMillis())
                .max()
                .orElseThrow();
        ResultLine line = new ResultLine().add("max_outage_ms", longest);
        baseline.ifPresent(outage -> line.add("patroni_crash_ms", outage.toMillis())
                .add("outage_ratio", (double) longest / outage.toMillis()));
        line.add("lost_rows", count(results, result -> result.traffic().lostRows()))
                .add("lost_revisions", count(results, result -> result.traffic().lostRevisions()))
                .add("split_brain", count(results, result -> result.traffic().splitBrain()))
                .add("minority_changes", count(results, SiteLoss.Result::minorityChanges))
                .add("stuck", count(results, result -> result.stuck().stream().toList()));
        return new BenchmarkResult(
                table,
                patroni ? List.of(PatroniBaseline.version()) : List.of(),
                line,
                results.stream().allMatch(SiteLoss.Result::hasPassed));
    }

    private List<SiteLoss.Result> loseEachSite(ThreeSites installation, MarkdownTable table) throws Exception {
        List<SiteLoss.Result> results = new ArrayList<>();
        for (SiteLoss fault : faults) {
            List<Site> sites = new ArrayList<>(installation.sites());
            Collections.rotate(sites, -sites.indexOf(installation.colocatePrimariesWithController()));
            for (Site site : sites) {
                SiteLoss.Result result = fault.run(installation, site);
                System.out.println(fault + " " + site + ": " + result);
                results.add(result);
                table.row(
                        fault,
                        site,
                        String.join(", ", result.roles()),
                        result.writeOutage().toMillis(),
                        result.storeOutage().toMillis(),
                        result.apiOutage().toMillis(),
                        result.traffic().http().errors().size());
                if (result.stuck().isPresent()) {
                    return results;
                }
            }
        }
        return results;
    }

    private static long count(List<SiteLoss.Result> results, Function<SiteLoss.Result, List<?>> violations) {
        return results.stream().map(violations).mapToLong(List::size).sum();
    }
}
