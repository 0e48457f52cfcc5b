package dev.holdfast.model.deployment;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** Who listens on the port of an instance. */
public enum PortState {
    /** Only the instance's own processes listen. */
    LISTENING,
    /** The instance is not known to listen, for example because it is starting. */
    @JsonEnumDefaultValue
    NOT_LISTENING,
    /** Another process holds the port. */
    OCCUPIED
}
