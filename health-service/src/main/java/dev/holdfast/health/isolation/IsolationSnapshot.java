package dev.holdfast.health.isolation;

import java.time.Duration;

/**
 * The input for an isolation decision, made before an observer marks a node DOWN or rejoins.
 *
 * @param isolated whether the observer is already isolated
 * @param suspectedSince when the failures began, or when the observer became isolated; earlier checks are not evidence
 * @param canWait whether the decision can still wait for more checks
 */
public record IsolationSnapshot(
        ReachabilitySummary reachability,
        boolean isolated,
        Duration suspectedSince,
        boolean canWait,
        IsolationSettings settings) {}
