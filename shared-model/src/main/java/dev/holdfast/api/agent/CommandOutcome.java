package dev.holdfast.api.agent;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The execution status of a command. */
public enum CommandOutcome {
    /** The command is running. Repeat it to poll for the result. */
    IN_PROGRESS,
    /** The requested state has been reached. */
    DONE,
    /** The command failed. Repeating it starts another attempt. */
    @JsonEnumDefaultValue
    FAILED,
    /** A later command arrived before this one completed. */
    SUPERSEDED
}
