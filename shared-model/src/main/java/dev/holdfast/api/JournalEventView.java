package dev.holdfast.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The representation of a journal event in the API and in webhooks.
 *
 * @param revision position in the journal. Revisions are consecutive and in commit order.
 * @param at time of the event
 * @param type event type. Clients must tolerate types that are not listed.
 * @param actor user or service that caused the event
 * @param region affected region, if any
 * @param cluster affected cluster, if any
 * @param node affected node, if any
 * @param message human-readable summary
 * @param evidence supporting data. The keys depend on the event type.
 * @param traceId trace ID of the request that caused the event
 */
public record JournalEventView(
        Revision revision,
        Instant at,
        String type,
        String actor,
        Optional<RegionId> region,
        Optional<ClusterId> cluster,
        Optional<NodeId> node,
        String message,
        Map<String, Object> evidence,
        Optional<String> traceId) {

    public static JournalEventView of(JournalEvent event) {
        return new JournalEventView(
                event.revision(),
                event.at(),
                event.entry().typeName(),
                event.entry().actor(),
                event.entry().region(),
                event.entry().cluster(),
                event.entry().node(),
                event.entry().message(),
                event.entry().evidence(),
                event.traceId());
    }
}
