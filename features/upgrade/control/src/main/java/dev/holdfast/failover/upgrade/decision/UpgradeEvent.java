package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of upgrades, in addition to those of their operations. A rollback is a cutover in the other direction. */
public enum UpgradeEvent implements JournalEventType {
    UPGRADE_CHANGED,
    UPGRADE_CUTOVER_STARTED,
    UPGRADE_CUTOVER_COMMITTED,
    UPGRADE_CUTOVER_ABORTED,
    UPGRADE_LISTENERS_HELD,
    UPGRADE_LISTENERS_RELEASED,
    UPGRADE_ROLLBACK_LOST
}
