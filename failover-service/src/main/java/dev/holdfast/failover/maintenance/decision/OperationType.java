package dev.holdfast.failover.maintenance.decision;

/** The type of an operation. */
public enum OperationType {
    /** Stops new requests to one node and lets its in-flight requests complete. */
    DRAIN,
    /** Drains one node and takes it out of service. */
    MAINTENANCE,
    /** Returns one node from draining or maintenance and waits until it is serving. */
    ENABLE,
    /**
     * Drains, restarts and enables all nodes of a cluster, a few at a time. In a PostgreSQL cluster, restarts every
     * server.
     */
    ROLLING_RESTART,
    /** Restarts the server of one PostgreSQL node. */
    RESTART
}
