package dev.holdfast.model.health;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The health of a node as decided by a quorum of observers. */
public enum HealthStatus {
    HEALTHY,
    UNHEALTHY,
    /** No quorum has decided, or the quorum is lost. Routing uses the last decision. */
    @JsonEnumDefaultValue
    UNKNOWN
}
