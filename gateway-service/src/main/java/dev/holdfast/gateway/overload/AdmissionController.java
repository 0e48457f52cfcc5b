package dev.holdfast.gateway.overload;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.Priority;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits the requests of one cluster within its concurrency limits. Thread-safe. */
public final class AdmissionController {

    private static final Logger log = LoggerFactory.getLogger(AdmissionController.class);

    /** The fraction of a limit that is reserved for each higher priority. */
    private static final double RESERVED_PER_PRIORITY = 0.25;

    private final ClusterId cluster;
    private final AtomicInteger inFlight = new AtomicInteger();

    /** Requests whose response has not started. Only these can be queuing; a download or WebSocket may last hours. */
    private final AtomicInteger pending = new AtomicInteger();

    private final AdaptiveConcurrencyLimit adaptiveLimit;

    /** The result of admission control. */
    public enum Decision {
        /** The request counts as in flight until {@link #release}. */
        ADMITTED,
        /** The cluster's configured limit of in-flight requests is reached. */
        LIMIT_REACHED,
        /** Requests are queuing, and the adaptive limit is reached. */
        OVERLOADED
    }

    public AdmissionController(ClusterId cluster, long now) {
        this.cluster = cluster;
        this.adaptiveLimit = new AdaptiveConcurrencyLimit(now);
    }

    /**
     * Admits or rejects a request.
     *
     * @param highest the highest priority among the cluster's routes, which may use the full limits; each lower
     *     priority gets a quarter less
     */
    public Decision tryAdmit(Limits limits, Priority priority, Priority highest) {
        // A request mirrored from another cluster may have a higher priority than any route of this cluster.
        double share = 1 - RESERVED_PER_PRIORITY * Math.max(0, priority.stepsBelow(highest));
        // Increment first, so that concurrent requests cannot exceed the limit together.
        int requests = inFlight.incrementAndGet();
        if (limits.clusterRequests().isPresent()
                && exceedsShare(requests, limits.clusterRequests().get(), share)) {
            inFlight.decrementAndGet();
            return Decision.LIMIT_REACHED;
        }
        if (limits.adaptive() && exceedsShare(pending.incrementAndGet(), adaptiveLimit.limit(), share)) {
            pending.decrementAndGet();
            inFlight.decrementAndGet();
            adaptiveLimit.recordRejection();
            return Decision.OVERLOADED;
        }
        return Decision.ADMITTED;
    }

    private static boolean exceedsShare(int requests, int limit, double share) {
        return requests > Math.max(1, limit * share);
    }

    /** Records that an admitted request has ended, including its response body. */
    public void release() {
        inFlight.decrementAndGet();
    }

    /** Records that a response has started or never will. With an adaptive limit, call once per admitted request. */
    public void decrementPendingCount() {
        if (pending.decrementAndGet() == 0 && adaptiveLimit.limit() != AdaptiveConcurrencyLimit.NONE) {
            adaptiveLimit.reset();
            logLimitRemoved();
        }
    }

    /** Records the time to the start of a successful response. Call this before {@link #decrementPendingCount}. */
    public void recordLatency(long nanos, long now) {
        int before = adaptiveLimit.limit();
        adaptiveLimit.recordLatency(nanos, pending.get(), now);
        int after = adaptiveLimit.limit();
        if (before == AdaptiveConcurrencyLimit.NONE && after != AdaptiveConcurrencyLimit.NONE) {
            log.warn("Cluster {}: requests are queuing; limiting concurrency to {}", cluster, after);
        } else if (before != AdaptiveConcurrencyLimit.NONE && after == AdaptiveConcurrencyLimit.NONE) {
            logLimitRemoved();
        }
    }

    private void logLimitRemoved() {
        log.info("Cluster {}: requests are no longer queuing; removed the adaptive limit", cluster);
    }

    /** Returns the current limit for the highest priority, or {@link AdaptiveConcurrencyLimit#NONE}. */
    public int effectiveLimit(Limits limits) {
        int adaptive = limits.adaptive() ? adaptiveLimit.limit() : AdaptiveConcurrencyLimit.NONE;
        return Math.min(adaptive, limits.clusterRequests().orElse(AdaptiveConcurrencyLimit.NONE));
    }

    /** Returns whether an adaptive limit is in effect because requests are queuing. */
    public boolean isOverloaded(Limits limits) {
        return limits.adaptive() && adaptiveLimit.limit() != AdaptiveConcurrencyLimit.NONE;
    }
}
