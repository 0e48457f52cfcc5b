package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.OperationId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Servicing;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.NodeId;
import java.util.Optional;

/** How the servers of a PostgreSQL cluster stand, as the record of its primary tells. Without a primary, nothing holds. */
record Replicating(Optional<PrimaryRecord> record) {

    static Replicating in(ClusterState.Members members) {
        return new Replicating(members.primary().map(ClusterPrimary::record));
    }

    boolean isPrimary(NodeId node) {
        return record.filter(known -> known.reign().primary().equals(node)).isPresent();
    }

    /** Nothing changes roles, and what writes wait for is what is claimed of them. */
    boolean isSettled() {
        return record.filter(known -> known.phase() == FailoverPhase.STEADY
                        && known.reign().claimed().equals(known.reign().wanted()))
                .isPresent();
    }

    /**
     * Whether the node's server may be away for a while. Of a standby that writes wait for, so many others have to be there
     * that they don't wait in vain, unless that is forced.
     */
    boolean canSpare(NodeId node, boolean force) {
        return isSettled()
                && !isBusy()
                && (force || isPrimary(node) || others(node) >= claimed().required());
    }

    private boolean isBusy() {
        return record.map(PrimaryRecord::servicing)
                .filter(servicing -> !servicing.clones().isEmpty()
                        || servicing.restarts().values().stream().anyMatch(Servicing.Restart::pending))
                .isPresent();
    }

    Synchronous claimed() {
        return record.map(known -> known.reign().claimed()).orElse(Synchronous.NONE);
    }

    private long others(NodeId node) {
        return claimed().standbys().stream()
                .filter(other -> !other.equals(node))
                .count();
    }

    /** Whether the node plays its part, and writes don't wait for lack of it. */
    boolean isReplicating(NodeId node) {
        return isSettled()
                && (isPrimary(node)
                        || claimed().claimsNothing()
                        || claimed().standbys().contains(node));
    }

    /** Whether the node is the primary, and stays it unless somebody asks for another. */
    boolean isSettledOn(NodeId node) {
        return isSettled() && isPrimary(node);
    }

    boolean isSwitchedFrom(NodeId node) {
        return isSettled() && !isPrimary(node);
    }

    long epoch() {
        return record.map(known -> known.number().epoch()).orElse(0L);
    }

    /** What became of the restart of the node that the operation has asked for; empty until it has. */
    Optional<Servicing.Restart> restart(NodeId node, OperationId operation) {
        return record.map(known -> known.servicing().restarts().get(node))
                .filter(restart -> restart.id().equals(operation.toString()));
    }

    /** For people. */
    String told() {
        return record.map(known -> "the primary's phase is " + known.phase() + ", and "
                        + known.reign().claimed() + " is claimed"
                        + (isSettled() ? "" : ", " + known.reign().wanted() + " wanted")
                        + (isBusy() ? "; another server is being restarted or cloned" : ""))
                .orElse("the cluster has no primary");
    }
}
