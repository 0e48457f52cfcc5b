package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.topology.ClusterId;
import java.time.Duration;

/** A request that would be one too many. No node is to blame, and its client may ask again after a while. */
final class RefusedException extends ProblemException {

    private static final long serialVersionUID = 1L;

    /** Is in the answer, for a global gateway to tell it from one of a node. In lower case. */
    static final String HEADER = "x-holdfast-refused";

    /** The shortest that the header can say: whether there is room changes from one moment to the next. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private final Reason reason;
    private final Duration retryAfter;

    /** Which limit it was. */
    enum Reason {
        RATE("rate"),
        NODE_LIMIT("node-limit"),
        CLUSTER_LIMIT("cluster-limit"),
        OVERLOAD("overload");

        private final String word;

        Reason(String word) {
            this.word = word;
        }

        /** As it stands in metrics. */
        String word() {
            return word;
        }
    }

    private RefusedException(ProblemCode code, String detail, Reason reason, Duration retryAfter) {
        super(code, detail);
        this.reason = reason;
        this.retryAfter = retryAfter;
    }

    static RefusedException tooOften(Duration wait) {
        return new RefusedException(
                ProblemCode.TOO_MANY_REQUESTS,
                "You ask more often than you may here; wait a little.",
                Reason.RATE,
                wait);
    }

    static RefusedException full(ClusterId cluster, Reason reason) {
        return new RefusedException(
                ProblemCode.CLUSTER_OVERLOADED,
                "Cluster " + cluster + " has as many requests as it can take now; try again in a moment.",
                reason,
                SOON);
    }

    static RefusedException noConnection(ClusterId cluster) {
        return new RefusedException(
                ProblemCode.CLUSTER_OVERLOADED,
                "All connections to the nodes of cluster " + cluster
                        + " are in use (holdfast.gateway.upstream.max-connections). Retry shortly.",
                Reason.NODE_LIMIT,
                SOON);
    }

    Reason reason() {
        return reason;
    }

    /** In whole seconds, as the header wants them, rounded up. */
    long retryAfterSeconds() {
        return Math.max(1, retryAfter.plusSeconds(1).minusNanos(1).toSeconds());
    }

    /** Thousands a second may be refused, and where it happened says nothing. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
