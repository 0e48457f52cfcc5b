package dev.holdfast.model.replication;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The pending work of an N+1 cluster whose spares are activated through webhooks.
 *
 * @param takeovers the spares that are being activated, oldest first
 * @param rejoining the nodes that the service has not yet accepted again
 * @param hooks the hooks that are due and not known to have been called
 */
public record PendingSpareWork(List<Takeover> takeovers, List<Rejoin> rejoining, List<HookRun> hooks) {

    public static final PendingSpareWork NONE = new PendingSpareWork(List.of(), List.of(), List.of());

    public PendingSpareWork {
        takeovers = List.copyOf(takeovers);
        rejoining = List.copyOf(rejoining);
        hooks = List.copyOf(hooks);
    }

    /**
     * A spare that is being activated to replace a node.
     *
     * @param epoch epoch in which the activation started
     * @param spare node ID of the spare
     * @param replacedNode node that the spare replaces, if any
     * @param cause human-readable cause
     * @param step current step
     * @param since start time of the step
     * @param blocked reason that the step is overdue, if it is
     */
    public record Takeover(
            @Identity long epoch,
            @Identity NodeId spare,
            Optional<NodeId> replacedNode,
            String cause,
            Step step,
            Instant since,
            Optional<String> blocked) {

        public Takeover transitionTo(Step next, Instant now) {
            return new Takeover(epoch, spare, replacedNode, cause, next, now, Optional.empty());
        }

        public Takeover blockedBy(String reason) {
            return new Takeover(epoch, spare, replacedNode, cause, step, since, Optional.of(reason));
        }
    }

    /** The webhook call in progress. The spare receives no traffic until all steps have succeeded. */
    public enum Step {
        FENCING,
        PROMOTING,
        VERIFYING
    }

    /**
     * A node that must rejoin the service: a released spare, or a failed node that was to be fenced.
     *
     * @param epoch the epoch of the release or takeover
     * @param due when the node has finished draining; the webhook is not called earlier
     */
    public record Rejoin(@Identity NodeId node, @Identity long epoch, Instant due) {}

    public PendingSpareWork without(HookRun called) {
        return new PendingSpareWork(
                takeovers,
                rejoining,
                hooks.stream().filter(run -> !run.key().equals(called.key())).toList());
    }
}
