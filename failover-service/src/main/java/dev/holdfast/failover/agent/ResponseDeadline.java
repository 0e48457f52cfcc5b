package dev.holdfast.failover.agent;

import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.platform.client.AdaptiveTimeout;
import java.time.Duration;

/**
 * Tracks when the next response of one agent is due. After a quarter of the response timeout the agent is <i>late</i>,
 * which starts the search for more evidence, and after all of it the agent is <i>overdue</i>. Times are in nanoseconds
 * of one monotonic clock. Thread-safe.
 */
final class ResponseDeadline {

    /** A single failure may only mean that the connection was broken. */
    static final int FAILURE_THRESHOLD = 2;

    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);

    /** By then, the observers have had time for a verdict. Exceeds the 5 s poll of an idle cluster. */
    private static final Duration MAX_LATENESS = Duration.ofSeconds(10);

    private final AdaptiveTimeout adaptive = new AdaptiveTimeout(Freshness.MIN_RESPONSE_TIMEOUT, MAX_TIMEOUT);

    private long dueAt;
    private long timeout;
    private int failures;
    private boolean hasResponded;

    /** Expects the first response at once. */
    ResponseDeadline(long now) {
        expect(now, now);
    }

    /** Sets the time at which an agent without any delay would respond. */
    synchronized void expect(long now, long at) {
        dueAt = at;
        timeout = adaptive.get(now).toNanos();
    }

    /** The first response of an agent, and the first after a failure, include the time for connecting. */
    synchronized void recordResponse(long now, long nextAt) {
        if (hasResponded && failures == 0) {
            adaptive.recordResponse(dueAt, now);
        }
        hasResponded = true;
        failures = 0;
        expect(now, nextAt);
    }

    /** Returns the number of consecutive failures, including this one. */
    synchronized int recordFailure() {
        return ++failures;
    }

    synchronized int failures() {
        return failures;
    }

    synchronized boolean isOverdue(long now) {
        return failures >= FAILURE_THRESHOLD || now - dueAt > timeout;
    }

    /** Returns whether the agent has become late or overdue within the last seconds. */
    synchronized boolean isLate(long now) {
        return (untilLate(now) <= 0 || isOverdue(now)) && now - dueAt < MAX_LATENESS.toNanos();
    }

    /** Returns zero or less if that time has passed. */
    synchronized long untilLate(long now) {
        return dueAt + timeout / 4 - now;
    }

    /** Returns the time from late to overdue. */
    synchronized Duration gracePeriod() {
        return Duration.ofNanos(timeout - timeout / 4);
    }
}
