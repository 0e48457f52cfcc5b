package dev.holdfast.platform.access;

import dev.holdfast.api.VisibleText;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.web.AccessDenial;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;

/** Records denied changes in the journal. Reads and dry runs are only logged. Thread-safe. */
final class DenialJournal {

    private static final Logger log = LoggerFactory.getLogger(DenialJournal.class);

    /** Each event takes the revision lock, for which a failover may be waiting. */
    private static final int MAX_PER_CALLER_AND_MINUTE = 10;

    private static final JournalEventType ACCESS_DENIED = () -> "ACCESS_DENIED";

    private final ClusterStateStore store;
    private final LongSupplier nanoClock;
    private final Map<String, Integer> counts = new HashMap<>();
    private long minute;

    DenialJournal(ClusterStateStore store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
    }

    @EventListener
    void record(AccessDenial denial) {
        if (!denial.changesState() || !admit(denial.caller())) {
            return;
        }
        JournalEntry entry = JournalEntry.of(
                        ACCESS_DENIED,
                        denial.caller(),
                        "Denied %s %s to %s".formatted(denial.method(), denial.path(), denial.caller()))
                .with(Map.of("reason", VisibleText.sanitize(denial.reason(), 500)));
        try {
            store.change(change -> change.record(entry));
        } catch (StoreException e) {
            log.warn("Cannot record the denial in the journal: {}", e.getMessage());
        }
    }

    private synchronized boolean admit(String caller) {
        long current = TimeUnit.NANOSECONDS.toMinutes(nanoClock.getAsLong());
        if (current != minute) {
            minute = current;
            counts.clear();
        }
        return counts.merge(caller, 1, Integer::sum) <= MAX_PER_CALLER_AND_MINUTE;
    }
}
