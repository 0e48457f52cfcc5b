package dev.holdfast.gateway.http;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;

/** Signals that a request exceeds a limit. It is not a node failure, and the client may retry later. */
public final class RequestRejectedException extends ProblemException {

    private static final long serialVersionUID = 1L;

    /** Marks the response, so that a global gateway can distinguish it from a node's response. Lowercase. */
    public static final String HEADER = "x-holdfast-rejected";

    /** The shortest delay that {@code Retry-After} can express, because capacity can become available at any moment. */
    private static final Duration MIN_RETRY_AFTER = Duration.ofSeconds(1);

    private final Reason reason;
    private final Duration retryAfter;

    /** The limit that was exceeded. */
    public enum Reason {
        RATE("rate"),
        NODE_LIMIT("node-limit"),
        CLUSTER_LIMIT("cluster-limit");

        private final String tag;

        Reason(String tag) {
            this.tag = tag;
        }

        /** Returns the metric tag value. */
        public String tag() {
            return tag;
        }
    }

    private RequestRejectedException(ProblemCode code, String detail, Reason reason, Duration retryAfter) {
        super(code, detail);
        this.reason = reason;
        this.retryAfter = retryAfter;
    }

    public static RequestRejectedException rateLimited(Duration wait) {
        return new RequestRejectedException(
                ProblemCode.TOO_MANY_REQUESTS,
                "The rate limit for this route was exceeded. Retry after the time given in Retry-After.",
                Reason.RATE,
                wait);
    }

    public static RequestRejectedException overloaded(ClusterId cluster, Reason reason) {
        return new RequestRejectedException(
                ProblemCode.CLUSTER_OVERLOADED,
                "Cluster " + cluster + " has reached its concurrent request limit. Retry shortly.",
                reason,
                MIN_RETRY_AFTER);
    }

    public static RequestRejectedException poolExhausted(ClusterId cluster) {
        return new RequestRejectedException(
                ProblemCode.CLUSTER_OVERLOADED,
                "All connections to the nodes of cluster " + cluster
                        + " are in use (holdfast.gateway.upstream.max-connections). Retry shortly.",
                Reason.NODE_LIMIT,
                MIN_RETRY_AFTER);
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the {@code Retry-After} value in whole seconds, rounded up. */
    long retryAfterSeconds() {
        return Math.max(1, retryAfter.plusSeconds(1).minusNanos(1).toSeconds());
    }

    /** Omits the stack trace, which is uninformative and too costly at thousands of rejections per second. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
