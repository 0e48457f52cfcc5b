package dev.holdfast.model.replication;

/** Recommended operator actions for a blocked failover. See {@code docs/concepts/failover.md}. */
public final class BlockedFailoverRemedies {

    private static final String ALLOW_DATA_LOSS_HINT =
            "As a last resort, the runbook describes `holdfast failover CLUSTER --allow-data-loss`.";

    private BlockedFailoverRemedies() {}

    public static String forCode(Rejection.Code code) {
        return switch (code) {
            case PAUSED -> "Resume automatic failover, or fail over manually.";
            case VERDICT_UNKNOWN ->
                "Start the missing observers. If you know that the primary is down, fail over manually.";
            case PRIMARY_STILL_SERVING ->
                "Check the network between the observers and the primary. "
                        + "If clients cannot reach it either, fail over manually.";
            case STALE_RECORD ->
                "The store is behind the agents: it was restored from a backup, or another control plane "
                        + "manages this cluster. See STALE_RECORD in docs/concepts/failover.md.";
            case RESTORE_IN_PROGRESS -> "Wait for the restore. If it has failed, start another one.";
            case TOO_FEW_STANDBYS ->
                "Start or resume the agents and servers that the reason names. The failover then continues automatically,"
                        + " and loses no data. `holdfast doctor` shows the state of each.";
            case NO_CANDIDATE ->
                "Start or enable a standby, or remove its nofailover tag. "
                        + "The failover then continues automatically. " + ALLOW_DATA_LOSS_HINT;
            case CANDIDATE_BEHIND ->
                "Start the node that has the missing WAL, so that an eligible standby can stream it. "
                        + ALLOW_DATA_LOSS_HINT;
            case FORKED_TIMELINE ->
                "Find out why a standby was promoted to a different timeline. "
                        + "It is rewound or cloned once there is a primary.";
            case FLAPPING -> "Investigate the repeated primary failures, then acknowledge the flapping.";
            case RECENTLY_ABORTED -> "Wait for the automatic retry, or fail over manually.";
            case LEASE_NOT_EXPIRED -> "Wait. The failover continues when the lease of the old primary expires.";
            case NOT_FENCED ->
                "Check the response of the fence hook in the failover-service log. " + ALLOW_DATA_LOSS_HINT;
            case LAG_ABOVE_MAXIMUM ->
                "Start the old primary, which has the writes that the standby lacks. " + ALLOW_DATA_LOSS_HINT;
            case VERIFICATION_FAILED ->
                "Check the log of the new primary for disk, memory or synchronous replication "
                        + "problems. Verification is retried.";
            case SLOTS_NOT_SYNCHRONIZED -> "Let the consumers of the failover slots catch up, and retry.";
            case PRIMARY_UNHEALTHY ->
                "Repair the primary or its agent, and retry. Use a failover only if its server has failed.";
            case OPERATION_IN_PROGRESS, SCHEDULE_MISSED, AGENT_UNREACHABLE, POINT_OF_NO_RETURN, UNKNOWN ->
                "Wait, check the cluster state, and retry.";
            case STALE_EPOCH, REASON_MISSING, NO_FAILOVER_IN_PROGRESS, NODE_IS_PRIMARY ->
                "Check the request against the current cluster state.";
        };
    }
}
