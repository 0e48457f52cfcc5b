package dev.holdfast.gateway.control.diagnosis;

import java.util.Optional;

/**
 * One risk.
 *
 * @param severity {@code CRITICAL} needs action now, {@code UNKNOWN} could not be checked, {@code WARNING} reduces the
 *     redundancy or may become critical, and {@code NOTE} is a risk only under conditions that Holdfast cannot check
 * @param subject component at fault, such as {@code node db-1} or {@code cluster db}
 * @param summary what is wrong
 * @param next safest next step. May be empty.
 * @param runbookUrl link to the runbook. Absent if there is none.
 */
record Finding(FindingSeverity severity, String subject, String summary, String next, Optional<String> runbookUrl) {

    /** In the order in which findings are listed. */
    enum FindingSeverity {
        CRITICAL,
        UNKNOWN,
        WARNING,
        NOTE
    }

    Finding(FindingSeverity severity, String subject, String summary, String next) {
        this(severity, subject, summary, next, Optional.empty());
    }

    Finding withSummary(String replacement) {
        return new Finding(severity, subject, replacement, next, runbookUrl);
    }
}
