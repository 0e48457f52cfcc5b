package dev.holdfast.gateway.control.status;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The primary of a cluster, as shown on the console.
 *
 * @param phase failover phase. {@code STEADY} is normal operation.
 * @param since start time of the phase
 * @param phaseDescription guarantee that holds in the current phase
 * @param epoch fencing epoch
 * @param primary node ID of the primary
 * @param guaranteed synchronous quorum guaranteed to hold every acknowledged write. Absent for webhook clusters.
 * @param blocked reason that failover is blocked, if it is
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 * @param scheduled scheduled switchover, if any
 * @param pendingDataLossChecks former primaries that must rejoin before data loss can be measured
 * @param durabilityRisks reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none.
 */
record PrimaryStatus(
        FailoverPhase phase,
        Instant since,
        String phaseDescription,
        long epoch,
        NodeId primary,
        Optional<SyncQuorum> guaranteed,
        Optional<Blocked> blocked,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ScheduledSwitchover> scheduled,
        List<NodeId> pendingDataLossChecks,
        List<String> durabilityRisks) {

    /**
     * The reason why failover is blocked.
     *
     * @param code machine-readable reason
     * @param reason human-readable reason
     * @param remedy suggested operator action
     */
    record Blocked(Rejection.Code code, String reason, String remedy) {}

    PrimaryStatus {
        pendingDataLossChecks = List.copyOf(pendingDataLossChecks);
        durabilityRisks = List.copyOf(durabilityRisks);
    }

    /** Returns empty if the cluster has no primary yet, or is not active-passive. */
    static Optional<PrimaryStatus> of(ClusterSnapshot snapshot) {
        boolean postgresql = snapshot.cluster().settings().postgresql().isPresent();
        return snapshot.primary().map(stored -> of(stored, postgresql));
    }

    private static PrimaryStatus of(ClusterPrimary stored, boolean postgresql) {
        PrimaryRecord record = stored.record();
        return new PrimaryStatus(
                record.phase(),
                record.since(),
                record.phase().description(),
                record.fencingToken().epoch(),
                record.primaryState().primary(),
                postgresql ? Optional.of(record.primaryState().guaranteed()) : Optional.empty(),
                record.blocked()
                        .map(rejection -> new Blocked(
                                rejection.code(),
                                rejection.reason(),
                                BlockedFailoverRemedies.forCode(rejection.code()))),
                stored.paused(),
                stored.scheduled(),
                record.possibleDataLosses().stream()
                        .map(PendingDataLossCheck::formerPrimary)
                        .toList(),
                record.drift().durabilityRisks());
    }
}
