package dev.holdfast.failover.primary;

import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Journals changes of one cluster's failover readiness. Not thread-safe. */
final class ReadinessJournal {

    /** Shorter changes, such as the steps of a failover or one late report, are not journaled. */
    private static final Duration STABLE_FOR = Duration.ofSeconds(5);

    private static final String CONDITIONS = "conditions";

    private final ClusterId cluster;

    private final ClusterStateStore store;
    private final DeferrableWork deferrable;

    private String current = "";

    private Instant currentSince = Instant.MAX;

    private boolean journaled;

    ReadinessJournal(ClusterId cluster, ClusterStateStore store, DeferrableWork deferrable) {
        this.cluster = cluster;
        this.store = store;
        this.deferrable = deferrable;
    }

    /** Records the readiness once it is stable, unless the last event says the same, whichever replica wrote that. */
    void update(FailoverReadiness readiness, Instant now, ReconcileContext context) {
        String conditions = readiness.conditions().stream()
                .map(condition -> condition.type()
                        + condition.node().map(node -> ":" + node).orElse(""))
                .distinct()
                .collect(Collectors.joining(" "));
        if (!conditions.equals(current) || now.isBefore(currentSince)) {
            current = conditions;
            currentSince = now;
            journaled = false;
        }
        if (journaled || now.isBefore(currentSince.plus(STABLE_FOR))) {
            return;
        }
        deferrable.runOrDefer(cluster, context.waker(), () -> record(readiness, conditions, context));
    }

    private void record(FailoverReadiness readiness, String conditions, ReconcileContext context) {
        if (!store.read(this::lastJournaledConditions).equals(conditions)) {
            context.changeStore(change -> change.record(
                    JournalEntry.of(EventType.READINESS_CHANGED, PrimaryJournal.SERVICE_ACTOR, message(readiness))
                            .about(cluster)
                            .with(Map.of(
                                    "status",
                                    readiness.status().name(),
                                    "dataLoss",
                                    readiness.dataLoss().name(),
                                    CONDITIONS,
                                    conditions))));
        }
        journaled = true;
    }

    private String lastJournaledConditions(StateView view) {
        JournalFilter filter = JournalFilter.of(Set.of(EventType.READINESS_CHANGED), Optional.of(cluster));
        return view.journal(filter, Optional.empty(), 1).stream()
                .map(event -> String.valueOf(event.entry().evidence().get(CONDITIONS)))
                .findFirst()
                .orElse("");
    }

    private static String message(FailoverReadiness readiness) {
        return "Failover readiness is " + readiness.status() + ". " + readiness.summary()
                + readiness.conditions().stream()
                        .map(condition -> " " + condition.type() + ": " + condition.reason() + ".")
                        .collect(Collectors.joining());
    }
}
