package dev.holdfast.gateway.balancing.retry;

import java.util.Set;

/** Decides which requests can be retried without the risk of duplicating their effect. */
public final class RetryRules {

    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    private RetryRules() {}

    /** Returns whether the method is read-only, so that two nodes may process it at once (RFC 9110, section 9.2.1). */
    public static boolean isSafe(String method) {
        return SAFE.contains(method);
    }

    /** Returns whether repeating the request has the same effect as sending it once (RFC 9110, section 9.2.2). */
    public static boolean isIdempotent(String method) {
        return IDEMPOTENT.contains(method);
    }

    /**
     * Returns whether the request can be retried on another node after this failure.
     *
     * @param bodyConsumed whether any of the request body was read; it cannot be read again
     */
    public static boolean canRetry(AttemptFailure failure, boolean idempotent, boolean bodyConsumed) {
        return !bodyConsumed && failure != AttemptFailure.OVERSIZED_HEAD && (failure.wasNeverSent() || idempotent);
    }

    /**
     * Returns the monotonic time from which a node counts as unresponsive for a request. The node must have sent no
     * response for {@code hedgeDelay}, and for as long as it kept responding to other requests while this one waited. A
     * frozen node is thus detected quickly, while a slow request on a healthy node is rarely hedged, however long it
     * takes.
     *
     * @param startedAt when the request was sent to the node
     * @param lastResponse the node's last response to any request since then; {@code startedAt} if there was none
     * @param hedgeDelay the latency, in nanoseconds, that is far above normal
     */
    public static long unresponsiveFrom(long startedAt, long lastResponse, long hedgeDelay) {
        return lastResponse + Math.max(hedgeDelay, lastResponse - startedAt);
    }
}
