package dev.holdfast.model.health;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The result of one health check of one node.
 *
 * @param outcome check result. {@code REFUSED} is a refused connection; {@code OVERDUE} is a missed heartbeat.
 * @param at completion time, by the observer's clock
 * @param latency duration of the check, rounded up to milliseconds
 * @param detail human-readable observation, up to 300 characters
 */
public record ProbeResult(ProbeOutcome outcome, Instant at, Duration latency, String detail) {

    private static final int MAX_DETAIL_LENGTH = 300;

    private static final long NANOS_PER_MILLISECOND = 1_000_000;

    public ProbeResult {
        latency = latency.plusNanos(NANOS_PER_MILLISECOND - 1).truncatedTo(ChronoUnit.MILLIS);
        if (detail.length() > MAX_DETAIL_LENGTH) {
            detail = detail.substring(0, MAX_DETAIL_LENGTH);
        }
    }
}
