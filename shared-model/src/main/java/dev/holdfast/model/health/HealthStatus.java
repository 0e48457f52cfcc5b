package dev.holdfast.model.health;

/** The health of a node as decided by a quorum of observers. */
public enum HealthStatus {
    HEALTHY,
    UNHEALTHY,
    /** No quorum has decided, or the quorum is lost. Routing uses the last decision. */
    UNKNOWN
}
