package dev.holdfast.failover.primary;

import dev.holdfast.platform.reconciler.ControllerOptions;
import java.time.Duration;

/**
 * The intervals of the controllers of primaries and spares.
 *
 * @param tickInterval maximum time between two reconciliations of a cluster that is not idle
 * @param leaseTimeToLive how long the clusters of a failed replica stay unavailable to other replicas
 * @param pollInterval time between two polls of an agent
 */
public record PrimaryTimings(Duration tickInterval, Duration leaseTimeToLive, Duration pollInterval) {

    /** Returns controller options whose backoff is short, because a cluster is unprotected while its key backs off. */
    public ControllerOptions controllerOptions(String name, int workers) {
        return new ControllerOptions(name, workers, leaseTimeToLive, tickInterval, leaseTimeToLive);
    }
}
