package dev.holdfast.gateway.control.status;

import dev.holdfast.api.access.ClusterSelection;

/** Provides the status as this gateway sees it. Thread-safe, and never blocks. */
@FunctionalInterface
public interface StatusSource {

    /** Returns the status with only the selected clusters. */
    StatusView statusOf(ClusterSelection clusters);
}
