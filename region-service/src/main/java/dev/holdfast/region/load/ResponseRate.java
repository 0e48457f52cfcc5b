package dev.holdfast.region.load;

import java.time.Duration;

/**
 * Response statistics over a time window.
 *
 * @param perSecond responses per second
 * @param errorsPerSecond error responses per second
 * @param totalLatencyPerSecond summed latency of all responses, per second
 */
public record ResponseRate(double perSecond, double errorsPerSecond, Duration totalLatencyPerSecond) {

    public static final ResponseRate NONE = new ResponseRate(0, 0, Duration.ZERO);

    public ResponseRate plus(ResponseRate other) {
        return new ResponseRate(
                perSecond + other.perSecond,
                errorsPerSecond + other.errorsPerSecond,
                totalLatencyPerSecond.plus(other.totalLatencyPerSecond));
    }

    /** Returns a value from 0 to 100; 0 if there were no responses. */
    public double errorPercent() {
        return perSecond == 0 ? 0 : 100 * errorsPerSecond / perSecond;
    }

    /** Returns the mean latency; zero if there were no responses. */
    public Duration meanLatency() {
        return perSecond == 0 ? Duration.ZERO : Duration.ofNanos((long) (totalLatencyPerSecond.toNanos() / perSecond));
    }
}
