package dev.holdfast.api.upgrade;

/**
 * An idempotent part of an upgrade, which a primary runs on all its databases. The publisher is the cluster that accepts
 * writes, and the subscriber is the other one.
 */
public enum UpgradeTask {
    /** On the source: creates the upgrade's role, triggers and publications. */
    PREPARE,
    /** On the target: copies roles, databases and schemas, and rejects writes. */
    COPY_SCHEMA,
    /** On the target: copies the rows, builds the indexes and constraints, and subscribes. */
    COPY_DATA,
    /** On the target: collects planner statistics. */
    ANALYZE,
    /** On the subscriber: checks the replication, and copies changed roles. */
    MONITOR,
    /** On the subscriber: compares every table with the publisher's at one point in its history. */
    COMPARE,
    /** On the subscriber: compares the definitions, and catches up so that little is left for the pause. */
    SYNCHRONIZE,
    /** On the publisher: waits briefly for write transactions, ends all client sessions, and rejects writes. */
    FENCE,
    /** On the subscriber: catches up with the fenced publisher, and creates the slots for the opposite direction. */
    CATCH_UP,
    /** On the cluster that serves after a cutover or a failed attempt: accepts writes. */
    ACTIVATE,
    /** On the cluster that does not serve after a cutover or a failed attempt: subscribes, and drops its own slots. */
    FOLLOW,
    /** On the serving cluster: removes everything that the upgrade has added. */
    CLEAN_UP,
    /** On the target of an abandoned upgrade: the same, and closes the copied databases to applications. */
    DISCARD,
    /** On the source of a finished upgrade: stops the replication, and keeps rejecting writes. */
    RETIRE
}
