package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeRole;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored primary of an active-passive cluster.
 *
 * @param paused present while automatic failover is paused
 * @param scheduled the scheduled switchover
 * @param hooks the hooks that are due
 * @param version the revision of the last change
 */
public record ClusterPrimary(
        ClusterId cluster,
        PrimaryRecord record,
        Optional<Pause> paused,
        Optional<ScheduledSwitchover> scheduled,
        HookRuns hooks,
        Revision version) {

    public ClusterPrimary {
        // Absent in JSON written by an older version.
        hooks = requireNonNullElse(hooks, HookRuns.NONE);
    }

    /** Who paused automatic failover, and why. */
    public record Pause(String by, String reason, Instant since) {}

    /** Creates an instance without a scheduled switchover or pending hooks. */
    public ClusterPrimary(ClusterId cluster, PrimaryRecord record, Optional<Pause> paused, Revision version) {
        this(cluster, record, paused, Optional.empty(), HookRuns.NONE, version);
    }

    public NodeRole roleOf(NodeId node) {
        return record.primaryState().primary().equals(node) ? NodeRole.PRIMARY : NodeRole.STANDBY;
    }

    public ClusterPrimary with(PrimaryRecord next) {
        return new ClusterPrimary(cluster, next, paused, scheduled, hooks, version);
    }

    public ClusterPrimary withPaused(Optional<Pause> next) {
        return new ClusterPrimary(cluster, record, next, scheduled, hooks, version);
    }

    public ClusterPrimary withScheduled(Optional<ScheduledSwitchover> next) {
        return new ClusterPrimary(cluster, record, paused, next, hooks, version);
    }

    public ClusterPrimary withVersion(Revision newVersion) {
        return new ClusterPrimary(cluster, record, paused, scheduled, hooks, newVersion);
    }

    public ClusterPrimary withHooks(HookRuns next) {
        return new ClusterPrimary(cluster, record, paused, scheduled, next, version);
    }
}
