package dev.holdfast.agent.probe;

import java.util.Optional;

/** The probes that load balancers can send, and the conditions under which they pass. */
enum RoleProbe {
    /** The node accepts writes. */
    PRIMARY,
    /** The leader of a standby cluster. Holdfast has no such role, so this probe never passes. */
    STANDBY_LEADER,
    /** A streaming standby within the requested lag. */
    REPLICA,
    /** The primary or a replica. */
    READ_ONLY,
    /** A synchronous or quorum standby. */
    SYNC,
    /** The primary, or a synchronous or quorum standby. */
    READ_ONLY_SYNC,
    /** An asynchronous standby. */
    ASYNC,
    /** PostgreSQL responds to queries. */
    HEALTH,
    /** The agent's supervisor is running. */
    LIVENESS,
    /** PostgreSQL accepts the connections that its role requires. */
    READINESS;

    /**
     * The state of the node.
     *
     * @param alive whether the agent has checked the node recently
     * @param responsive whether PostgreSQL responds to queries
     * @param primary whether it is out of recovery, and nothing contradicts its role as the primary
     * @param streaming whether it is a streaming standby
     * @param lagBytes empty if unknown
     */
    record NodeFacts(boolean alive, boolean responsive, boolean primary, boolean streaming, Optional<Long> lagBytes) {}

    /** Returns whether the result depends on the {@code sync_state} that the upstream reports. */
    boolean needsSyncState() {
        return this == SYNC || this == READ_ONLY_SYNC || this == ASYNC;
    }

    /**
     * Evaluates the probe.
     *
     * @param maximumLag in bytes; empty for no limit
     * @param synchronous whether the upstream counts this standby as synchronous; empty if unknown
     */
    boolean passes(NodeFacts facts, Optional<Long> maximumLag, Optional<Boolean> synchronous) {
        if (!facts.alive()) {
            return false;
        }
        boolean replica = facts.streaming()
                && (maximumLag.isEmpty()
                        || facts.lagBytes()
                                .filter(lag -> lag <= maximumLag.get())
                                .isPresent());
        return switch (this) {
            case PRIMARY -> facts.primary();
            case STANDBY_LEADER -> false;
            case REPLICA -> replica;
            case READ_ONLY, READINESS -> facts.primary() || replica;
            case SYNC -> replica && synchronous.orElse(false);
            case READ_ONLY_SYNC -> facts.primary() || (replica && synchronous.orElse(false));
            case ASYNC -> replica && !synchronous.orElse(true);
            case HEALTH -> facts.responsive();
            case LIVENESS -> true;
        };
    }
}
