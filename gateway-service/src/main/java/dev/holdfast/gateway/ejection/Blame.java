package dev.holdfast.gateway.ejection;

/** What a node has done with a request, other than answering it well. */
public enum Blame {
    /** Nothing listens at its address. */
    REFUSED,
    /** It did not respond, or failed a request that another node then served with a reset, 502, 503 or 504. */
    FAILED,
    /** It responded with any other 5xx, or with one that no other node improved on. */
    ERROR,
    /** It is responsive, but this request exceeded {@code slowAfter} or timed out. */
    LATE;

    /** Whether it counts among failures in a row. A node that answers at all is there, so anything else makes no row, and breaks none. */
    boolean isOutage() {
        return this == REFUSED || this == FAILED;
    }
}
