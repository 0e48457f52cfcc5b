package dev.holdfast.api.agent;

/** The state of a PostgreSQL server as observed by its agent. */
public enum PostgresState {
    /** There is no data directory yet. */
    ABSENT,
    /** Shut down cleanly. */
    STOPPED,
    /** The process is running but is still starting up or is shutting down. */
    STARTING,
    /** The server is up. If it does not respond to its agent, the report has no position. */
    RUNNING,
    /**
     * The server is up but rejects clients, either until the synchronous standbys catch up or after a process pause.
     */
    CLOSED,
    /** Stopped by a command or by the agent itself. Only a command starts the server again. */
    FENCED,
    /** The process exited unexpectedly. */
    CRASHED
}
