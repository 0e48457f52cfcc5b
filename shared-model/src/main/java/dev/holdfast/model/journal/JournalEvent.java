package dev.holdfast.model.journal;

import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Optional;

/**
 * A recorded journal event.
 *
 * @param at the time on the store's clock
 * @param traceId the trace ID of the request or task that caused the event, as in the logs
 */
public record JournalEvent(Revision revision, Instant at, Optional<String> traceId, JournalEntry entry) {}
