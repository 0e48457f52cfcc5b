package dev.holdfast.health.alert.state;

import dev.holdfast.model.journal.JournalEventType;

/** The journal events of alerts, rules and silences. */
public enum AlertEvent implements JournalEventType {
    ALERT_FIRED,
    ALERT_ACKNOWLEDGED,
    ALERT_UNSILENCED,
    ALERT_RESOLVED,
    ALERT_RULE_CHANGED,
    SILENCE_CREATED,
    SILENCE_ENDED
}
