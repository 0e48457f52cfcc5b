package dev.holdfast.failover.maintenance.decision;

import java.time.Duration;

/**
 * The step timeouts used when a request specifies none.
 *
 * @param commandTimeout how long to wait for a requested admin state to be stored
 * @param peersTimeout how long to wait for enough other serving nodes
 * @param restartTimeout how long to wait for a node to restart, and again for it to pass its health checks
 * @param confirmationTimeout how long to wait for an operator to confirm a manual restart
 * @param healthyTimeout how long to wait for an enabled node to receive traffic
 */
public record OperationTimeouts(
        Duration commandTimeout,
        Duration peersTimeout,
        Duration restartTimeout,
        Duration confirmationTimeout,
        Duration healthyTimeout) {}
