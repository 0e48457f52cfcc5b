package dev.holdfast.api.report;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import java.util.Optional;

/**
 * The state of a node after a failover.
 *
 * @param node node ID
 * @param health verdict of the observer quorum
 * @param postgres PostgreSQL state. Absent if the agent was unreachable.
 * @param role replication role. Absent if the agent was unreachable.
 * @param position timeline and flush LSN, if known
 * @param following whether the node streams from the new primary
 */
public record MemberState(
        NodeId node,
        HealthStatus health,
        Optional<ServerState> postgres,
        Optional<ServerRole> role,
        Optional<WalPosition> position,
        boolean following) {}
