package dev.holdfast.failover.storecluster;

import dev.holdfast.failover.storecluster.decision.StoreEvent;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the decisions about the store cluster to the journal once the store is available. It has its own controller, so
 * that waiting for the store never delays the store's failover.
 */
public final class StoreJournal implements Reconciler<ClusterId> {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Without an earlier entry, older decisions are skipped, because retention may have removed their entries. */
    private static final Duration MAX_INITIAL_AGE = Duration.ofHours(1);

    private static final String DECIDED_AT = "decidedAt";

    private final StoreReconciler source;

    private List<StoreEvent> journaled = List.of();

    /** The journal events of the store cluster. */
    public enum Event implements JournalEventType {
        STORE_CHANGED
    }

    public StoreJournal(StoreReconciler source) {
        this.source = source;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("store-journal", 1, INTERVAL, INTERVAL);
    }

    @Override
    public Set<ClusterId> keys() {
        return Set.of(StoreAgents.CLUSTER);
    }

    /** Transactions are serialized, so replicas need no lease to avoid duplicates. */
    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return Optional.empty();
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        List<StoreEvent> events =
                source.status().record().map(StoreRecord::events).orElse(List.of());
        if (!events.equals(journaled)) {
            context.changeStore(change -> {
                Instant last = lastJournaled(change);
                change.recordAll(events.stream()
                        .filter(event -> event.at().isAfter(last))
                        .map(StoreJournal::toEntry)
                        .toList());
                return change.revision();
            });
            journaled = events;
        }
        return INTERVAL;
    }

    private static Instant lastJournaled(StateView view) {
        JournalFilter filter = JournalFilter.of(Set.of(Event.STORE_CHANGED), Optional.empty());
        return view.journal(filter, Optional.empty(), 1).stream()
                .map(event ->
                        Instant.parse(String.valueOf(event.entry().evidence().get(DECIDED_AT))))
                .findFirst()
                .orElseGet(() -> view.now().minus(MAX_INITIAL_AGE));
    }

    private static JournalEntry toEntry(StoreEvent event) {
        return JournalEntry.of(Event.STORE_CHANGED, event.actor(), "Store: " + event.message())
                .with(Map.of(DECIDED_AT, event.at().toString(), "event", event.type()));
    }
}
