package dev.holdfast.gateway.forwarding.ratelimit;

import dev.holdfast.model.traffic.RateLimit;

/**
 * The rate limit state of one client, using the generic cell rate algorithm (GCRA). Instead of counting requests, it
 * stores the time at which the full burst is available again. Each request advances that time by
 * {@code per / requests}. Thread-safe.
 */
final class RateLimitBucket {

    private final long refillNanos;
    private final long emissionInterval;
    private long fullAt;

    RateLimitBucket(RateLimit limit, long now) {
        this.refillNanos = limit.refillTime().toNanos();
        this.emissionInterval = limit.per().toNanos() / limit.requests();
        this.fullAt = now;
    }

    /** Acquires a permit. Returns 0 on success, or else the nanoseconds until one is available. */
    synchronized long tryAcquire(long now) {
        long deficit = Math.max(0, fullAt - now) + emissionInterval;
        if (deficit > refillNanos) {
            return deficit - refillNanos;
        }
        fullAt = now + deficit;
        return 0;
    }

    /** Returns the idle time in nanoseconds after which the bucket is full and can be discarded. */
    long refillNanos() {
        return refillNanos;
    }
}
