package dev.holdfast.simulation;

import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.health.watch.FormerLife;
import dev.holdfast.health.watch.HeldOpinion;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the store has of the observers, and the verdicts that the decider of production makes of it. */
final class Verdicts {

    /** After so long without a sign of life an observer has no vote, as by default. */
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

    private final Story story;
    private final Supplier<Instant> clock;
    private final Map<ObserverId, Observer> observers = new TreeMap<>();
    private final Map<NodeId, Map<ObserverId, NodeOpinion>> opinions = new TreeMap<>();
    private final Map<NodeId, NodeHealth> health = new HashMap<>();

    /** @param clock the store's */
    Verdicts(Story story, Supplier<Instant> clock) {
        this.story = story;
        this.clock = clock;
    }

    HealthStatus of(NodeId node) {
        NodeHealth known = health.get(node);
        return known == null ? HealthStatus.UNKNOWN : known.status();
    }

    /** An observer lives; whoever shows that also decides anew where voters have come or gone. */
    void heartbeat(ObserverId observer) {
        put(observer, isIsolated(observer));
        opinions.keySet().forEach(this::decide);
    }

    boolean isIsolated(ObserverId observer) {
        Observer known = observers.get(observer);
        return known != null && known.isolated();
    }

    void isolate(ObserverId observer, boolean isolated) {
        if (isIsolated(observer) != isolated) {
            story.tell(() -> observer + (isolated ? " holds itself for cut off" : " votes again"));
            put(observer, isolated);
            opinions.keySet().forEach(this::decide);
        }
    }

    private void put(ObserverId observer, boolean isolated) {
        observers.put(observer, new Observer(observer, "", World.OBSERVERS, isolated, clock.get(), true));
    }

    void vote(NodeOpinion opinion) {
        NodeOpinion before = opinions.computeIfAbsent(opinion.node(), node -> new TreeMap<>())
                .put(opinion.observer(), opinion);
        if (!opinion.equals(before)) {
            decide(opinion.node());
        }
    }

    /** What the observer held when it died. */
    FormerLife formerLife(ObserverId observer, Map<NodeId, Endpoint> addresses) {
        return new FormerLife(
                opinions.values().stream()
                        .flatMap(held -> Optional.ofNullable(held.get(observer)).stream())
                        .map(held -> new HeldOpinion(
                                held,
                                Optional.ofNullable(addresses.get(held.node())).orElseThrow()))
                        .toList(),
                isIsolated(observer));
    }

    private void decide(NodeId node) {
        Instant now = clock.get();
        List<Observer> known = observers.values().stream()
                .map(observer -> new Observer(
                        observer.id(),
                        observer.location(),
                        observer.declaredObservers(),
                        observer.isolated(),
                        observer.heartbeatAt(),
                        observer.heartbeatAt().plus(TIME_TO_LIVE).isAfter(now)))
                .toList();
        List<NodeOpinion> held =
                List.copyOf(opinions.getOrDefault(node, Map.of()).values());
        VerdictDecider.decide(new VerdictSnapshot(node, now, known, held, Optional.ofNullable(health.get(node))))
                .change()
                .ifPresent(verdict -> {
                    story.tell(() -> node + " is " + verdict.status() + ": " + verdict.reason());
                    health.put(node, verdict);
                });
    }
}
