package dev.holdfast.agent.command;

import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Optional;

/**
 * The role that commands last assigned to the node.
 *
 * @param upstream of a standby; empty if it has none
 * @param detachedIn the epoch in which a standby was verified as detached; empty if it follows an upstream
 * @param preparedIn the epoch in which a standby was prepared for promotion while still streaming; otherwise empty
 * @param primarySince the epoch in which the node became the primary; empty for a standby
 * @param synchronous the quorum that a primary's commits wait for; empty if no command has set one. On a standby, the
 *     quorum of a requested promotion that may still complete
 */
public record RoleAssignment(
        @Identity PostgresRole role,
        Optional<Upstream> upstream,
        Optional<Long> detachedIn,
        Optional<Long> preparedIn,
        Optional<Long> primarySince,
        Optional<SyncQuorum> synchronous) {

    /** The server that a standby streams from. */
    public record Upstream(@Identity NodeId node, Endpoint address) {}

    static RoleAssignment primary(Optional<SyncQuorum> syncQuorum, long epoch) {
        return new RoleAssignment(
                PostgresRole.PRIMARY,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(epoch),
                syncQuorum);
    }

    static RoleAssignment standby(
            Optional<Upstream> upstream, Optional<Long> detachedIn, Optional<SyncQuorum> syncQuorum) {
        return new RoleAssignment(
                PostgresRole.STANDBY, upstream, detachedIn, Optional.empty(), Optional.empty(), syncQuorum);
    }

    RoleAssignment preparedIn(long epoch) {
        return new RoleAssignment(role, upstream, detachedIn, Optional.of(epoch), primarySince, synchronous);
    }

    /** Returns the assignment of a standby whose promotion has been requested. */
    RoleAssignment withPendingPromotion(SyncQuorum standbys) {
        return new RoleAssignment(role, Optional.empty(), detachedIn, preparedIn, primarySince, Optional.of(standbys));
    }

    /** Returns the epoch in which the standby was detached or prepared for promotion. */
    Optional<Long> promotableEpoch() {
        return detachedIn.or(() -> preparedIn);
    }

    public boolean servesAsPrimary() {
        return role == PostgresRole.PRIMARY;
    }

    /** Returns whether a promotion was requested whose outcome has not been observed. */
    public boolean mayBePromoted() {
        return role == PostgresRole.STANDBY && synchronous.isPresent();
    }
}
