package dev.holdfast.model.replication;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.id.Identity;
import java.util.List;
import java.util.Optional;

/**
 * What a long operation needs from a cluster, or does to it. A hold never delays a failover.
 *
 * @param type what is needed or done
 * @param operation ID of the operation, whose end releases the hold
 * @param reason human-readable reason
 */
public record Hold(@Identity Type type, @Identity String operation, String reason) {

    /** The kinds of holds. */
    public enum Type {
        /** No switchover starts unless it is forced. The primary may restart in place. */
        KEEP_PRIMARY,
        /** Like {@code KEEP_PRIMARY}, and the primary does not restart either. */
        KEEP_RUNNING,
        /** Servers are being restarted from outside, so a parameter rollout restarts none and does not switch over. */
        EXTERNAL_RESTART,
        /** Clients cannot write, although the servers are healthy. This counts as an outage. */
        WRITES_PAUSED,
        /** The cluster is not meant to accept writes, so their rejection is no outage. */
        WRITES_FENCED,
        /** Standbys synchronize failover slots, unless {@code sync_replication_slots} is declared. */
        SYNCHRONIZE_SLOTS,
        /** A type that only a later version of Holdfast knows. It has no effect. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    /** Returns the first of the holds that forbids a switchover. */
    public static Optional<Hold> againstSwitchover(List<Hold> holds) {
        return againstRestart(holds).or(() -> find(holds, Type.KEEP_PRIMARY));
    }

    /** Returns the first of the holds that forbids a restart of the primary in place. */
    public static Optional<Hold> againstRestart(List<Hold> holds) {
        return find(holds, Type.KEEP_RUNNING);
    }

    /** Returns the first of the holds that has the type. */
    public static Optional<Hold> find(List<Hold> holds, Type type) {
        return holds.stream().filter(hold -> hold.type == type).findFirst();
    }

    /** Returns the rejection of a planned interruption of the primary that this hold forbids. */
    public Rejection toRejection() {
        return new Rejection(
                Rejection.Code.OPERATION_IN_PROGRESS,
                "operation " + operation + " holds the primary: " + reason + ". Wait for the operation"
                        + (type == Type.KEEP_PRIMARY ? ", restart the primary in place" : "")
                        + ", or accept that with force=true and a reason. A failover is still possible");
    }
}
