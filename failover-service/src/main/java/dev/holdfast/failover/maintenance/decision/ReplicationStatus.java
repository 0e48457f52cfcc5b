package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.operation.OperationId;
import java.util.Optional;
import java.util.Set;

/**
 * The replication status of a PostgreSQL cluster according to its primary record. Without a primary, all predicates are
 * false.
 */
record ReplicationStatus(Optional<PrimaryRecord> record) {

    static ReplicationStatus of(ClusterSnapshot snapshot) {
        return new ReplicationStatus(snapshot.primary().map(ClusterPrimary::record));
    }

    boolean isPrimary(NodeId node) {
        return record.filter(known -> known.primaryState().primary().equals(node))
                .isPresent();
    }

    /** Returns whether no role change is in progress and the guaranteed quorum equals the desired quorum. */
    boolean isStable() {
        return record.filter(known -> known.phase() == FailoverPhase.STEADY
                        && known.primaryState()
                                .guaranteed()
                                .equals(known.primaryState().desired()))
                .isPresent();
    }

    /**
     * Returns whether the node's server may be stopped temporarily. Unless forced, a standby may be stopped only if
     * enough other synchronous standbys remain to acknowledge writes.
     */
    boolean canStop(NodeId node, boolean force) {
        return isStable()
                && !hasMaintenanceInProgress()
                && (force
                        || isPrimary(node)
                        || otherSyncStandbys(node) >= guaranteedQuorum().required());
    }

    private boolean hasMaintenanceInProgress() {
        return record.map(PrimaryRecord::maintenanceTasks)
                .filter(tasks -> !tasks.clones().isEmpty()
                        || tasks.restarts().values().stream().anyMatch(MaintenanceTasks.Restart::pending))
                .isPresent();
    }

    SyncQuorum guaranteedQuorum() {
        return record.map(known -> known.primaryState().guaranteed()).orElse(SyncQuorum.NONE);
    }

    /** Includes potential standbys, which replace a synchronous standby that stops. */
    private Set<NodeId> standbys() {
        return record.map(known -> known.primaryState().guaranteedAndPotentialStandbys())
                .orElse(Set.of());
    }

    private long otherSyncStandbys(NodeId node) {
        return standbys().stream().filter(other -> !other.equals(node)).count();
    }

    /**
     * Returns whether the cluster is stable and the node is the primary or a synchronous or potential standby, or
     * no quorum is guaranteed.
     */
    boolean isReplicating(NodeId node) {
        return isStable()
                && (isPrimary(node)
                        || guaranteedQuorum().guaranteesNothing()
                        || standbys().contains(node));
    }

    /** Returns whether the node is the primary and no role change is in progress. */
    boolean isStablePrimary(NodeId node) {
        return isStable() && isPrimary(node);
    }

    boolean hasSwitchedOverFrom(NodeId node) {
        return isStable() && !isPrimary(node);
    }

    long epoch() {
        return record.map(known -> known.fencingToken().epoch()).orElse(0L);
    }

    /** Returns the node restart that the operation requested, or empty if it has not requested one. */
    Optional<MaintenanceTasks.Restart> findRestart(NodeId node, OperationId operation) {
        return record.map(known -> known.maintenanceTasks().restarts().get(node))
                .filter(restart -> restart.id().equals(operation.toString()));
    }

    /** Describes the status for use in messages. */
    String describe() {
        return record.map(known -> "failover phase is " + known.phase() + ", guaranteed quorum is "
                        + known.primaryState().guaranteed()
                        + (isStable()
                                ? ""
                                : ", desired quorum is " + known.primaryState().desired())
                        + (hasMaintenanceInProgress() ? "; another server is being restarted or cloned" : ""))
                .orElse("the cluster has no primary");
    }
}
