package dev.holdfast.failover.spare;

import dev.holdfast.failover.spare.SpareDecision.Event;
import dev.holdfast.failover.spare.SpareSnapshot.Question;
import dev.holdfast.failover.webhook.ServiceCalls.Answer;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.ClusterSpares.Activation;
import dev.holdfast.model.replication.FailoverHook.When;
import dev.holdfast.model.replication.FailoverIds;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverPolicy.Timing;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRun.Outcome;
import dev.holdfast.model.replication.SpareWork;
import dev.holdfast.model.replication.SpareWork.Rejoin;
import dev.holdfast.model.replication.SpareWork.Step;
import dev.holdfast.model.replication.SpareWork.Takeover;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is to be stored of a cluster's spares, in the making. Whatever changes it is told by an event.
 *
 * <p>Where webhooks activate spares, one takes traffic once its takeover has come through all steps: the lost node is fenced, the
 * spare is promoted, and that is verified.
 */
final class SpareDraft {

    private final SpareSnapshot snapshot;
    private final List<Activation> active;
    private final List<Takeover> takeovers;
    private final List<Rejoin> rejoining;
    private final List<HookRun> hooks;
    private final List<Event> events = new ArrayList<>();
    private long epoch;

    /** As it is stored. */
    SpareDraft(SpareSnapshot snapshot) {
        ClusterSpares stored = snapshot.stored();
        this.snapshot = snapshot;
        this.active = new ArrayList<>(stored.active());
        this.takeovers = new ArrayList<>(stored.work().takeovers());
        this.rejoining = new ArrayList<>(stored.work().rejoining());
        this.hooks = new ArrayList<>(stored.work().hooks());
        this.epoch = stored.epoch();
    }

    List<Activation> active() {
        return List.copyOf(active);
    }

    List<Takeover> takeovers() {
        return List.copyOf(takeovers);
    }

    SpareDecision decision(int lacking) {
        ClusterSpares stored = snapshot.stored();
        return new SpareDecision(
                new ClusterSpares(
                        stored.cluster(),
                        epoch,
                        active,
                        lacking,
                        stored.paused(),
                        new SpareWork(takeovers, rejoining, hooks),
                        stored.version()),
                events);
    }

    /**
     * Has a spare take traffic: at once, or when the service has seen to it.
     *
     * @param lost whose place it takes, if it is anybody's
     */
    void call(NodeId spare, Optional<NodeId> lost, String cause) {
        epoch++;
        Takeover takeover = new Takeover(epoch, spare, lost, cause, Step.FENCING, snapshot.now(), Optional.empty());
        if (snapshot.service().webhook().isEmpty()) {
            activate(takeover);
            return;
        }
        rejoining.removeIf(rejoin -> rejoin.node().equals(spare));
        snapshot.owedTo(takeover).ifPresent(fence -> rejoinLater(fence.node(), epoch, snapshot.now()));
        takeovers.add(takeover);
        tell(EventType.FAILOVER_STARTED, takeover, spare + " is called" + inPlace(takeover) + ": " + cause);
        callHooks(When.BEFORE, Outcome.BEGUN, takeover);
        goOn(takeover);
    }

    /** Takes the steps that have come about, and tells once why one takes longer than it may. */
    void goOn(Takeover takeover) {
        Optional<Question> owed = snapshot.owedTo(takeover);
        if (owed.isPresent()) {
            blockIfOverdue(takeover, owed.get());
            return;
        }
        NodeId spare = takeover.spare();
        switch (takeover.step()) {
            case FENCING -> {
                Takeover next = replace(takeover, takeover.in(Step.PROMOTING, snapshot.now()));
                tell(EventType.FAILOVER_PROMOTING, next, "the service is to activate " + spare + inPlace(next));
                goOn(next);
            }
            case PROMOTING -> {
                Takeover next = replace(takeover, takeover.in(Step.VERIFYING, snapshot.now()));
                tell(
                        EventType.FAILOVER_VERIFYING,
                        next,
                        "the service has activated " + spare + "; that is being verified");
                goOn(next);
            }
            case VERIFYING -> {
                takeovers.remove(takeover);
                activate(takeover);
                tell(EventType.FAILOVER_COMPLETED, takeover, spare + " serves" + inPlace(takeover));
                callHooks(When.AFTER, Outcome.COMPLETED, takeover);
            }
        }
    }

    private void activate(Takeover takeover) {
        active.add(new Activation(takeover.spare(), snapshot.now(), place(takeover)));
        tell(EventType.SPARE_ACTIVATED, takeover, takeover.spare() + " takes traffic: " + takeover.cause());
    }

