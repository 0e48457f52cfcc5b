package dev.holdfast.model.replication;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.NodeRole;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored primary of an active-passive cluster.
 *
 * @param paused present while automatic failover is paused
 * @param scheduled the scheduled switchover
 * @param hooks the hooks that are due
 * @param redirect present if an upgrade holds or has moved the listeners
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

    /** Creates an instance without a scheduled switchover or pending hooks. */
    public ClusterPrimary(ClusterId cluster, PrimaryRecord record, Optional<Pause> paused, Revision version) {
        this(cluster, record, paused, Optional.empty(), HookRuns.NONE, Optional.empty(), version);
    }

    public NodeRole roleOf(NodeId node) {
        return record.primaryState().primary().equals(node) ? NodeRole.PRIMARY : NodeRole.STANDBY;
    }

    public ClusterPrimary with(PrimaryRecord next) {
        return withRecord(next);
    }
}
