package dev.holdfast.model.journal;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import java.util.Map;
import java.util.Optional;

/**
 * An event to record in the journal together with the change that it explains.
 *
 * @param typeName the {@link JournalEventType#name() name} of the event type
 * @param actor the name of the token or service that caused the event
 * @param message one human-readable sentence
 * @param evidence the data behind the decision, as JSON values (strings, numbers, booleans, lists, maps)
 */
public record JournalEntry(
        String typeName,
        String actor,
        Optional<RegionId> region,
        Optional<ClusterId> cluster,
        Optional<NodeId> node,
        String message,
        Map<String, Object> evidence) {

    public JournalEntry {
        evidence = Map.copyOf(evidence);
    }

    public static JournalEntry of(JournalEventType type, String actor, String message) {
        return new JournalEntry(
                type.name(), actor, Optional.empty(), Optional.empty(), Optional.empty(), message, Map.of());
    }

    /** Returns the built-in type, or {@link EventType#UNKNOWN} for any other. Use {@link #hasType} to test for those. */
    public EventType type() {
        return EventType.of(typeName);
    }

    public boolean hasType(JournalEventType type) {
        return typeName.equals(type.name());
    }

    public JournalEntry about(RegionId subject) {
        return new JournalEntry(typeName, actor, Optional.of(subject), cluster, node, message, evidence);
    }

    /** Sets the cluster whose state changes. Consumers of the change feed reload that cluster. */
    public JournalEntry about(ClusterId subject) {
        return new JournalEntry(typeName, actor, region, Optional.of(subject), node, message, evidence);
    }

    public JournalEntry about(ClusterId clusterId, NodeId subject) {
        return new JournalEntry(
                typeName, actor, region, Optional.of(clusterId), Optional.of(subject), message, evidence);
    }

    public JournalEntry with(Map<String, Object> newEvidence) {
        return new JournalEntry(typeName, actor, region, cluster, node, message, newEvidence);
    }
}
