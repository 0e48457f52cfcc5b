package dev.holdfast.model.replication;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.id.Identity;

/**
 * The reason why an action is not taken, as a code and a human-readable message.
 *
 * @param code machine-readable reason
 * @param reason human-readable reason
 */
public record Rejection(@Identity Code code, String reason) {

    public enum Code {
        PAUSED,
        VERDICT_UNKNOWN,
        /** The observers consider the primary UNHEALTHY, but its own agent reports that it is serving. */
        PRIMARY_STILL_SERVING,
        /** The request requires a responsive primary. */
        PRIMARY_UNHEALTHY,
        TOO_FEW_STANDBYS,
        NO_CANDIDATE,
        CANDIDATE_BEHIND,
        FORKED_TIMELINE,
        FLAPPING,
        RECENTLY_ABORTED,
        LEASE_NOT_EXPIRED,
        /** The fence hook has not responded with success. */
        NOT_FENCED,
        LAG_ABOVE_MAXIMUM,
        /** The candidate of a switchover is not known to have every failover slot. */
        SLOTS_NOT_SYNCHRONIZED,
        VERIFICATION_FAILED,
        OPERATION_IN_PROGRESS,
        STALE_EPOCH,
        /** Agents have accepted higher fencing tokens than the store has recorded. */
        STALE_RECORD,
        /** A restore has stopped the servers to replace their data. */
        RESTORE_IN_PROGRESS,
        /** A scheduled action could not be started in time. */
        SCHEDULE_MISSED,
        REASON_MISSING,
        POINT_OF_NO_RETURN,
        NO_FAILOVER_IN_PROGRESS,
        /** The request applies only to standbys. */
        NODE_IS_PRIMARY,
        /** The request requires a reachable agent. */
        AGENT_UNREACHABLE,
        /** A code that only a later version of Holdfast knows. The reason still applies. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    @Override
    public String toString() {
        return code + ": " + reason;
    }
}
