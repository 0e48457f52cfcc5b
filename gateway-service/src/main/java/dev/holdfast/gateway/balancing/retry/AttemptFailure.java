package dev.holdfast.gateway.balancing.retry;

/** The ways in which an attempt can fail. */
public enum AttemptFailure {
    /** The node refused the connection. */
    REFUSED("refused", true, true),
    /** Any other connect failure: a timeout, no route, an unknown host or a failed TLS handshake. */
    NOT_CONNECTED("unreachable", true, true),
    /**
     * The connection closed before the request was sent, or the node refused the stream without processing it, as in a
     * graceful HTTP/2 shutdown. Not a node failure.
     */
    NOT_SENT("not-sent", true, false),
    /** All of the gateway's connections to the node were in use. Not a node failure. */
    POOL_EXHAUSTED("pool-exhausted", true, false),
    /** The node closed a pooled connection, which it may do at any time. Not a node failure. */
    STALE("stale", false, false),
    /** The connection was reset, or carried invalid HTTP, before the response headers arrived. */
    RESET("reset", false, true),
    /** The status line and headers exceed the gateway's limit. Another node would send the same response. */
    OVERSIZED_HEAD("oversized", false, false),
    /** The response headers did not arrive in time. */
    TIMED_OUT("timeout", false, true),
    /** The node sent no response for far longer than the cluster's usual latency, and a hedged attempt won. */
    HEDGED("hedged", false, true),
    /** The node responded with 502, 503 or 504. */
    FAILURE_STATUS("status", false, true),
    /** A regional gateway rejected the request because of a limit. It has not failed; others may have capacity. */
    OVERLOADED("overload", false, false);

    private final String tag;
    private final boolean neverSent;
    private final boolean nodeFailure;

    AttemptFailure(String tag, boolean neverSent, boolean nodeFailure) {
        this.tag = tag;
        this.neverSent = neverSent;
        this.nodeFailure = nodeFailure;
    }

    /** Returns the name used in metrics and API responses. */
    public String tag() {
        return tag;
    }

    /** Returns whether it is certain that the node did not process any of the request. */
    public boolean wasNeverSent() {
        return neverSent;
    }

    /** Returns whether the node accepted no connection, so that a retry adds no load to the cluster. */
    public boolean isConnectFailure() {
        return this == REFUSED || this == NOT_CONNECTED;
    }

    /** Returns whether the only known problem is that the response has not arrived yet. */
    public boolean isSlow() {
        return this == TIMED_OUT || this == HEDGED;
    }

    /** Returns whether this failure counts toward the node's ejection. */
    public boolean isNodeFailure() {
        return nodeFailure;
    }
}
