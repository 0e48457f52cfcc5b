package dev.holdfast.model.topology;

/** How a cluster survives the loss of a node. */
public enum Redundancy {
    /** All nodes serve, and the remaining nodes absorb the load of a failed one. */
    ACTIVE_ACTIVE,
    /** Only the primary accepts writes. If it fails, a standby is promoted. */
    ACTIVE_PASSIVE,
    /** A spare is activated while fewer nodes are serving than required, and is released afterward. */
    N_PLUS_ONE
}
