package dev.holdfast.failover.maintenance;

import java.time.Duration;

/**
 * The intervals for running operations.
 *
 * @param tickInterval the interval between reconciliations, and between queries to a gateway
 * @param retryDelay the delay before retrying a failed command or hook call
 */
public record OperationTimings(Duration tickInterval, Duration retryDelay) {}
