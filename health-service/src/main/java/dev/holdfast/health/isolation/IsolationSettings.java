package dev.holdfast.health.isolation;

import java.time.Duration;

/**
 * Thresholds for isolation detection.
 *
 * @param window how recently a node must have begun to fail for the failure to count as sudden
 * @param minimumTargets with fewer UP nodes than this, failures are always attributed to the nodes
 */
public record IsolationSettings(Duration window, int minimumTargets) {}
