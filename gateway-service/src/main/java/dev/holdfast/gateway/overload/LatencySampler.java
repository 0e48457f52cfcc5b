package dev.holdfast.gateway.overload;

import java.util.Arrays;

/** Retains a bounded, evenly spaced sample of the response latencies in one window. Not thread-safe. */
final class LatencySampler {

    private static final int MAX_SAMPLES = 1024;

    private final long[] samples = new long[MAX_SAMPLES];
    private int size;
    private int stride = 1;
    private int count;
    private double sum;

    /**
     * The latency statistics of a window, in nanoseconds.
     *
     * @param p10 the 10th percentile
     */
    record Summary(double p10, double mean) {

        /** Returns the exponential moving average of this summary and a newer one. */
        Summary smoothedToward(Summary newer) {
            return new Summary(p10 + (newer.p10 - p10) / 8, mean + (newer.mean - mean) / 8);
        }
    }

    void add(long nanos) {
        if (count % stride == 0) {
            if (size == MAX_SAMPLES) {
                for (int i = 0; i < MAX_SAMPLES / 2; i++) {
                    samples[i] = samples[2 * i];
                }
                size = MAX_SAMPLES / 2;
                stride *= 2;
            }
            samples[size++] = nanos;
        }
        count++;
        sum += nanos;
    }

    int count() {
        return count;
    }

    /** Summarizes the window and starts a new one. Requires at least one sample. */
    Summary summarizeAndReset() {
        Arrays.sort(samples, 0, size);
        Summary summary = new Summary(samples[size / 10], sum / count);
        clear();
        return summary;
    }

    void clear() {
        size = 0;
        stride = 1;
        count = 0;
        sum = 0;
    }
}
