package dev.holdfast.model.topology;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The progress of a node in joining its cluster. */
public enum NodePhase {
    /** Not yet checked or synchronized; receives no traffic. */
    @JsonEnumDefaultValue
    SYNCHRONIZING,
    /** Receives traffic when enabled and healthy. */
    SERVING
}
