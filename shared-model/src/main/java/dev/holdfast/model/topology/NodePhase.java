package dev.holdfast.model.topology;

/** The progress of a node in joining its cluster. */
public enum NodePhase {
    /** Not yet checked or synchronized; receives no traffic. */
    SYNCHRONIZING,
    /** Receives traffic when enabled and healthy. */
    SERVING
}
