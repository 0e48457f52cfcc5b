package dev.holdfast.failover.maintenance;

import java.time.Duration;

/**
 * The intervals for running operations.
 *
 * @param tickInterval the interval between reconciliations, and between queries to a gateway
 * @param leaseTimeToLive how long after a replica fails until another can take over its operations
 * @param retryDelay the delay before retrying a failed command, hook call or lease acquisition
 */
public record OperationTimings(Duration tickInterval, Duration leaseTimeToLive, Duration retryDelay) {}
