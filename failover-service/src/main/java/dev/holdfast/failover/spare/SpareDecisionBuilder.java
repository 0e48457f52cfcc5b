package dev.holdfast.failover.spare;

import dev.holdfast.failover.spare.SpareDecision.Event;
import dev.holdfast.failover.spare.SpareSnapshot.PendingRequest;
import dev.holdfast.failover.webhook.WebhookClient.Response;
import dev.holdfast.model.hook.FailoverHook.When;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy.Timing;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.ClusterSpares.Activation;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PendingSpareWork.Rejoin;
import dev.holdfast.model.replication.PendingSpareWork.Step;
import dev.holdfast.model.replication.PendingSpareWork.Takeover;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the next stored state of a cluster's spares, and records an event for every change.
 *
 * <p>If webhooks activate spares, a spare receives traffic only after its takeover has completed all steps: fence the
 * failed node, promote the spare, and verify it.
 */
final class SpareDecisionBuilder {

    private final SpareSnapshot snapshot;
    private final List<Activation> active;
    private final List<Takeover> takeovers;
    private final List<Rejoin> rejoining;
    private final List<HookRun> hooks;
    private final List<Event> events = new ArrayList<>();
    private long epoch;

    SpareDecisionBuilder(SpareSnapshot snapshot) {
        ClusterSpares stored = snapshot.stored();
        this.snapshot = snapshot;
        this.active = new ArrayList<>(stored.active());
        this.takeovers = new ArrayList<>(stored.pendingWork().takeovers());
        this.rejoining = new ArrayList<>(stored.pendingWork().rejoining());
        this.hooks = new ArrayList<>(stored.pendingWork().hooks());
        this.epoch = stored.epoch();
    }

    List<Activation> activeSpares() {
        return List.copyOf(active);
    }

    List<Takeover> takeovers() {
        return List.copyOf(takeovers);
    }

    SpareDecision build(int shortfall) {
        ClusterSpares stored = snapshot.stored();
        return new SpareDecision(
                new ClusterSpares(
                        stored.cluster(),
                        epoch,
                        active,
                        shortfall,
                        stored.failing(),
                        stored.paused(),
                        new PendingSpareWork(takeovers, rejoining, hooks),
                        stored.version()),
                events);
    }

    /** Activates a spare, either immediately or after the managed service has completed the takeover. */
    void startTakeover(NodeId spare, Optional<NodeId> replacedNode, String cause) {
        epoch++;
        Takeover takeover =
                new Takeover(epoch, spare, replacedNode, cause, Step.FENCING, snapshot.now(), Optional.empty());
        if (snapshot.service().webhook().isEmpty()) {
            activate(takeover);
            return;
        }
        rejoining.removeIf(rejoin -> rejoin.node().equals(spare));
        snapshot.pendingRequest(takeover).ifPresent(fence -> scheduleRejoin(fence.node(), epoch, snapshot.now()));
        takeovers.add(takeover);
        addEvent(
                EventType.FAILOVER_STARTED,
                takeover,
                "Activating spare " + spare + replacementSuffix(takeover) + ": " + cause);
        scheduleHooks(When.BEFORE, Outcome.STARTED, takeover);
        advance(takeover);
    }

    /** Advances past the completed steps, and reports once if a step exceeds its timeout. */
    void advance(Takeover takeover) {
        Optional<PendingRequest> pending = snapshot.pendingRequest(takeover);
        if (pending.isPresent()) {
            blockIfOverdue(takeover, pending.get());
            return;
        }
        NodeId spare = takeover.spare();
        switch (takeover.step()) {
            case FENCING -> {
                Takeover next = replace(takeover, takeover.transitionTo(Step.PROMOTING, snapshot.now()));
                addEvent(
                        EventType.FAILOVER_PROMOTING,
                        next,
                        "Requesting promotion of spare " + spare + replacementSuffix(next));
                advance(next);
            }
            case PROMOTING -> {
                Takeover next = replace(takeover, takeover.transitionTo(Step.VERIFYING, snapshot.now()));
                addEvent(
                        EventType.FAILOVER_VERIFYING,
                        next,
                        "The promote webhook succeeded for spare " + spare + "; verifying it");
                advance(next);
            }
            case VERIFYING -> {
                takeovers.remove(takeover);
                activate(takeover);
                addEvent(
                        EventType.FAILOVER_COMPLETED,
                        takeover,
                        "Spare " + spare + " is serving" + replacementSuffix(takeover));
                scheduleHooks(When.AFTER, Outcome.COMPLETED, takeover);
            }
        }
    }

    private void activate(Takeover takeover) {
        active.add(new Activation(takeover.spare(), snapshot.now(), originalNode(takeover)));
        addEvent(EventType.SPARE_ACTIVATED, takeover, takeover.spare() + " is now active: " + takeover.cause());
    }

    /** A spare that replaces an active spare is recorded as replacing the same original node. */
    private Optional<NodeId> originalNode(Takeover takeover) {
        return active.stream()
                .filter(activation -> takeover.replacedNode().equals(Optional.of(activation.spare())))
                .findFirst()
                .map(Activation::replacedNode)
                .orElse(takeover.replacedNode());
    }

