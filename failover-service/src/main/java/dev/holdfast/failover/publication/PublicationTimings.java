package dev.holdfast.failover.publication;

import java.time.Duration;

/**
 * The intervals and retry delays of publishing.
 *
 * @param resyncInterval the interval between reads of the published state when nothing has changed
 * @param retryDelay the delay after the first failure, doubled after each further failure
 * @param maxRetryDelay the maximum retry delay
 * @param ownershipCheckInterval the interval between checks of whether this replica owns the cluster
 */
public record PublicationTimings(
        Duration resyncInterval, Duration retryDelay, Duration maxRetryDelay, Duration ownershipCheckInterval) {

    /** Returns the delay after the given number of consecutive failures. */
    Duration backoff(int failures) {
        // Cap the exponent to avoid overflow; the maximum delay applies by then.
        Duration doubled = retryDelay.multipliedBy(1L << Math.min(failures - 1, 20));
        return doubled.compareTo(maxRetryDelay) > 0 ? maxRetryDelay : doubled;
    }
}
