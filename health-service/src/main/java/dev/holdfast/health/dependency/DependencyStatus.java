package dev.holdfast.health.dependency;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * How the current state of a cluster's dependencies affects the checks of its nodes.
 *
 * <p>While a dependency is unavailable, a failed check says nothing about the node. Detecting that takes time, during
 * which the node may reach its failure threshold, so its failures are inconclusive for a grace period. A refused
 * connection always counts, because it means that the node's own process is gone.
 *
 * @param unavailable a dependency that currently serves no traffic, or empty if there is none
 * @param gracePeriod the maximum time from the first failed check until a dependency is known to be the cause
 */
public record DependencyStatus(Optional<ClusterId> unavailable, Duration gracePeriod) {

    /** The status of a cluster without dependencies. */
    public static final DependencyStatus NONE = new DependencyStatus(Optional.empty(), Duration.ZERO);

    static DependencyStatus withGracePeriod(Duration gracePeriod) {
        return new DependencyStatus(Optional.empty(), gracePeriod);
    }

    /** Returns whether the outcome must be ignored because a dependency is unavailable. */
    public boolean shouldIgnore(ProbeOutcome outcome) {
        return unavailable.isPresent() && isAttributableToDependency(outcome);
    }

    /** Returns whether an unavailable dependency may be the cause of the node's failures. Both times are monotonic. */
    public boolean mayBeDependencyFailure(ProbeOutcome outcome, Duration failingSince, Duration now) {
        return isAttributableToDependency(outcome)
                && (unavailable.isPresent() || now.minus(failingSince).compareTo(gracePeriod) < 0);
    }

    /** Returns the maximum time from a node's own failure to DOWN, or empty while a dependency is unavailable. */
    public Optional<Duration> detectionTime(HealthCheck check) {
        if (unavailable.isPresent()) {
            return Optional.empty();
        }
        Duration afterGracePeriod = check.interval().plus(gracePeriod);
        return Optional.of(
                gracePeriod.isZero()
                        ? check.maxDetectionTime()
                        : Collections.max(List.of(check.maxDetectionTime(), afterGracePeriod)));
    }

    private static boolean isAttributableToDependency(ProbeOutcome outcome) {
        return switch (outcome) {
            case UNEXPECTED_RESPONSE, OVERDUE, TIMEOUT, UNREACHABLE -> true;
            case SUCCESS, DEGRADED, REFUSED -> false;
        };
    }
}
