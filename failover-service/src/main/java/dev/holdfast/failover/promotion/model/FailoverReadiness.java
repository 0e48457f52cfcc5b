package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Whether an automatic failover would succeed if the primary failed now, and what could be lost.
 *
 * @param status {@code READY} if an automatic failover would restore writes, {@code AT_RISK} if it would but there are
 *     warnings, otherwise {@code NOT_READY}
 * @param dataLoss acknowledged writes that the loss of the primary would cost. {@code POSSIBLE} applies to
 *     {@code ASYNC} durability.
 * @param candidate standby that would most likely be promoted. Absent if there is none.
 * @param summary human-readable result
 * @param conditions blocking conditions, followed by warnings
 * @param failureDomains effect of losing each region and zone that has a node of the cluster, an observer or a store
 *     node
 */
public record FailoverReadiness(
        Status status,
        DataLoss dataLoss,
        Optional<NodeId> candidate,
        String summary,
        List<Condition> conditions,
        List<SiteLoss> failureDomains) {

    public FailoverReadiness {
        conditions = List.copyOf(conditions);
        failureDomains = List.copyOf(failureDomains);
    }

    public FailoverReadiness withFailureDomains(List<SiteLoss> losses) {
        return new FailoverReadiness(status, dataLoss, candidate, summary, conditions, losses);
    }

    /** The overall result. */
    public enum Status {
        READY,
        /** A failover would restore writes, but there are warnings. */
        AT_RISK,
        /** A failover would not start, or would not restore writes. */
        NOT_READY
    }

    /** The acknowledged writes that the loss of the primary would cost. */
    public enum DataLoss {
        NONE,
        /** No remaining standby has to confirm commits, so the most recent writes could be lost. */
        POSSIBLE,
        /** There is no evidence either way. */
        UNKNOWN
    }

    /**
     * An obstacle or a warning.
     *
     * @param type kind of condition
     * @param blocking whether the condition makes the status {@code NOT_READY}
     * @param node affected node. Absent if the condition concerns the whole cluster.
     * @param reason human-readable observation
     * @param remedy what an operator can do about it
     */
    public record Condition(ConditionType type, boolean blocking, Optional<NodeId> node, String reason, String remedy) {

        public static Condition of(ConditionType type, Optional<NodeId> node, String reason) {
            return new Condition(type, type.blocking, node, reason, type.remedy);
        }
    }

    /** The kinds of conditions. */
    public enum ConditionType {
        STALE_RECORD(
                true,
                "Make sure that no other control plane manages the cluster, then run `holdfast unblock CLUSTER`."),
        RESTORE_IN_PROGRESS(true, "Wait, and follow its progress with `holdfast get restores`."),
        FAILOVER_IN_PROGRESS(true, "Wait, and follow its progress with `holdfast status`."),
        PAUSED(true, "Run `holdfast resume CLUSTER`, or `holdfast resume --all` if all clusters are paused."),
        NO_OBSERVER_QUORUM(true, "Start a majority of the observers, and check their network path to the primary."),
        BACKOFF(true, "Fix the cause of the aborted attempt. The next one starts automatically."),
        FLAPPING(true, "Find out why the primary keeps failing, then run `holdfast unblock CLUSTER`."),
        TOO_FEW_STANDBYS(true, "Start a standby and its agent, and wait until it has caught up."),
        NO_CANDIDATE(true, "Enable a standby, or remove its nofailover tag."),
        LAG_ABOVE_MAXIMUM(true, "Reduce the replication lag, or raise failover.maximumLagOnFailover."),
        NO_STANDBY_AFTER_FAILOVER(
                true,
                "Add or start a standby, or set failover.onStandbyLoss to DEGRADE. After a failover, `holdfast degrade CLUSTER --reason TEXT` accepts writes without one."),
        STANDBY_MISCONFIGURED(true, "Fix the fault that the reason names. The condition clears within seconds."),
        PRIMARY_MISCONFIGURED(false, "Fix the fault that the reason names. The condition clears within seconds."),
        CONNECTIONS_EXHAUSTED(
                false, "End idle sessions, or raise max_connections. Do not let applications connect as a superuser."),
        AUDIT_FAILED(false, "Fix the error in the reason. Until then, the node's durability settings are unknown."),
        AHEAD_OF_PRIMARY(
                false,
                "Copy the node's data directory. Then fail over to it, or reinitialize it to discard its writes."),
        SUBSCRIPTIONS_AT_RISK(
                false,
                "Set synchronous_commit = on for each subscription, and compare its tables with the publisher after an unplanned failover."),
        PRIMARY_UNAVAILABLE(false, "Start the primary's agent or repair the network path to it, and check its log."),
        PARAMETERS_REJECTED(false, "Correct parameters in the cluster declaration."),
        DRIFT(false, "Undo the change that the reason names."),
        COMMAND_FAILING(false, "Fix the error in the reason. The command is retried automatically."),
        TASK_FAILING(false, "Fix the error in the reason. The agent retries the task automatically."),
        CLOCK_SKEW(false, "Synchronize the clocks of the node and the store, as the runbook clock-skew describes."),
        UNKNOWN_PROBLEM(false, "Fix the problem in the reason. Upgrade failover-service to the version of the agent."),
        DURABILITY_WEAKENED(false, "Undo the change that the reason names."),
        FAILURE_DOMAIN_DEGRADED(false, "Start a standby in another zone or region, and wait until it has caught up."),
        FAILURE_DOMAIN_AT_RISK(
                false, "Declare failover.failureDomain, and keep enough enabled standbys in other zones or regions."),
        STORAGE_STALLED(false, "Check the node's disks and file systems."),
        STANDBY_UNAVAILABLE(false, "Start the node and its agent, or remove it from the cluster."),
        REJOIN_FAILING(false, "Fix the error in the reason, or reinitialize the node."),
        STANDBY_DELAYED(false, "Remove recovery_min_apply_delay if the node should count toward the quorum."),
        REPLAY_BACKLOG(false, "Check the standby's disk and network, and queries that conflict with replay."),
        DATA_MISSING(false, "Mount the node's volume, or fix the error in the reason."),
        REPLICATION_SLOT(false, "Reconnect the slot's client, or drop the slot with pg_drop_replication_slot."),
        FAILOVER_SLOTS_MISSING(
                false,
                "Create the slots again and resynchronize their consumers. If they are no longer needed, run `holdfast unblock CLUSTER`."),
        PHYSICAL_SLOTS_LOST(false, "Let each slot's client create it again after a failover, or drop unused slots."),
        LOGICAL_SLOTS_LOST(
                false,
                "On PostgreSQL 17 or later, create the slots with failover = true and set sync_replication_slots to on. Otherwise, recreate them after a failover.");

        private final boolean blocking;

        private final String remedy;

        ConditionType(boolean blocking, String remedy) {
            this.blocking = blocking;
            this.remedy = remedy;
        }
    }
}
