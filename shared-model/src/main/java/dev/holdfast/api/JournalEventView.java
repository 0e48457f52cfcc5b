package dev.holdfast.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The representation of a journal event in the API and in webhooks. */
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
