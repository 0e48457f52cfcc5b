package dev.holdfast.model.replication;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * A pending hook call and its payload.
 *
 * @param failover failover ID, made of the cluster and the epoch in which the failover started
 * @param hook hook name
 * @param when whether the hook runs before or after the failover
 * @param outcome failover status reported to the hook
 * @param kind kind of role change
 * @param epoch epoch in which the hook became due
 * @param phase failover phase reported to the hook
 * @param from previous primary, or the node that a spare replaces
 * @param to new primary, requested candidate or activated spare
 * @param reason cause of the failover
 * @param rejectionReason reason that the hook rejected the switchover, if it did
 */
public record HookRun(
        @Identity String failover,
        @Identity String hook,
        FailoverHook.When when,
        Outcome outcome,
        ActiveFailover.Kind kind,
        long epoch,
        FailoverPhase phase,
        Optional<NodeId> from,
        Optional<NodeId> to,
        String reason,
        Optional<String> rejectionReason) {

    /** The status of the failover that is reported to the hook. */
    public enum Outcome {
        STARTED,
        COMPLETED,
        CANCELLED,
        ABORTED
    }

    /** Returns a key that is unique to this run and the same for all of its attempts. */
    public String key() {
        return failover + "-" + hook;
    }

    public HookRun withRejection(String rejection) {
        return new HookRun(failover, hook, when, outcome, kind, epoch, phase, from, to, reason, Optional.of(rejection));
    }
}
