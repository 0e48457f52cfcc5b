package dev.holdfast.failover.maintenance.decision;

/** How to restart the primary of a PostgreSQL cluster. */
public enum PrimaryRestart {
    /** Switches over to another node first, which shortens the write outage. */
    SWITCHOVER,
    /** The node remains the primary, and writes block until it has restarted. */
    IN_PLACE
}
