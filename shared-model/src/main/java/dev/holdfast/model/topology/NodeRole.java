package dev.holdfast.model.topology;

/** The current role of a node in its cluster. Every node of an active-active cluster is {@link #ACTIVE}. */
public enum NodeRole {
    ACTIVE,
    PRIMARY,
    STANDBY,
    SPARE
}