    private void blockIfOverdue(Takeover takeover, PendingRequest pending) {
        Optional<Response> response = snapshot.service().response(pending);
        Instant deadline = takeover.since().plus(timeout(takeover.step()));
        if (takeover.blocked().isEmpty()
                && response.isPresent()
                && !snapshot.now().isBefore(deadline)) {
            String reason = pending.action() + " of " + pending.node() + ": "
                    + response.get().detail();
            Takeover blocked = replace(takeover, takeover.blockedBy(reason));
            addEvent(
                    EventType.FAILOVER_BLOCKED,
                    blocked,
                    "Activation of spare " + takeover.spare() + " is blocked: " + reason);
        }
    }

    private Duration timeout(Step step) {
        // Requests can be pending only if webhooks are configured.
        Timing timing = snapshot.service().webhook().orElseThrow().timing();
        return switch (step) {
            case FENCING -> timing.fence();
            case PROMOTING -> timing.promote();
            case VERIFYING -> timing.verify();
        };
    }

    private Takeover replace(Takeover before, Takeover after) {
        takeovers.set(takeovers.indexOf(before), after);
        return after;
    }

    /** Aborts the takeover without activating the spare. */
    void abort(Takeover takeover, String reason) {
        takeovers.remove(takeover);
        if (takeover.step() != Step.FENCING) {
            scheduleRejoin(takeover.spare(), takeover.epoch(), snapshot.now());
        }
        addEvent(
                EventType.FAILOVER_ABORTED,
                takeover,
                "Aborted activation of spare " + takeover.spare() + ": " + reason);
        scheduleHooks(When.AFTER, Outcome.ABORTED, takeover);
    }

    void release(Activation activation, String reason) {
        epoch++;
        NodeId spare = activation.spare();
        active.remove(activation);
        scheduleRejoin(spare, epoch, snapshot.now().plus(snapshot.service().drainTimeout()));
        addEvent(EventType.SPARE_RELEASED, spare, "Released spare " + spare + ": " + reason, Map.of());
    }

    /** Schedules a rejoin of the node if the service has a rejoin hook. */
    private void scheduleRejoin(NodeId node, long since, Instant due) {
        Rejoin rejoin = new Rejoin(node, since, due);
        if (snapshot.pendingRequest(rejoin).isPresent()) {
            rejoining.removeIf(older -> older.node().equals(node));
            rejoining.add(rejoin);
        }
    }

    /** Removes the rejoins that have completed or are no longer needed. */
    void completeRejoins() {
        for (Rejoin rejoin : List.copyOf(rejoining)) {
            if (snapshot.pendingRequest(rejoin).isEmpty()) {
                NodeId node = rejoin.node();
                rejoining.remove(rejoin);
                boolean hasResponse =
                        snapshot.service().response(PendingRequest.of(rejoin)).isPresent();
                addEvent(
                        EventType.NODE_REJOINED,
                        node,
                        hasResponse
                                ? "Node " + node + " rejoined the service"
                                : "Rejoin of " + node + " is no longer requested",
                        Map.of(
                                "failover",
                                failoverId(rejoin.epoch()),
                                "kind",
                                ActiveFailover.Kind.SPARE_ACTIVATION.name()));
            }
        }
    }

    /** Adds an event about the whole cluster. */
    void addEvent(EventType type, String message) {
        events.add(new Event(type, Optional.empty(), message, Map.of()));
    }

    private void addEvent(EventType type, NodeId node, String message, Map<String, String> evidence) {
        events.add(new Event(type, Optional.of(node), message, evidence));
    }

    private void addEvent(EventType type, Takeover takeover, String message) {
        Map<String, String> evidence = new HashMap<>();
        evidence.put("failover", failoverId(takeover.epoch()));
        evidence.put("kind", ActiveFailover.Kind.SPARE_ACTIVATION.name());
        evidence.put("operation", ActiveFailover.Kind.SPARE_ACTIVATION + ", " + takeover.cause());
        takeover.replacedNode().ifPresent(replacedNode -> evidence.put("formerPrimary", replacedNode.value()));
        addEvent(type, takeover.spare(), message, evidence);
    }

    private String failoverId(long startEpoch) {
        return FailoverIds.of(snapshot.stored().cluster(), startEpoch);
    }

    private static String replacementSuffix(Takeover takeover) {
        return takeover.replacedNode()
                .map(replacedNode -> " in place of " + replacedNode)
                .orElse("");
    }

    private void scheduleHooks(When when, Outcome outcome, Takeover takeover) {
        snapshot.service().webhook().map(WebhookSettings::hooks).orElse(List.of()).stream()
                .filter(hook -> hook.when() == when)
                .map(hook -> new HookRun(
                        failoverId(takeover.epoch()),
                        hook.name(),
                        when,
                        outcome,
                        ActiveFailover.Kind.SPARE_ACTIVATION,
                        takeover.epoch(),
                        when == When.BEFORE ? FailoverPhase.FENCING : FailoverPhase.STEADY,
                        takeover.replacedNode(),
                        Optional.of(takeover.spare()),
                        takeover.cause(),
                        Optional.empty()))
                .forEach(hooks::add);
    }
}
