package dev.holdfast.api.agent;

/** The execution status of a command. */
public enum CommandOutcome {
    /** The command is running. Repeat it to poll for the result. */
    IN_PROGRESS,
    /** The requested state has been reached. */
    DONE,
    /** The command failed. Repeating it starts another attempt. */
    FAILED,
    /** A later command arrived before this one completed. */
    SUPERSEDED
}
