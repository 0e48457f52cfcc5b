package dev.holdfast.benchmarks.failover;

import dev.holdfast.benchmarks.ExternalPrograms;
import dev.holdfast.endtoend.SystemCommand;
import dev.holdfast.endtoend.WriteTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Measures Patroni with its shortest supported timeouts when only the primary's node crashes. */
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
     * Starts a cluster, crashes its primary once, and returns the write outage.
     *
     * @param directory a new directory, whose parent is made accessible to the user {@code postgres}
     */
    public static Duration measureCrash(Path directory) throws Exception {
        SystemCommand.run("chmod", "o+x", directory.resolveSibling(".").toString());
        try (PatroniCluster cluster = PatroniCluster.start(directory, PatroniCluster.Timings.TUNED);
                WriteTraffic traffic = new WriteTraffic(cluster.target())) {
            String primary = cluster.primary();
            long postmaster = cluster.node(primary).postmasterPid().orElseThrow();
            traffic.start();
            TimeUnit.SECONDS.sleep(3);
            cluster.node(primary).crash();
            cluster.awaitNewPrimary(primary, postmaster, TIMEOUT);
            TimeUnit.SECONDS.sleep(5); // HAProxy and the writers follow the promotion.
            return traffic.finish().longestWriteOutage();
        }
    }
}
