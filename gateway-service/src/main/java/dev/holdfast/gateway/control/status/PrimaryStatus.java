package dev.holdfast.gateway.control.status;

import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.OpenLoss;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The primary of a cluster as the status page shows it.
 *
 * @param since when the phase began
 * @param promise what holds in this phase, in words
 * @param claimed which standbys hold every acknowledged write, at least so many of them; empty for a cluster of which only its
 *     own software knows that
 * @param blocked why nothing is done although the primary may be lost
 * @param paused of this cluster alone
 * @param scheduled the switchover that is to begin at a time
 * @param openLosses former primaries that have to come back until it is known what was lost with them
 * @param durabilityRisks reasons why {@code claimed} may lack acknowledged writes
 */
record PrimaryStatus(
        FailoverPhase phase,
        Instant since,
        String promise,
        long epoch,
        NodeId primary,
        Optional<Synchronous> claimed,
        Optional<Blocked> blocked,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ScheduledSwitchover> scheduled,
        List<NodeId> openLosses,
        List<String> durabilityRisks) {

    /** @param remedy what an operator can do about it */
    record Blocked(Refusal.Code code, String reason, String remedy) {}

    PrimaryStatus {
        openLosses = List.copyOf(openLosses);
        durabilityRisks = List.copyOf(durabilityRisks);
    }

    /** Empty while there is none, or the cluster has none by its nature. */
    static Optional<PrimaryStatus> of(ClusterState.Members members) {
        boolean postgresql = members.cluster().settings().postgresql().isPresent();
        return members.primary().map(known -> of(known, postgresql));
    }

    private static PrimaryStatus of(ClusterPrimary known, boolean postgresql) {
        PrimaryRecord record = known.record();
        return new PrimaryStatus(
                record.phase(),
                record.since(),
                record.phase().promise(),
                record.number().epoch(),
                record.reign().primary(),
                postgresql ? Optional.of(record.reign().claimed()) : Optional.empty(),
                record.blocked()
                        .map(refusal -> new Blocked(refusal.code(), refusal.reason(), Remedy.of(refusal.code()))),
                known.paused(),
                known.scheduled(),
                record.possibleLosses().stream().map(OpenLoss::former).toList(),
                record.drift().durabilityRisks());
    }
}
