package dev.holdfast.model.traffic;

/** The policy that determines which region a gateway prefers. */
public enum RegionPolicy {
    /** No preference. Nodes in all regions receive requests according to their weights. */
    WEIGHTED,
    /** The declared order of regions. */
    PRIORITY,
    /** The connect latency from each gateway to the regions. */
    LATENCY,
    /** A declared mapping from client addresses to regions. */
    GEOGRAPHIC,
    /** The gateway's own region. */
    LOCAL
}
