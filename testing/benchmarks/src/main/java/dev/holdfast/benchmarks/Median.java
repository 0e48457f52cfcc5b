package dev.holdfast.benchmarks;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Computes medians. */
public final class Median {

    private Median() {}

    /**
     * Returns the median of a non-empty stream. For an even count, this is the rounded mean of the two middle values.
     */
    public static long of(LongStream values) {
        long[] sorted = values.sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1
                ? sorted[middle]
                : Math.round(
                        Arrays.stream(sorted, middle - 1, middle + 1).average().orElseThrow());
    }
}
