package dev.holdfast.benchmarks.disturbance;

import dev.holdfast.benchmarks.BenchmarkResult;
import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.site.SiteLoss;
import dev.holdfast.endtoend.site.SiteOptions;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.SiteTraffic;
import dev.holdfast.endtoend.site.ThreeSites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs three sites with slow, lossy links under load. No primary may change until its site is really lost. */
record DistantSites(Duration roundTrip, double lossPercent, int minutes) {

    BenchmarkResult measure(Path data) throws Exception {
        try (ThreeSites installation =
                ThreeSites.start(data.resolve("holdfast"), SiteOptions.DEFAULT.withDelayedLinks())) {
            installation.awaitSeparation();
            long before = epochs(installation);
            installation.degradeLinks(roundTrip, lossPercent);
            SiteTraffic.Result quiet;
            try (SiteTraffic traffic = SiteTraffic.start(installation, SiteTraffic.Commit.QUORUM)) {
                TimeUnit.MINUTES.sleep(minutes);
                quiet = traffic.finish();
            }
            long falseFailovers = epochs(installation) - before;
            SiteLoss.Result loss = SiteLoss.PARTITION.run(installation, installation.primarySite(SiteProcess.DATABASE));
            System.out.println(loss);
            Files.write(data.resolve("timeline.txt"), loss.timeline());

            long outage = loss.writeOutage().toMillis();
            ResultLine line = new ResultLine()
                    .add("minutes", minutes)
                    .add("false_failovers", falseFailovers)
                    .add("acknowledged", quiet.acknowledged())
                    .add("real_failure_outage_ms", outage)
                    .add(
                            "lost",
                            (long) quiet.lostRows().size()
                                    + loss.traffic().lostRows().size())
                    .add(
                            "split_brain",
                            (long) quiet.splitBrain().size()
                                    + loss.traffic().splitBrain().size())
                    .add("stuck", loss.stuck().isPresent() ? 1 : 0);
            return new BenchmarkResult(
                    new MarkdownTable("Minutes", "False failovers", "Outage of a real failure (ms)")
                            .row(minutes, falseFailovers, outage),
                    List.of(),
                    line,
                    falseFailovers == 0 && quiet.isValid() && loss.hasPassed());
        }
    }

    private static long epochs(ThreeSites installation) throws Exception {
        return installation.epoch(SiteProcess.STORE) + installation.epoch(SiteProcess.DATABASE);
    }
}
