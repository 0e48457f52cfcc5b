package dev.holdfast.failover.publication;

import java.time.Duration;

/**
 * The intervals and retry delays of publishing.
 *
 * @param resyncInterval the interval between reads of the published state when nothing has changed
 * @param retryDelay the delay after the first failure, doubled after each further failure
 * @param maxRetryDelay the maximum retry delay
 * @param leaseDuration how long nothing is published after the replica that publishes has failed
 */
public record PublicationTimings(
        Duration resyncInterval, Duration retryDelay, Duration maxRetryDelay, Duration leaseDuration) {}
