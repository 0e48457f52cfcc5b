package dev.holdfast.model.alert;

/** How urgent an alert is, in ascending order. */
public enum Severity {
    /** Needs attention during working hours. */
    WARNING,
    /** Needs attention now. */
    CRITICAL
}
