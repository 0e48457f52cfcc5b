package dev.holdfast.failover.clock;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of a primary's clock. */
public enum ClockEvent implements JournalEventType {
    CLOCK_SKEW_DETECTED,
    CLOCK_SKEW_RESOLVED
}
