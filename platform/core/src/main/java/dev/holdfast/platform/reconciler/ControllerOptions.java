package dev.holdfast.platform.reconciler;

import java.time.Duration;

/**
 * The name, concurrency and timing of a {@link Controller}.
 *
 * @param name identifies the controller in thread names, logs and the {@code controller} tag of metrics
 * @param workers the maximum number of keys that are reconciled concurrently, or {@link #WORKER_PER_KEY}
 * @param leaseDuration how long a lease lasts, and so how long a dead replica delays its keys
 * @param retryInterval the delay before listing the keys again, before retrying a lease that another replica holds or a
 *     store that is unavailable, and before the first retry of a failed key
 * @param maxBackoff the longest delay before a retry of a failed key
 */
public record ControllerOptions(
        String name, int workers, Duration leaseDuration, Duration retryInterval, Duration maxBackoff) {

    /** Gives each key a virtual thread, for keys that block on remote services and must not delay each other. */
    public static final int WORKER_PER_KEY = 0;

    /** Creates options with a maximum backoff of one minute. */
    public ControllerOptions(String name, int workers, Duration leaseDuration, Duration retryInterval) {
        this(name, workers, leaseDuration, retryInterval, Duration.ofMinutes(1));
    }

    /** Creates options for background work, which can wait 15 s after a replica has died and 2 s after a failure. */
    public ControllerOptions(String name, int workers) {
        this(name, workers, Duration.ofSeconds(15), Duration.ofSeconds(2));
    }

    /** Renewing after a third of the duration lets one renewal fail without losing the lease. */
    Duration renewalInterval() {
        return leaseDuration.dividedBy(3);
    }

    /** A lease with less time left has missed its renewal by a quarter of the interval. */
    Duration remainingAfterMissedRenewal() {
        return leaseDuration.minus(renewalInterval().multipliedBy(5).dividedBy(4));
    }

    boolean hasWorkerPerKey() {
        return workers == WORKER_PER_KEY;
    }
}
