package dev.holdfast.model.postgres;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * A current problem that a node's agent has detected. Every problem is a condition of the cluster's failover readiness,
 * and fires the alert {@code NODE_PROBLEM}.
 *
 * @param type kind of problem
 * @param description what the agent found, as a phrase that follows the node ID. Contains no secret, and is one
 *     line of at most 1,000 characters.
 */
public record NodeProblem(Type type, String description) {

    private static final int MAX_LENGTH = 1000;

    public NodeProblem {
        description = description.replaceAll("\\s+", " ");
        description = description.substring(0, Math.min(description.length(), MAX_LENGTH));
    }

    /** The kinds of problems. */
    public enum Type {
        /** A fault that does no harm yet, but would make the node fail its part in a failover. */
        MISCONFIGURED,
        /** The server refuses new sessions, because all connection slots are in use. */
        CONNECTIONS_EXHAUSTED,
        /** The agent could not read the settings or records on which durability depends, so they are unknown. */
        AUDIT_FAILED,
        /** The standby has WAL that the primary lacks on its own timeline, so the primary may have been rolled back. */
        AHEAD_OF_PRIMARY,
        /** A {@link Drift} is ongoing. */
        DRIFT,
        /** Storage has completed no write within the write timeout. */
        STORAGE_STALLED,
        /** A command of the control plane fails repeatedly. */
        COMMAND_FAILING,
        /** A replication slot is abandoned or invalidated, or its consumer can get ahead of the standbys. */
        REPLICATION_SLOT,
        /** The node had a database or may have one, but its data directory is missing or cannot be read. */
        DATA_MISSING,
        /** A task that the agent runs on its own initiative fails. */
        TASK_FAILING,
        /** The host's clock differs from the store's by more than a second. */
        CLOCK_SKEW,
        /** A type that only a later version of Holdfast knows. The description still applies. */
        @JsonEnumDefaultValue
        UNKNOWN
    }
}
