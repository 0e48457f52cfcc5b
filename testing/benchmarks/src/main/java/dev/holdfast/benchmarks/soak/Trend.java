package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.Median;
import java.util.List;

/**
 * The trend of a resource, based on the medians of the middle and last third of the samples. The first third is ignored
 * as warm-up.
 */
record Trend(Resource resource, long middle, long last) {

    /** One sample per third. */
    static final int MIN_SAMPLES = 3;

    /** A significant leak grows by more than this in a third of the run. */
    private static final int TOLERANCE_PERCENT = 5;

    /** Computes the trend of the samples, which must be in chronological order. */
    static Trend of(Resource resource, List<Long> samples) {
        int third = samples.size() / 3;
        return new Trend(
                resource,
                median(samples.subList(third, 2 * third)),
                median(samples.subList(2 * third, samples.size())));
    }

    private static long median(List<Long> samples) {
        return Median.of(samples.stream().mapToLong(Long::longValue));
    }

    /** Returns whether the growth is within the tolerance for noise. */
    boolean isFlat() {
        return last - middle <= Math.max(resource.tolerance(), middle * TOLERANCE_PERCENT / 100);
    }
}
