package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the publication events of one cluster and provider in the journal. If the store fails for any reason, events
 * are buffered and no exception is thrown, so that publishing continues. Not thread-safe.
 */
final class PublicationJournal {

    private static final Logger log = LoggerFactory.getLogger(PublicationJournal.class);

    private static final String SERVICE_ACTOR = "failover-service";

    /** Little changes during a store outage. Older events are dropped and appear only in the log. */
    private static final int MAX_PENDING_EVENTS = 20;

    /** A cluster has few providers, so this many events include the latest one of each. */
    private static final int MAX_EVENTS_TO_READ = 20;

    private final ClusterStateStore store;
    private final ClusterId cluster;
    private final Deque<JournalEntry> pendingEvents = new ArrayDeque<>();
    private Optional<Boolean> failing = Optional.empty();
    private Set<Endpoint> reportedRotation = Set.of();
    private boolean storeErrorLogged;

    PublicationJournal(ClusterStateStore store, ClusterId cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /** Notes the desired endpoints, whether or not they are published yet. */
    void updateDesired(DesiredEndpoints endpoints) {
        if (!endpoints.rotationPool().equals(reportedRotation)) {
            reportedRotation = Set.of();
        }
    }

    /**
     * Records a publication. Rotating endpoints are recorded only once, because they change every few seconds while
     * region weights differ.
     */
    void recordPublished(EndpointProvider provider, PublishedState before, DesiredEndpoints endpoints) {
        if (!reportedRotation.isEmpty()) {
            return;
        }
        reportedRotation = endpoints.rotationPool();
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("epoch", endpoints.version().epoch());
        evidence.put("before", toJsonLists(before.content()));
        evidence.put("after", toJsonLists(provider.toContent(endpoints)));
        addEvent(
                EventType.ENDPOINTS_PUBLISHED,
                provider,
                "Published endpoints to " + provider.name() + ": "
                        + endpoints
                                .primary()
                                .map(primary -> "primary " + primary + ", others ")
                                .orElse("") + (endpoints.others().isEmpty() ? "none" : endpoints.others())
                        + (endpoints.rotationPool().isEmpty() ? "" : ", rotating among " + endpoints.rotationPool()),
                evidence);
    }

    void recordWithdrawn(EndpointProvider provider, PublishedState before) {
        reportedRotation = Set.of();
        addEvent(
                EventType.ENDPOINTS_WITHDRAWN,
                provider,
                "Withdrew endpoints from " + provider.name(),
                Map.of("before", toJsonLists(before.content())));
    }

    /** Records a failure, unless any replica has already recorded it. */
    void recordFailure(EndpointProvider provider, String cause) {
        if (!isFailing(provider)) {
            addEvent(
                    EventType.PUBLICATION_FAILED,
                    provider,
                    "Failed to publish endpoints to " + provider.name() + ": " + cause,
                    Map.of());
            failing = Optional.of(true);
        }
    }

    /** Records a recovery if a failure was recorded before. */
    void recordSuccess(EndpointProvider provider) {
        if (isFailing(provider)) {
            addEvent(
                    EventType.PUBLICATION_RECOVERED,
                    provider,
                    "Publishing endpoints to " + provider.name() + " has recovered",
                    Map.of());
            failing = Optional.of(false);
        }
    }

    boolean hasPendingEvents() {
        return !pendingEvents.isEmpty();
    }

    /** Writes the buffered events, and retains them if the store fails. */
    void flush() {
        if (pendingEvents.isEmpty()) {
            return;
        }
        List<JournalEntry> entries = List.copyOf(pendingEvents);
        try {
            store.change(change -> {
                entries.forEach(change::record);
                return change.revision();
            });
            pendingEvents.clear();
            storeErrorLogged = false;
        } catch (RuntimeException e) {
            logStoreFailure(e);
        }
    }

    private void addEvent(EventType type, EndpointProvider provider, String message, Map<String, Object> evidence) {
        log.info("{}: {} ({})", cluster, message, type);
        Map<String, Object> all = new LinkedHashMap<>(evidence);
        all.put("provider", provider.name());
        if (pendingEvents.size() == MAX_PENDING_EVENTS) {
            pendingEvents.removeFirst();
        }
        pendingEvents.add(
                JournalEntry.of(type, SERVICE_ACTOR, message).about(cluster).with(all));
    }

    /** Store outages are logged elsewhere. Any other error is logged once until a write succeeds again. */
    private void logStoreFailure(RuntimeException failure) {
        if (failure instanceof StoreUnavailableException || storeErrorLogged) {
            log.debug("{} publication events of {} are waiting for the store", pendingEvents.size(), cluster, failure);
        } else {
            log.error("cannot record publication events of {} in the journal; publishing continues", cluster, failure);
            storeErrorLogged = true;
        }
    }

    /** Returns false if the store cannot be read and no state is cached. */
    private boolean isFailing(EndpointProvider provider) {
        if (failing.isEmpty()) {
            try {
                failing =
                        Optional.of(isLatest(provider, EventType.PUBLICATION_FAILED, EventType.PUBLICATION_RECOVERED));
            } catch (RuntimeException e) {
                logStoreFailure(e);
                return false;
            }
        }
        return failing.get();
    }

    /** Returns whether any replica has withdrawn the latest publication. Store exceptions propagate. */
    boolean isWithdrawn(EndpointProvider provider) {
        return isLatest(provider, EventType.ENDPOINTS_WITHDRAWN, EventType.ENDPOINTS_PUBLISHED);
    }

    /** Returns whether the provider's latest event of the two types has the type {@code expected}. */
    private boolean isLatest(EndpointProvider provider, EventType expected, EventType opposite) {
        JournalFilter filter = JournalFilter.of(Set.of(expected, opposite), Optional.of(cluster));
        List<JournalEvent> events = store.read(view -> view.journal(filter, Optional.empty(), MAX_EVENTS_TO_READ));
        return events.stream()
                .map(JournalEvent::entry)
                .filter(entry -> provider.name().equals(entry.evidence().get("provider")))
                .findFirst()
                .filter(entry -> entry.type() == expected)
                .isPresent();
    }

    private static Map<String, List<String>> toJsonLists(SortedMap<String, ? extends Collection<String>> content) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        content.forEach((name, addresses) -> lists.put(name, new ArrayList<>(addresses)));
        return lists;
    }
}
