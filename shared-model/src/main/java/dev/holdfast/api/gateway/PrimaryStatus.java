package dev.holdfast.api.gateway;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The primary of a cluster.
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
 * @param servedBy cluster to which an upgrade has moved the listeners. Absent if they lead to this cluster.
 * @param holds what unfinished operations need from the cluster. Empty if there are none.
 */
public record PrimaryStatus(
        FailoverPhase phase,
        Instant since,
        String phaseDescription,
        long epoch,
        NodeId primary,
        Optional<SyncQuorum> guaranteed,
        Optional<Blocked> blocked,
        Optional<PauseStatus> paused,
        Optional<ScheduledSwitchover> scheduled,
        List<NodeId> pendingDataLossChecks,
        List<String> durabilityRisks,
        Optional<ClusterId> servedBy,
        List<Hold> holds) {

    /**
     * The reason why failover is blocked.
     *
     * @param code machine-readable reason
     * @param reason human-readable reason
     * @param remedy suggested operator action
     */
    public record Blocked(Rejection.Code code, String reason, String remedy) {}

    public PrimaryStatus {
        pendingDataLossChecks = List.copyOf(pendingDataLossChecks);
        durabilityRisks = List.copyOf(durabilityRisks);
        // An earlier version does not send the field.
        holds = List.copyOf(Objects.requireNonNullElse(holds, List.of()));
    }
}
