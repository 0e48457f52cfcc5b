package dev.holdfast.gateway.balancing.ejection;

/** Classifies a node's bad outcome for outlier detection. */
public enum FailureKind {
    /** The node has responded to none of several requests, while its peers served theirs. */
    STALLED,
    /** The node did not respond, or failed with a reset, 502, 503 or 504 on a request that another node then served. */
    FAILED,
    /** The node responded with any other 5xx status, or failed a request that no other node served. */
    ERROR,
    /** The node is responsive, but this request exceeded {@code slowAfter} or timed out. */
    SLOW;

    /**
     * Returns whether this kind counts toward consecutive failures. The other kinds show that the node is reachable, so
     * they neither extend nor reset the count.
     */
    boolean isOutage() {
        return this == STALLED || this == FAILED;
    }
}