    /** Whoever replaces an active spare stands in for the same node. */
    private Optional<NodeId> place(Takeover takeover) {
        return active.stream()
                .filter(activation -> takeover.lost().equals(Optional.of(activation.spare())))
                .findFirst()
                .map(Activation::lost)
                .orElse(takeover.lost());
    }

    private void blockIfOverdue(Takeover takeover, Question owed) {
        Optional<Answer> answer = snapshot.service().answer(owed);
        Instant end = takeover.since().plus(limit(takeover.step()));
        if (takeover.blocked().isEmpty()
                && answer.isPresent()
                && !snapshot.now().isBefore(end)) {
            String reason =
                    owed.action() + " of " + owed.node() + ": " + answer.get().detail();
            Takeover blocked = replace(takeover, takeover.blockedBy(reason));
            tell(EventType.FAILOVER_BLOCKED, blocked, takeover.spare() + " can't take traffic yet: " + reason);
        }
    }

    private Duration limit(Step step) {
        // Only a service that has webhooks owes anything.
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

    /** The spare takes no traffic for this takeover. */
    void giveUp(Takeover takeover, String why) {
        takeovers.remove(takeover);
        if (takeover.step() != Step.FENCING) {
            rejoinLater(takeover.spare(), takeover.epoch(), snapshot.now());
        }
        tell(EventType.FAILOVER_GIVEN_UP, takeover, takeover.spare() + " is not called any more: " + why);
        callHooks(When.AFTER, Outcome.GIVEN_UP, takeover);
    }

    /** The spare rests from now on. */
    void release(Activation activation, String why) {
        epoch++;
        NodeId spare = activation.spare();
        active.remove(activation);
        rejoinLater(spare, epoch, snapshot.now().plus(snapshot.service().drainTimeout()));
        tell(EventType.SPARE_RELEASED, spare, spare + " takes no traffic any more: " + why, Map.of());
    }

    /** Has the service take the node back, if it has a hook for that. */
    private void rejoinLater(NodeId node, long since, Instant due) {
        Rejoin rejoin = new Rejoin(node, since, due);
        if (snapshot.owedTo(rejoin).isPresent()) {
            rejoining.removeIf(older -> older.node().equals(node));
            rejoining.add(rejoin);
        }
    }

    /** Strikes off whom the service has taken back, or needs not any more. */
    void takeBack() {
        for (Rejoin rejoin : List.copyOf(rejoining)) {
            if (snapshot.owedTo(rejoin).isEmpty()) {
                NodeId node = rejoin.node();
                rejoining.remove(rejoin);
                boolean isAnswered =
                        snapshot.service().answer(Question.of(rejoin)).isPresent();
                tell(
                        EventType.NODE_REJOINED,
                        node,
                        isAnswered
                                ? "the service has taken " + node + " back"
                                : "the service is not asked any more to take " + node + " back",
                        Map.of("failover", id(rejoin.epoch()), "kind", Handover.Kind.SPARE_ACTIVATION.name()));
            }
        }
    }

    /** Tells something about the whole cluster. */
    void tell(EventType type, String text) {
        events.add(new Event(type, Optional.empty(), text, Map.of()));
    }

    private void tell(EventType type, NodeId node, String text, Map<String, String> evidence) {
        events.add(new Event(type, Optional.of(node), text, evidence));
    }

    private void tell(EventType type, Takeover takeover, String text) {
        Map<String, String> evidence = new HashMap<>();
        evidence.put("failover", id(takeover.epoch()));
        evidence.put("kind", Handover.Kind.SPARE_ACTIVATION.name());
        evidence.put("operation", Handover.Kind.SPARE_ACTIVATION + ", " + takeover.cause());
        takeover.lost().ifPresent(lost -> evidence.put("former", lost.value()));
        tell(type, takeover.spare(), text, evidence);
    }

    private String id(long began) {
        return FailoverIds.of(snapshot.stored().cluster(), began);
    }

    private static String inPlace(Takeover takeover) {
        return takeover.lost().map(lost -> " in place of " + lost).orElse("");
    }

    private void callHooks(When when, Outcome outcome, Takeover takeover) {
        snapshot.service().webhook().map(WebhookSettings::hooks).orElse(List.of()).stream()
                .filter(hook -> hook.when() == when)
                .map(hook -> new HookRun(
                        id(takeover.epoch()),
                        hook.name(),
                        when,
                        outcome,
                        Handover.Kind.SPARE_ACTIVATION,
                        takeover.epoch(),
                        when == When.BEFORE ? FailoverPhase.FENCING : FailoverPhase.STEADY,
                        takeover.lost(),
                        Optional.of(takeover.spare()),
                        takeover.cause(),
                        Optional.empty()))
                .forEach(hooks::add);
    }
}
