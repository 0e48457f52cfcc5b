package dev.holdfast.gateway.balancing;

import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Limits;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Limits in-flight requests per node to {@code limits.nodeRequests}. A half-open node (just back from ejection) has a
 * lower limit, so that few clients are affected if it has not recovered.
 */
final class NodeConcurrencyLimit {

    /** Equal to the number of successful responses that end the half-open state. */
    private static final int HALF_OPEN_LIMIT = 3;

    private final int configuredLimit;
    private final EjectedNodes ejected;
    private final ToIntFunction<NodeId> outstanding;

    NodeConcurrencyLimit(Limits limits, EjectedNodes ejected, ToIntFunction<NodeId> outstanding) {
        this.configuredLimit = limits.nodeRequests().orElse(Integer.MAX_VALUE);
        this.ejected = ejected;
        this.outstanding = outstanding;
    }

    /** Returns whether any node is half-open. The lower limit applies only while other nodes have capacity. */
    boolean hasHalfOpenNodes() {
        return ejected.hasHalfOpenNodes();
    }

    /** Returns the limit for the node. A half-open node gets a non-retryable request only when it is idle. */
    int halfOpenLimit(Target target, boolean retryable) {
        if (!ejected.isHalfOpen(target.id())) {
            return configuredLimit;
        }
        return retryable ? Math.min(HALF_OPEN_LIMIT, configuredLimit) : 1;
    }

    boolean isLimited() {
        return configuredLimit != Integer.MAX_VALUE;
    }

    int configuredLimit() {
        return configuredLimit;
    }

    Predicate<Target> withinHalfOpenLimit(boolean retryable) {
        return target -> outstanding.applyAsInt(target.id()) < halfOpenLimit(target, retryable);
    }

    Predicate<Target> withinConfiguredLimit() {
        return isLimited() ? target -> outstanding.applyAsInt(target.id()) < configuredLimit : target -> true;
    }
}
