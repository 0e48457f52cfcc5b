package dev.holdfast.benchmarks.routes;

import dev.holdfast.benchmarks.MarkdownTable;
import dev.holdfast.benchmarks.Median;
import dev.holdfast.benchmarks.ResultLine;
import dev.holdfast.endtoend.LoadReport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Aggregates all runs. Startup times are in milliseconds, from process start to the first response.
 *
 * @param singleClusterStarts startup times with one cluster
 * @param storeStarts startup times with all clusters
 * @param snapshotStarts startup times with all clusters and a snapshot file
 * @param changeLatencies times from a commit to the first request routed by the change
 */
record RoutesSummary(
        int clusters,
        List<Long> singleClusterStarts,
        List<Long> storeStarts,
        List<Long> snapshotStarts,
        List<Duration> changeLatencies,
        List<LoadReport> quiet,
        List<LoadReport> changing) {

    private static final double NANOS_IN_MILLISECOND = 1e6;

    private static long median(List<Long> values) {
        return Median.of(values.stream().mapToLong(value -> value));
    }

    /** Returns the startup time added by the other clusters, which is never negative. */
    private long loadMillis(List<Long> starts) {
        return Math.max(0, median(starts) - median(singleClusterStarts));
    }

    private double medianChangeMillis() {
        return Median.of(changeLatencies.stream().mapToLong(Duration::toNanos)) / NANOS_IN_MILLISECOND;
    }

    private double maxChangeMillis() {
        return changeLatencies.stream().mapToLong(Duration::toNanos).max().orElseThrow() / NANOS_IN_MILLISECOND;
    }

    private static double p99(List<LoadReport> loads) {
        return Median.of(loads.stream().mapToLong(load -> load.percentile(99).toNanos())) / NANOS_IN_MILLISECOND;
    }

    private long errors() {
        return Stream.of(quiet, changing)
                .flatMap(Collection::stream)
                .mapToLong(load -> load.errors().size())
                .sum();
    }

    MarkdownTable table() {
        return new MarkdownTable("With %,d routes and %,d nodes".formatted(routes(), nodes()), "Median")
                .row(
                        "Startup from the store",
                        median(storeStarts) + " ms, of which " + loadMillis(storeStarts) + " for loading them")
                .row(
                        "Startup from the snapshot file",
                        median(snapshotStarts) + " ms, of which " + loadMillis(snapshotStarts) + " for loading them")
                .row(
                        "Change, from commit to the first request routed by it",
                        "%.0f ms, slowest of %d: %.0f ms"
                                .formatted(medianChangeMillis(), changeLatencies.size(), maxChangeMillis()))
                .row("p99 without changes", "%.1f ms".formatted(p99(quiet)))
                .row("p99 with two changes per second", "%.1f ms".formatted(p99(changing)));
    }

    /** Returns the result line. Times are in milliseconds. */
    ResultLine resultLine() {
        return new ResultLine()
                .add("routes", routes())
                .add("nodes", nodes())
                .add("load_ms", loadMillis(storeStarts))
                .add("load_from_disk_ms", loadMillis(snapshotStarts))
                .add("change_ms", medianChangeMillis())
                .add("change_max_ms", maxChangeMillis())
                .add("p99_quiet_ms", p99(quiet))
                .add("p99_changes_ms", p99(changing))
                .add("p99_added_ms", p99(changing) - p99(quiet))
                .add("errors", errors());
    }

    private int routes() {
        return clusters * SyntheticClusters.ROUTES;
    }

    private int nodes() {
        return clusters * SyntheticClusters.NODES;
    }
}
