package dev.holdfast.failover.objects;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of declared roles, databases and {@code pg_hba.conf} records. */
enum ObjectsEvent implements JournalEventType {
    OBJECTS_CHANGED,
    OBJECTS_APPLIED,
    OBJECTS_PENDING,
    OBJECTS_FAILED
}
