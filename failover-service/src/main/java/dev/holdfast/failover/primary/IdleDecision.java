package dev.holdfast.failover.primary;

import static java.util.Objects.requireNonNull;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.replication.ClusterPrimary;
import java.time.Duration;

/**
 * The inputs of a decision that found a cluster at rest with nothing to do. While they stay the same, only a timer can
 * change the decision, and no timer that runs at rest is urgent. Whether the reports are still fresh is not compared, so
 * the caller must check on every tick that the cluster is still at rest.
 */
record IdleDecision(ClusterPrimary stored, PrimaryDecisionInput input) {

    /** The longest delay of a timer, or of the result of a background task. */
    static final Duration MAX_AGE = Duration.ofSeconds(1);

    /** Returns whether a decision on these inputs can be skipped. */
    boolean covers(ClusterPrimary nextStored, PrimaryDecisionInput next) {
        return Duration.between(input.now(), next.now()).abs().compareTo(MAX_AGE) < 0
                && isHealthy(next)
                && stored.equals(nextStored)
                && input.cluster().equals(next.cluster())
                && input.globalPause().equals(next.globalPause())
                && input.reports().keySet().equals(next.reports().keySet())
                && input.reports().entrySet().stream()
                        .allMatch(known -> isSame(
                                known.getValue(), requireNonNull(next.reports().get(known.getKey()))));
    }

    /** Otherwise, the mere order of two reports can be evidence, as it is for a primary that was rolled back. */
    private static boolean isHealthy(PrimaryDecisionInput input) {
        return input.reports().values().stream()
                .allMatch(report -> (report.isPrimary() || report.upstream().isPresent())
                        && input.cluster()
                                .healthOf(report.node())
                                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                                .isEmpty());
    }

    private static boolean isSame(NodeObservation before, NodeObservation after) {
        return before.clock().instance().equals(after.clock().instance())
                && before.equals(after.withClock(before.clock()).withFreshness(before.freshness()));
    }
}
