package dev.holdfast.failover.pooler;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.platform.store.StateChange;

/** The journal events of connection poolers. */
public enum PoolerEvent implements JournalEventType {
    POOLERS_PAUSING,
    POOLERS_RESUMED,
    POOLER_RESUME_FAILED,
    POOLER_ABANDONED;

    void record(StateChange change, ClusterId cluster, String message) {
        change.record(JournalEntry.of(this, "failover-service", message).about(cluster));
    }
}
