package dev.holdfast.failover.drplan.model;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of DR plans and drills, in addition to those of their operations. */
public enum DrEvent implements JournalEventType {
    DR_PLAN_DECLARED,
    DR_PLAN_DELETED,
    DR_PLAN_READINESS_CHANGED,
    DRILL_SKIPPED,
    DRILL_REPORTED
}
