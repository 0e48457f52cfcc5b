package dev.holdfast.model.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.NodeRole;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored primary of an active-passive cluster.
 *
 * @param paused present while automatic failover is paused
 * @param scheduled the scheduled switchover
 * @param hooks the hooks that are due
 * @param redirect present if an upgrade holds or has moved the listeners
 * @param holds what unfinished operations need from the cluster
 * @param version the revision of the last change
 */
@RecordBuilder
public record ClusterPrimary(
        ClusterId cluster,
        PrimaryRecord record,
        Optional<Pause> paused,
        Optional<ScheduledSwitchover> scheduled,
        HookRuns hooks,
        Optional<ListenerRedirect> redirect,
        List<Hold> holds,
        Revision version)
        implements ClusterPrimaryBuilder.With {

    /**
     * Who paused automatic failover, and why.
     *
     * @param by user who paused failover
     * @param reason reason given for the pause
     * @param since start time of the pause
     */
    public record Pause(String by, String reason, @Identity Instant since) {}

    public ClusterPrimary {
        holds = List.copyOf(holds);
    }

    /** Creates an instance without a scheduled switchover or pending hooks. */
    public ClusterPrimary(ClusterId cluster, PrimaryRecord record, Optional<Pause> paused, Revision version) {
        this(cluster, record, paused, Optional.empty(), HookRuns.NONE, Optional.empty(), List.of(), version);
    }

    public NodeRole roleOf(NodeId node) {
        return record.primaryState().primary().equals(node) ? NodeRole.PRIMARY : NodeRole.STANDBY;
    }

    /** Returns the other cluster to which an upgrade has moved the listeners; empty if they lead to this one. */
    public Optional<ClusterId> servedBy() {
        return redirect.map(ListenerRedirect::to).filter(to -> !to.equals(cluster));
    }

    public ClusterPrimary with(PrimaryRecord next) {
        return withRecord(next);
    }
}
