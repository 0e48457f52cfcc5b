package dev.holdfast.gateway.balancing.ejection;

import dev.holdfast.gateway.balancing.ejection.FailureRateWindow.Counts;
import dev.holdfast.model.traffic.Ejection;
import java.time.Duration;
import java.util.Optional;

/** Decides whether to eject a failing node, and for how long. */
final class EjectionDecider {

    /** Minimum number of requests for a meaningful failure rate. */
    private static final int MIN_REQUESTS = 20;

    /** The minimum for a half-open node. It is lower, so that a node that has not recovered affects few clients. */
    private static final int MIN_REQUESTS_HALF_OPEN = 3;

    private EjectionDecider() {}

    /**
     * A node's request statistics, including the failure that just occurred.
     *
     * @param last the kind of that failure
     * @param consecutiveFailures failures since the last success
     * @param recent requests of the last seconds; errors and slow responses count as failures
     * @param othersPercent the recent failure rate of the cluster's other nodes
     * @param halfOpen whether the node has just returned from an ejection
     */
    record FailureStats(
            FailureKind last, int consecutiveFailures, Counts recent, int othersPercent, boolean halfOpen) {}

    /**
     * The input to an ejection decision.
     *
     * @param earlierEjections previous ejections that have not decayed yet
     * @param serving number of serving nodes in the cluster, healthy or not
     * @param ejected number of those that are ejected, excluding this node
     * @param others number of other nodes that can take its requests
     * @param othersHaveCapacity whether one of them serves its requests, or only spares remain
     */
    record Input(
            FailureStats stats,
            int earlierEjections,
            int serving,
            int ejected,
            int others,
            boolean othersHaveCapacity) {}

    /** Returns the ejection time, or empty if the node is not ejected. The last available node is never ejected. */
    static Optional<Duration> decide(Ejection settings, Input input) {
        boolean withinCap = (input.ejected() + 1) * 100 <= settings.maxEjectionPercent() * input.serving();
        // The cap keeps an overload from spreading, so it has no purpose while the remaining nodes keep up.
        boolean replaceable =
                input.others() > 0 && (withinCap || (input.othersHaveCapacity() && settings.maxEjectionPercent() > 0));
        if (!isOutlier(settings, input.stats()) || !replaceable) {
            return Optional.empty();
        }
        Duration duration = settings.baseEjectionTime().multipliedBy(input.earlierEjections() + 1L);
        return Optional.of(duration.compareTo(settings.maxEjectionTime()) < 0 ? duration : settings.maxEjectionTime());
    }

    private static boolean isOutlier(Ejection settings, FailureStats stats) {
        return settings.consecutiveFailures() > 0
                && ((stats.last().isOutage() && isDown(settings, stats))
                        || failsMoreThanOthers(settings.failurePercent(), stats));
    }

    private static boolean isDown(Ejection settings, FailureStats stats) {
        return stats.halfOpen()
                || stats.last() == FailureKind.STALLED
                || stats.consecutiveFailures() >= settings.consecutiveFailures();
    }

    /** A cluster-wide failure is not caused by one node, and ejecting nodes would make it worse. */
    private static boolean failsMoreThanOthers(int threshold, FailureStats stats) {
        return threshold > 0
                && stats.recent().requests() >= (stats.halfOpen() ? MIN_REQUESTS_HALF_OPEN : MIN_REQUESTS)
                && stats.recent().failurePercent() >= threshold
                && stats.othersPercent() * 2 < threshold;
    }

    /** Returns how many ejections still count: one fewer per base ejection time since the last one ended. */
    static int decayedEjectionCount(Ejection settings, int ejections, Duration sinceLastEnd) {
        if (sinceLastEnd.isNegative()) {
            return ejections;
        }
        long decayed = sinceLastEnd.dividedBy(settings.baseEjectionTime());
        return (int) Math.max(0, ejections - decayed);
    }
}
