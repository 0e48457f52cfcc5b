package dev.holdfast.api.replication;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.Hold;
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
import java.util.Map;
import java.util.Objects;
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
 * @param restarts latest requested restart of each node, sorted by node
 * @param paused pause of automatic failover for this cluster. Absent unless paused.
 * @param globalPause pause of automatic failover for all clusters. Absent unless paused.
 * @param scheduled scheduled switchover, if any
 * @param hooks pending hook calls, and hooks that rejected the switchover
 * @param holds what unfinished operations need from the cluster. Empty if there are none.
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
        List<NodeId> pendingDataLossChecks,
        Optional<FailoverProgress> activeFailover,
        Optional<Rejection> blocked,
        Set<NodeId> pendingReinit,
        List<RestartProgress> restarts,
        Optional<ClusterPrimary.Pause> paused,
        Optional<ClusterPrimary.Pause> globalPause,
        Optional<ScheduledSwitchover> scheduled,
        List<PendingHook> hooks,
        List<Hold> holds,
        List<String> warnings,
        Revision version) {

    /**
     * A failover or switchover in progress.
     *
     * @param kind how it was started
     * @param formerPrimary the primary when it started
     * @param startedAt when it started
     * @param cause why it was started
     * @param target the candidate that the operator requested, if any
     * @param allowDataLoss the operator's reason for accepting possible data loss, if any
     */
    public record FailoverProgress(
            ActiveFailover.Kind kind,
            NodeId formerPrimary,
            Instant startedAt,
            String cause,
            Optional<NodeId> target,
            Optional<String> allowDataLoss) {}

    /**
     * A requested restart of a PostgreSQL server.
     *
     * @param node the node of the server
     * @param by who requested it
     * @param state its progress
     * @param detail why it was aborted; otherwise empty
     */
    public record RestartProgress(NodeId node, String by, MaintenanceTasks.Restart.State state, String detail) {

        static RestartProgress of(NodeId node, MaintenanceTasks.Restart restart) {
            return new RestartProgress(node, restart.by(), restart.state(), restart.detail());
        }
    }

    /**
     * A hook that is due, or that has rejected a switchover.
     *
     * @param failover the ID of the failover
     * @param hook the name of the hook
     * @param when whether it runs before or after the failover
     * @param rejectionReason why it rejected the switchover; absent while it has not responded
     */
    public record PendingHook(String failover, String hook, FailoverHook.When when, Optional<String> rejectionReason) {}

    public PrimaryView {
        // An earlier version does not send the field.
        holds = List.copyOf(Objects.requireNonNullElse(holds, List.of()));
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
                record.possibleDataLosses().stream()
                        .map(PendingDataLossCheck::formerPrimary)
                        .toList(),
                record.activeFailover()
                        .map(failover -> new FailoverProgress(
                                failover.kind(),
                                failover.formerPrimary(),
                                failover.startedAt(),
                                failover.cause(),
                                failover.target(),
                                failover.allowDataLoss())),
                record.blocked(),
                record.pendingReinit(),
                record.maintenanceTasks().restarts().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(restart -> RestartProgress.of(restart.getKey(), restart.getValue()))
                        .toList(),
                stored.paused(),
                globalPause.map(GlobalPause::pause),
                stored.scheduled(),
                stored.hooks().runs().stream()
                        .map(run -> new PendingHook(run.failover(), run.hook(), run.when(), run.rejectionReason()))
                        .toList(),
                stored.holds(),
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
