package dev.holdfast.model.traffic;

/** The algorithm with which a gateway selects one of the available nodes. */
public enum BalancingPolicy {
    /** Selects nodes in turn, in proportion to their weights. */
    WEIGHTED_ROUND_ROBIN,
    /**
     * Draws two nodes by weight and selects the one expected to finish sooner, based on latency and in-flight requests.
     */
    LEAST_REQUEST,
    /** Selects the same node for the same {@link HashKey}. */
    CONSISTENT_HASH
}
