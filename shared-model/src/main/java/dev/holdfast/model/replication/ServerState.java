package dev.holdfast.model.replication;

/** The state of a database server, as failover decisions and reports distinguish it. */
public enum ServerState {
    /** There is no data directory. */
    ABSENT,
    STOPPED,
    /** The server is starting or stopping. */
    STARTING,
    /**
     * The server is up, but its WAL position is unknown because it does not respond or must replay WAL first. This
     * state proves nothing.
     */
    UP,
    RUNNING,
    /** The server was stopped by a command and stays stopped. */
    FENCED,
    CRASHED
}
