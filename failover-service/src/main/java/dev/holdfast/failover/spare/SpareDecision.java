package dev.holdfast.failover.spare;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The spares to be active, and the work that the managed service must do to activate others.
 *
 * @param next the state to store, with the version that the decision was based on
 * @param events the explanatory events to record with it
 */
record SpareDecision(ClusterSpares next, List<Event> events) {

    SpareDecision {
        events = List.copyOf(events);
    }

    /**
     * An event to record.
     *
     * @param node the affected node; empty for the whole cluster
     * @param evidence details in addition to those of the decision
     */
    record Event(EventType type, Optional<NodeId> node, String message, Map<String, String> evidence) {

        Event {
            evidence = Map.copyOf(evidence);
        }
    }

    boolean hasChanges() {
        return !events.isEmpty();
    }
}
