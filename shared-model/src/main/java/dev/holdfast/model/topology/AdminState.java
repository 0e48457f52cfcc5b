package dev.holdfast.model.topology;

/** The administrative state that an operator has set for a node. */
public enum AdminState {
    /** Receives traffic when it is synchronized and healthy. */
    ENABLED,
    /** Completes its in-flight requests and receives no new ones. */
    DRAINING,
    /** Out of service. The node is synchronized again before it receives traffic. */
    MAINTENANCE
}
