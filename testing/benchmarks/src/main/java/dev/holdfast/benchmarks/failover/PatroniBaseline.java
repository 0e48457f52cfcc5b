package dev.holdfast.benchmarks.failover;

import static java.util.function.Predicate.not;

import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.WriteTraffic;
import dev.holdfast.endtoend.site.SiteLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Measures Patroni with its shortest supported timeouts in three sites. */
public final class PatroniBaseline {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private PatroniBaseline() {}

    /** Describes what must be installed. Empty if nothing is missing. */
    public static Optional<String> missingPrerequisite() {
        return PatroniCluster.missingPrerequisite();
    }

    /** Returns the product's name and version. */
    public static String version() throws IOException, InterruptedException {
        return ExternalPrograms.version("Patroni", PatroniCluster.PATRONI.toString(), "--version");
    }

    /**
     * Starts a cluster, loses the site of its primary, and returns the write outage.
     *
     * @param directory a new directory, whose parent is made accessible to the user {@code postgres}
     */
    public static Duration measureSiteLoss(Path directory, SiteLoss fault) throws Exception {
        SystemCommand.run("chmod", "o+x", directory.resolveSibling(".").toString());
        try (PatroniCluster cluster = PatroniCluster.start(directory, PatroniCluster.Timings.TUNED, true)) {
            String primary = cluster.primary();
            List<String> others =
                    PatroniCluster.NODES.stream().filter(not(primary::equals)).toList();
            long postmaster = cluster.node(primary).postmasterPid().orElseThrow();
            TimeUnit.SECONDS.sleep(3); // HAProxy finds the primary.
            try (WriteTraffic traffic = new WriteTraffic(cluster.targetIn(others.getFirst()))) {
                traffic.start();
                TimeUnit.SECONDS.sleep(3);
                if (fault == SiteLoss.KILL) {
                    cluster.network(primary).killProcesses();
                } else {
                    for (String other : others) {
                        cluster.network(primary).dropPacketsTo(cluster.network(other));
                        cluster.network(other).dropPacketsTo(cluster.network(primary));
                    }
                }
                cluster.awaitNewPrimary(primary, postmaster, TIMEOUT);
                TimeUnit.SECONDS.sleep(5); // HAProxy and the writers follow the promotion.
                return traffic.finish().longestWriteOutage();
            }
        }
    }
}
