package dev.holdfast.failover.upgrade;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.platform.store.StateChange;

/** The journal events of upgrades, in addition to those of their operations. A rollback is a cutover in the other direction. */
public enum UpgradeEvent implements JournalEventType {
    UPGRADE_CHANGED,
    UPGRADE_CUTOVER_STARTED,
    UPGRADE_CUTOVER_COMMITTED,
    UPGRADE_CUTOVER_ABORTED,
    UPGRADE_LISTENERS_HELD,
    UPGRADE_LISTENERS_RELEASED,
    UPGRADE_ROLLBACK_LOST;

    void record(StateChange change, ClusterId source, String message) {
        change.record(JournalEntry.of(this, "failover-service", message).about(source));
    }
}
