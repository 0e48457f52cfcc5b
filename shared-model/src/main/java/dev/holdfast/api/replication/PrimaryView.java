package dev.holdfast.api.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The API representation of a cluster's primary.
 *
 * @param cluster cluster ID
 * @param epoch fencing epoch, which increases whenever the primary may change
 * @param phase failover phase. {@code STEADY} is normal operation.
 * @param since start time of the phase
 * @param primary the only node allowed to be primary in this epoch
 * @param confirmed whether the node has been observed as primary since its designation
 * @param guaranteed synchronous quorum guaranteed to hold every acknowledged write
 * @param desired synchronous quorum that PostgreSQL is configured to wait for
 * @param durability durability currently in effect
 * @param durabilityRisks reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none.
 * @param lease time that the primary may run without contact with a controller. Absent if it needs no lease.
 * @param pendingDataLossChecks former primaries that must rejoin before data loss can be measured
 * @param activeFailover failover or switchover in progress, if any
 * @param blocked reason that failover is blocked, if it is
 * @param pendingReinit nodes that must be reinitialized before they count as standbys
 * @param maintenanceTasks clones, restarts and parameter changes
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 * @param globalPause pause of automatic failover for all clusters. Absent unless paused.
 * @param scheduled scheduled switchover, if any
 * @param hooks pending hook calls, and hooks that rejected the switchover
 * @param warnings side effects of the request, such as logical replication slots that are lost. Empty in {@code GET}
 *     responses.
 * @param version revision of the last change to this resource
 */
public record PrimaryView(
        ClusterId cluster,
        long epoch,
        FailoverPhase phase,
        Instant since,
        NodeId primary,
        boolean confirmed,
        SyncQuorum guaranteed,
        SyncQuorum desired,
        Durability durability,
        List<String> durabilityRisks,
        Optional<Duration> lease,
        List<PendingDataLossCheck> pendingDataLossChecks,
        Optional<ActiveFailover> activeFailover,
        Optional<Rejection> blocked,
        Set<NodeId> pendingReinit,
        MaintenanceTasks maintenanceTasks,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ClusterPrimary.Pause> globalPause,
        Optional<ScheduledSwitchover> scheduled,
        List<HookRun> hooks,
        List<String> warnings,
        Revision version) {

    public PrimaryView {
        warnings = List.copyOf(warnings);
    }

    /** Returns the view of the primary and the global pause. */
    public static PrimaryView of(Optional<GlobalPause> globalPause, ClusterPrimary stored) {
        return of(globalPause, stored, List.of());
    }

    /** Returns the view for the response to a request that has side effects. */
    public static PrimaryView of(Optional<GlobalPause> globalPause, ClusterPrimary stored, List<String> warnings) {
        PrimaryRecord record = stored.record();
        PrimaryState state = record.primaryState();
        return new PrimaryView(
                stored.cluster(),
                record.fencingToken().epoch(),
                record.phase(),
                record.since(),
                state.primary(),
                state.confirmed(),
                state.guaranteed(),
                state.desired(),
                state.reliesOnLease() ? Durability.ASYNC : Durability.QUORUM,
                record.drift().durabilityRisks(),
                state.lease().map(PrimaryState.Lease::maxDuration),
                record.possibleDataLosses(),
                record.activeFailover(),
                record.blocked(),
                record.pendingReinit(),
                record.maintenanceTasks(),
                stored.paused(),
                globalPause.map(GlobalPause::pause),
                stored.scheduled(),
                stored.hooks().runs(),
                warnings,
                version(globalPause, stored));
    }

    /** Returns the latest revision that affects the view, including the global pause. */
    public static Revision version(Optional<GlobalPause> globalPause, ClusterPrimary stored) {
        return globalPause
                .map(GlobalPause::version)
                .filter(pause -> pause.isAfter(stored.version()))
                .orElse(stored.version());
    }
}
