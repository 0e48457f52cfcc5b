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
 * @param since when the phase began
 * @param phaseDescription a human-readable description of the phase
 * @param guaranteed the standbys, and how many of them, that are guaranteed to have every acknowledged write; empty if
 *     the cluster is not PostgreSQL
 * @param blocked why failover is blocked although the primary may be down
 * @param paused the pause of this cluster, regardless of the global pause
 * @param scheduled the scheduled switchover
 * @param pendingDataLossChecks former primaries that must return before their data loss can be measured
 * @param durabilityRisks reasons why the {@code guaranteed} standbys may lack acknowledged writes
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
     * @param remedy the recommended operator action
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
