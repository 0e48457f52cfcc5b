package dev.holdfast.gateway.forwarding.overload;

import dev.holdfast.model.traffic.Priority;
import java.util.concurrent.atomic.AtomicInteger;

/** Admits the requests of one cluster within its concurrency limit. Thread-safe. */
public final class AdmissionController {

    /** The fraction of a limit that is reserved for each higher priority. */
    private static final double RESERVED_PER_PRIORITY = 0.25;

    private final AtomicInteger inFlight = new AtomicInteger();

    /**
     * Admits a request unless the limit is reached. An admitted request counts as in flight until {@link #release}.
     *
     * @param limit the maximum number of in-flight requests
     * @param highest the highest priority among the cluster's routes, which may use the full limit; each lower
     *     priority gets a quarter less
     */
    public boolean tryAdmit(int limit, Priority priority, Priority highest) {
        // A request mirrored from another cluster may have a higher priority than any route of this cluster.
        double share = 1 - RESERVED_PER_PRIORITY * Math.max(0, priority.stepsBelow(highest));
        // Increment first, so that concurrent requests cannot exceed the limit together.
        if (inFlight.incrementAndGet() > Math.max(1, limit * share)) {
            inFlight.decrementAndGet();
            return false;
        }
        return true;
    }

    /** Records that an admitted request has ended, including its response body. */
    public void release() {
        inFlight.decrementAndGet();
    }
}
