package dev.holdfast.platform.client;

import java.time.Duration;

/**
 * A timeout of twice the longest recent response time, within bounds. Response times include the round trip and the
 * scheduling delay at both ends, so one minimum suits a rack, distant regions and a busy host. Thread-safe.
 *
 * <p>It follows the peaks instead of the mean and variance that TCP uses (RFC 6298), because scheduling delays are rare
 * and long. Times are readings of one monotonic clock, in nanoseconds. See ADR 83.
 */
public final class AdaptiveTimeout {

    /** Without slow responses, the timeout halves in this time. */
    public static final Duration HALF_LIFE = Duration.ofSeconds(30);

    private final long minimum;
    private final long maximum;

    private long peak;
    private long raisedAt;

    /** Creates a timeout that starts at {@code minimum}. A lower {@code maximum} makes it constant. */
    public AdaptiveTimeout(Duration minimum, Duration maximum) {
        this.minimum = minimum.toNanos();
        this.maximum = maximum.toNanos();
    }

    /** Returns the timeout of a request that starts now. */
    public synchronized Duration get(long now) {
        double halvings = (double) Math.max(0, now - raisedAt) / HALF_LIFE.toNanos();
        return Duration.ofNanos(Math.max(minimum, (long) (peak * Math.pow(0.5, halvings))));
    }

    /**
     * Records a response, including one that came after the timeout. The timeout at most doubles, and only once for
     * requests that overlap, because one long pause says little about the next request.
     */
    public synchronized void recordResponse(long requestedAt, long now) {
        long current = get(now).toNanos();
        long wanted = Math.min(maximum, 2 * Math.min(current, now - requestedAt));
        if (wanted > current && (peak == 0 || requestedAt - raisedAt >= 0)) {
            peak = wanted;
            raisedAt = now;
        }
    }
}
