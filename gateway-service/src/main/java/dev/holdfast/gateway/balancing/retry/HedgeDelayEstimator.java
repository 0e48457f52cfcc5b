package dev.holdfast.gateway.balancing.retry;

import java.time.Duration;

/**
 * Estimates a cluster's hedge delay from the smoothed mean and deviation of its latency, as TCP estimates its
 * retransmission timeout (RFC 6298). Thread-safe, but one of two concurrent samples may be lost.
 */
public final class HedgeDelayEstimator {

    /** There is no estimate with fewer samples. */
    private static final int MIN_SAMPLES = 20;

    /** A short pause of a healthy machine, such as garbage collection, is no reason to hedge. */
    private static final Duration MIN_DELAY = Duration.ofMillis(20);

    /** Until the first response, only a wait that few services would need is unusual. */
    private static final Duration UNUSUAL_WITHOUT_SAMPLES = Duration.ofSeconds(5);

    private static final double MEAN_GAIN = 1.0 / 8;
    private static final double DEVIATION_GAIN = 1.0 / 4;

    /** With latencies distributed like those of a queue, one response in a thousand takes longer. */
    private static final int DEVIATIONS = 8;

    private volatile Estimate estimate = new Estimate(0, 0, 0);

    /** The smoothed latency, in nanoseconds. */
    private record Estimate(int samples, double mean, double deviation) {

        Estimate withSample(long nanos) {
            if (samples == 0) {
                return new Estimate(1, nanos, nanos / 2.0);
            }
            double error = nanos - mean;
            return new Estimate(
                    Math.min(samples + 1, MIN_SAMPLES),
                    mean + MEAN_GAIN * error,
                    deviation + DEVIATION_GAIN * (Math.abs(error) - deviation));
        }
    }

    /** Records the latency of a response. */
    public void recordLatency(long nanos) {
        estimate = estimate.withSample(nanos);
    }

    /** Returns the delay after which a request may be hedged: at most {@code max}, which is also the initial value. */
    public Duration hedgeDelay(Duration max) {
        Estimate current = estimate;
        if (current.samples() < MIN_SAMPLES) {
            return max;
        }
        long nanos = (long) (current.mean() + DEVIATIONS * current.deviation());
        return Duration.ofNanos(Math.min(Math.max(nanos, MIN_DELAY.toNanos()), max.toNanos()));
    }

    /** Returns whether a response that takes this long would be far slower than the recent ones. */
    public boolean isUnusual(long nanos) {
        Estimate current = estimate;
        return current.samples() == 0
                ? nanos > UNUSUAL_WITHOUT_SAMPLES.toNanos()
                : nanos > 2 * current.mean() + DEVIATIONS * current.deviation();
    }

    /** Returns the smoothed mean latency in nanoseconds, or 0 if it is unknown. */
    public long meanNanos() {
        return (long) estimate.mean();
    }

    /** Returns the smoothed mean latency: at most {@code max}, which is also the initial value. */
    public Duration meanLatency(Duration max) {
        Estimate current = estimate;
        return current.samples() == 0 ? max : Duration.ofNanos(Math.min((long) current.mean(), max.toNanos()));
    }
}
