package dev.holdfast.failover.consistency;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Postgres;
import dev.holdfast.failover.promotion.model.NodeObservation.Role;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.WalPosition;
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
        Optional<Postgres> postgres,
        Optional<Role> role,
        Optional<WalPosition> position,
        boolean following) {

    /** Derives the state of a node. The report must be fresh, or else empty. */
    public static MemberState of(NodeId node, HealthStatus health, Optional<NodeObservation> report, NodeId primary) {
        return new MemberState(
                node,
                health,
                report.map(NodeObservation::postgres),
                report.map(NodeObservation::role),
                report.map(NodeObservation::position).filter(position -> position.timeline() > 0),
                report.filter(status -> status.postgres() == Postgres.RUNNING && status.role() == Role.STANDBY)
                        .flatMap(NodeObservation::upstream)
                        .filter(primary::equals)
                        .isPresent());
    }
}
