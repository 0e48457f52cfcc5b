package dev.holdfast.model.replication;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.NodeId;
import java.util.Optional;

/**
 * A pending hook call and its payload.
 *
 * @param failover the ID of the failover, made of the cluster and the epoch in which it started
 * @param hook the name of the hook
 * @param epoch the epoch in which the hook became due
 * @param from the primary when the failover started; for a spare activation, the replaced node, if any
 * @param to the new primary, or before the failover the requested target, if any; for a spare activation, the spare
 * @param reason why the failover was started
 * @param rejectionReason why the hook rejected the switchover; if present, the call has finished
 */
public record HookRun(
        String failover,
        String hook,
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
