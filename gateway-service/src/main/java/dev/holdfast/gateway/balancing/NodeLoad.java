package dev.holdfast.gateway.balancing;

/** The current load of a node, as observed by this gateway. Thread-safe and non-blocking. */
public interface NodeLoad {

    /** Returns the number of in-flight requests. */
    int outstanding();

    /**
     * Returns the estimated response latency in nanoseconds, or 0 if it is unknown.
     *
     * @param now the current monotonic time
     */
    double latency(long now);

    /** Returns the fraction of the last few responses that were errors, from 0 to 1. */
    double errorRate();

    /** Returns whether the node's last attempt ended in a way that would be retried on another node. */
    boolean hasLastAttemptFailed();

    /**
     * Returns whether requests have been waiting for a noticeable time, during which the node has sent no response.
     *
     * @param now the current monotonic time
     */
    boolean isSilent(long now);
}
