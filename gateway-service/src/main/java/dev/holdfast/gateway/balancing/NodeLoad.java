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
}
