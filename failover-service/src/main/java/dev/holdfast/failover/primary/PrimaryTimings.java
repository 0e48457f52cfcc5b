package dev.holdfast.failover.primary;

import java.time.Duration;

/**
 * The intervals of the primary control loop.
 *
 * @param tickInterval maximum time between two reconciliations of a cluster
 * @param leaseTimeToLive how long the clusters of a failed replica stay unavailable to other replicas
 * @param pollInterval time between two polls of an agent
 */
public record PrimaryTimings(Duration tickInterval, Duration leaseTimeToLive, Duration pollInterval) {}
