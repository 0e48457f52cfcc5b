package dev.holdfast.simulation;

import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.health.watch.LocalOpinion;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The stored observers and opinions, and the verdicts that the production decider derives from them. */
final class SimulatedVerdicts {

    /** An observer loses its vote after this time without a heartbeat. This is the default value. */
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

    private final EventTrace trace;
    private final Supplier<Instant> clock;
    private final Map<ObserverId, Observer> observers = new TreeMap<>();
    private final Map<NodeId, Map<ObserverId, NodeOpinion>> opinions = new TreeMap<>();
    private final Map<NodeId, NodeHealth> health = new HashMap<>();

    /**
     * Creates an empty instance.
     *
     * @param clock the store's clock
     */
    SimulatedVerdicts(EventTrace trace, Supplier<Instant> clock) {
        this.trace = trace;
        this.clock = clock;
    }

    HealthStatus of(NodeId node) {
        NodeHealth known = health.get(node);
        return known == null ? HealthStatus.UNKNOWN : known.status();
    }

    /** Records a heartbeat and reevaluates all verdicts, because the set of voters may have changed. */
    void heartbeat(ObserverId observer) {
        put(observer, isIsolated(observer));
        opinions.keySet().forEach(this::decide);
    }

    boolean isIsolated(ObserverId observer) {
        Observer known = observers.get(observer);
        return known != null && known.isolated();
    }

    void setIsolated(ObserverId observer, boolean isolated) {
        if (isIsolated(observer) != isolated) {
            trace.log(() -> observer + (isolated ? " considers itself isolated" : " votes again"));
            put(observer, isolated);
            opinions.keySet().forEach(this::decide);
        }
    }

    private void put(ObserverId observer, boolean isolated) {
        observers.put(observer, new Observer(observer, "", SimulationWorld.OBSERVERS, isolated, clock.get(), true));
    }

    void vote(NodeOpinion opinion) {
        NodeOpinion before = opinions.computeIfAbsent(opinion.node(), node -> new TreeMap<>())
                .put(opinion.observer(), opinion);
        if (!opinion.equals(before)) {
            decide(opinion.node());
        }
    }

    /** Returns the observer's stored state from before its crash. */
    RestoredState restoredState(ObserverId observer, Map<NodeId, Endpoint> addresses) {
        return new RestoredState(
                opinions.values().stream()
                        .flatMap(stored -> Optional.ofNullable(stored.get(observer)).stream())
                        .map(stored -> new LocalOpinion(
                                stored,
                                Optional.ofNullable(addresses.get(stored.node()))
                                        .orElseThrow()))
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
        List<NodeOpinion> stored =
                List.copyOf(opinions.getOrDefault(node, Map.of()).values());
        VerdictDecider.decide(new VerdictSnapshot(node, now, known, stored, Optional.ofNullable(health.get(node))))
                .change()
                .ifPresent(verdict -> {
                    trace.log(() -> node + " is " + verdict.status() + ": " + verdict.reason());
                    health.put(node, verdict);
                });
    }
}
