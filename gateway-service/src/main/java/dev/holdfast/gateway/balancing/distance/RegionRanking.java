package dev.holdfast.gateway.balancing.distance;

import dev.holdfast.model.id.RegionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Ranks regions by latency, with hysteresis so that traffic does not flap between regions with similar latencies. */
final class RegionRanking {

    /** A region must have 20% lower latency to move ahead of another. */
    private static final double MAX_LATENCY_RATIO = 0.8;

    /** An absolute minimum is also required, because 20% is noise within a data center. */
    private static final Duration MIN_DIFFERENCE = Duration.ofMillis(1);

    private RegionRanking() {}

    /**
     * Returns the regions, nearest first.
     *
     * @param before the previous ranking, which is preserved unless a region is significantly nearer than its
     *     predecessor
     * @param latencies the current latency of each known region
     */
    static List<RegionId> rerank(List<RegionId> before, Map<RegionId, Duration> latencies) {
        List<RegionId> ranking = new ArrayList<>(before);
        ranking.retainAll(latencies.keySet());
        latencies.entrySet().stream()
                .filter(region -> !before.contains(region.getKey()))
                .sorted(Map.Entry.<RegionId, Duration>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.naturalOrder())))
                .forEach(region -> ranking.add(region.getKey()));
        // Each swap moves a nearer region forward, so the loop terminates.
        boolean swapped = true;
        while (swapped) {
            swapped = false;
            for (int i = 1; i < ranking.size(); i++) {
                if (isSignificantlyNearer(
                        latencies.getOrDefault(ranking.get(i), Duration.ZERO),
                        latencies.getOrDefault(ranking.get(i - 1), Duration.ZERO))) {
                    Collections.swap(ranking, i, i - 1);
                    swapped = true;
                }
            }
        }
        return List.copyOf(ranking);
    }

    private static boolean isSignificantlyNearer(Duration one, Duration other) {
        return one.toNanos() < other.toNanos() * MAX_LATENCY_RATIO
                && one.plus(MIN_DIFFERENCE).compareTo(other) < 0;
    }
}
