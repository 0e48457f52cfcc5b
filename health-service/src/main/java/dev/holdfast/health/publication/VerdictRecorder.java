package dev.holdfast.health.publication;

import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictDecision;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decides verdicts inside a store transaction, and records changes with their evidence. */
final class VerdictRecorder {

    static final String ACTOR = "health-service";

    /** The most nodes in one transaction. */
    static final int BATCH_SIZE = 50;

    private VerdictRecorder() {}

    /**
     * Decides the verdicts on these nodes, and records and returns those that have changed. The number of statements does
     * not depend on the number of nodes, because all other changes wait meanwhile, including those of a failover.
     */
    static List<NodeHealth> decideAndRecord(StateChange change, List<Observer> observers, List<Node> nodes) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        List<NodeId> ids = nodes.stream().map(Node::id).toList();
        Map<NodeId, List<NodeOpinion>> allOpinions =
                change.opinionsOn(ids).stream().collect(Collectors.groupingBy(NodeOpinion::node));
        Map<NodeId, NodeHealth> stored =
                change.health(ids).stream().collect(Collectors.toMap(NodeHealth::node, Function.identity()));
        Instant now = change.now();
        List<JournalEntry> events = new ArrayList<>();
        List<NodeHealth> verdicts = new ArrayList<>();
        for (Node node : nodes) {
            List<NodeOpinion> opinions = allOpinions.getOrDefault(node.id(), List.of());
            VerdictDecision decision = VerdictDecider.decide(new VerdictSnapshot(
                    node.id(), now, observers, opinions, Optional.ofNullable(stored.get(node.id()))));
            decision.change().ifPresent(health -> {
                String message = "Node %s is %s: %s".formatted(node.id(), health.displayStatus(), decision.reason());
                events.add(JournalEntry.of(eventTypeFor(health), ACTOR, message)
                        .about(node.cluster(), node.id())
                        .with(evidence(decision, health, observers, opinions)));
                verdicts.add(health);
            });
        }
        if (!verdicts.isEmpty()) {
            change.recordAll(events);
            change.putHealth(verdicts);
        }
        return List.copyOf(verdicts);
    }

    private static EventType eventTypeFor(NodeHealth health) {
        return switch (health.status()) {
            case HEALTHY -> health.degraded() ? EventType.NODE_BECAME_DEGRADED : EventType.NODE_BECAME_HEALTHY;
            case UNHEALTHY -> EventType.NODE_BECAME_UNHEALTHY;
            case UNKNOWN -> EventType.NODE_HEALTH_BECAME_UNKNOWN;
        };
    }

    private static Map<String, Object> evidence(
            VerdictDecision decision, NodeHealth health, List<Observer> observers, List<NodeOpinion> opinions) {
        Map<ObserverId, NodeOpinion> byObserver =
                opinions.stream().collect(Collectors.toMap(NodeOpinion::observer, Function.identity()));
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("quorum", decision.tally().quorum());
        evidence.put("expectedObservers", decision.tally().expected());
        evidence.put("votingObservers", decision.tally().voterCount());
        evidence.put("incarnation", health.incarnation());
        health.decided().ifPresent(decided -> evidence.put("decided", decided.name()));
        evidence.put(
                "observers",
                observers.stream()
                        .map(observer -> evidenceOf(observer, Optional.ofNullable(byObserver.get(observer.id()))))
                        .toList());
        return evidence;
    }

    private static Map<String, Object> evidenceOf(Observer observer, Optional<NodeOpinion> opinion) {
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("observer", observer.id().value());
        evidence.put("location", observer.location());
        evidence.put("live", observer.live());
        evidence.put("isolated", observer.isolated());
        opinion.ifPresent(published -> {
            evidence.put("opinion", published.opinion().name());
            evidence.put("since", published.since().toString());
            evidence.put("outcome", published.evidence().outcome().name());
            evidence.put("detail", published.evidence().detail());
        });
        return evidence;
    }
}
