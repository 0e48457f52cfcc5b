package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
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
 * Tells the journal what is published of one cluster at one place. While the store doesn't take it, for whatever reason, it
 * remembers what to tell, and throws nothing: publishing goes on without the journal. Used by one thread.
 */
final class PublicationJournal {

    private static final Logger log = LoggerFactory.getLogger(PublicationJournal.class);

    private static final String SERVICE = "failover-service";

    /** While the store is away hardly anything changes; what is older than so many events is in the log only. */
    private static final int MAX_UNTOLD = 20;

    /** The places of one cluster are few, so the newest event of one is among so many. */
    private static final int MAX_READ = 20;

    private final ClusterStateStore store;
    private final ClusterId cluster;
    private final Deque<JournalEntry> untold = new ArrayDeque<>();
    private Optional<Boolean> troubled = Optional.empty();
    private Set<Endpoint> toldInTurns = Set.of();
    private boolean refused;

    PublicationJournal(ClusterStateStore store, ClusterId cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /** What is to stand there now, whether or not it does already. */
    void wanted(Endpoints endpoints) {
        if (!endpoints.inTurns().equals(toldInTurns)) {
            toldInTurns = Set.of();
        }
    }

    /** Endpoints that take turns are told of once: they change places every few seconds for as long as their regions differ in weight. */
    void published(PublicationPlace place, Standing before, Endpoints endpoints) {
        if (!toldInTurns.isEmpty()) {
            return;
        }
        toldInTurns = endpoints.inTurns();
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("epoch", endpoints.stamp().epoch());
        evidence.put("before", lists(before.content()));
        evidence.put("after", lists(place.content(endpoints)));
        add(
                EventType.ENDPOINTS_PUBLISHED,
                place,
                "the endpoints stand in the " + place.name() + ": "
                        + endpoints
                                .primary()
                                .map(primary -> "primary " + primary + ", others ")
                                .orElse("")
                        + (endpoints.others().isEmpty() ? "none" : endpoints.others())
                        + (endpoints.inTurns().isEmpty() ? "" : ", in turns, of " + endpoints.inTurns()),
                evidence);
    }

    void withdrawn(PublicationPlace place, Standing before) {
        toldInTurns = Set.of();
        add(
                EventType.ENDPOINTS_WITHDRAWN,
                place,
                "the endpoints were withdrawn from the " + place.name(),
                Map.of("before", lists(before.content())));
    }

    /** Tells of trouble, unless it has been told already, by whichever replica. */
    void failed(PublicationPlace place, String cause) {
        if (!isTroubled(place)) {
            add(
                    EventType.PUBLICATION_FAILED,
                    place,
                    "the endpoints can't be published in the " + place.name() + ": " + cause,
                    Map.of());
            troubled = Optional.of(true);
        }
    }

    /** Tells that trouble is over, if any has been told. */
    void succeeded(PublicationPlace place) {
        if (isTroubled(place)) {
            add(
                    EventType.PUBLICATION_RECOVERED,
                    place,
                    "the endpoints are published in the " + place.name() + " again",
                    Map.of());
            troubled = Optional.of(false);
        }
    }

    /** From now on another replica may tell. */
    void rest() {
        troubled = Optional.empty();
    }

    /** Writes what has not been written yet; keeps it when the store doesn't take it. */
    void flush() {
        if (untold.isEmpty()) {
            return;
        }
        List<JournalEntry> entries = List.copyOf(untold);
        try {
            store.change(change -> {
                entries.forEach(change::record);
                return change.revision();
            });
            untold.clear();
            refused = false;
        } catch (RuntimeException e) {
            untoldBecauseOf(e);
        }
    }

    private void add(EventType type, PublicationPlace place, String message, Map<String, Object> evidence) {
        log.info("{}: {} ({})", cluster, message, type);
        Map<String, Object> all = new LinkedHashMap<>(evidence);
        all.put("place", place.name());
        if (untold.size() == MAX_UNTOLD) {
            untold.removeFirst();
        }
        untold.add(JournalEntry.of(type, SERVICE, message).about(cluster).with(all));
    }

    /** That the store is away is told elsewhere; anything else is told once, until events can be written again. */
    private void untoldBecauseOf(RuntimeException failure) {
        if (failure instanceof StoreUnavailableException || refused) {
            log.debug("{} events about what is published of {} wait for the store", untold.size(), cluster, failure);
        } else {
            log.error(
                    "the journal can't be told what is published of {}; it is published all the same",
                    cluster,
                    failure);
            refused = true;
        }
    }

    /** While the store doesn't say, and nothing is known from before, there is none. */
    private boolean isTroubled(PublicationPlace place) {
        if (troubled.isEmpty()) {
            try {
                troubled = Optional.of(newestTells(place));
            } catch (RuntimeException e) {
                untoldBecauseOf(e);
                return false;
            }
        }
        return troubled.get();
    }

    private boolean newestTells(PublicationPlace place) {
        JournalFilter all = JournalFilter.ALL;
        JournalFilter filter = new JournalFilter(
                Set.of(EventType.PUBLICATION_FAILED, EventType.PUBLICATION_RECOVERED),
                all.region(),
                Optional.of(cluster),
                all.node(),
                all.actor(),
                all.from(),
                all.to());
        List<JournalEvent> events = store.read(view -> view.journal(filter, Optional.empty(), MAX_READ));
        return events.stream()
                .map(JournalEvent::entry)
                .filter(entry -> place.name().equals(entry.evidence().get("place")))
                .findFirst()
                .filter(entry -> entry.type() == EventType.PUBLICATION_FAILED)
                .isPresent();
    }

    /** As JSON values. */
    private static Map<String, List<String>> lists(SortedMap<String, ? extends Collection<String>> content) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        content.forEach((name, addresses) -> lists.put(name, new ArrayList<>(addresses)));
        return lists;
    }
}
