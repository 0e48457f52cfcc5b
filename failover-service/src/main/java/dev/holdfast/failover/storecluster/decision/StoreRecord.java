package dev.holdfast.failover.storecluster.decision;

import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.PrimaryRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of the store cluster, which is kept in the consensus system. It contains no secrets.
 *
 * @param events the latest decisions, oldest first; they cannot be journaled until the store is available
 * @param lastRequest identifies the last accepted request that had an idempotency key
 */
public record StoreRecord(PrimaryRecord primary, List<StoreEvent> events, Optional<String> lastRequest) {

    /** Enough for several failovers. */
    static final int MAX_EVENTS = 50;

    public StoreRecord {
        events = List.copyOf(events);
    }

    /** Returns the first record of a cluster. */
    public static StoreRecord bootstrap(PrimaryRecord primary, String actor, Instant now) {
        String message =
                "Bootstrapped the store with primary " + primary.primaryState().primary();
        StoreEvent event = new StoreEvent(now, EventType.CLUSTER_BOOTSTRAPPED.name(), actor, message);
        return new StoreRecord(primary, List.of(event), Optional.empty());
    }

    /** Returns the record after a decision that was made on this one. */
    public StoreRecord after(FailoverDecision decision, String actor, Instant now) {
        List<StoreEvent> all = new ArrayList<>(events);
        for (FailoverEvent event : decision.events()) {
            Instant earliest = all.isEmpty() ? now : all.getLast().at().plusMillis(1);
            all.add(new StoreEvent(
                    now.isAfter(earliest) ? now : earliest, event.type().name(), actor, event.message()));
        }
        return new StoreRecord(
                decision.record(), all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size()), lastRequest);
    }

    /** Returns a copy that remembers this request, if there is one. */
    public StoreRecord withRequest(Optional<String> request) {
        return new StoreRecord(primary, events, request.or(() -> lastRequest));
    }

    /** Returns the version for {@code If-Match}. */
    public Revision version() {
        return new Revision(primary.fencingToken().step());
    }
}
