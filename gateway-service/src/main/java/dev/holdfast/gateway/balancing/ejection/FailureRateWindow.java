package dev.holdfast.gateway.balancing.ejection;

import io.github.resilience4j.core.metrics.Metrics;
import io.github.resilience4j.core.metrics.SlidingTimeWindowMetrics;
import io.github.resilience4j.core.metrics.Snapshot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Counts a node's failed and slow requests over the last 10 s and the last second. */
final class FailureRateWindow {

    static final Duration WINDOW = Duration.ofSeconds(10);

    /** Longer than a burst of errors. A persistent failure shows here long before it dominates the full window. */
    static final Duration SHORT_WINDOW = Duration.ofSeconds(1);

    private final Metrics recent;
    private final Metrics lastSecond;

    FailureRateWindow(LongSupplier nanoClock) {
        // A wall clock adjustment would make a window drop or retain too much.
        InstantSource monotonic = () -> Instant.EPOCH.plusNanos(nanoClock.getAsLong());
        Clock clock = monotonic.withZone(ZoneOffset.UTC);
        recent = new SlidingTimeWindowMetrics(Math.toIntExact(WINDOW.toSeconds()), clock);
        // A window counts whole seconds, and the newest one may have only just started.
        lastSecond = new SlidingTimeWindowMetrics(Math.toIntExact(SHORT_WINDOW.toSeconds()) + 1, clock);
    }

    /**
     * The request counts of a window.
     *
     * @param failures including slow responses
     */
    record Counts(int requests, int failures) {

        Counts plusSuccesses(int successes) {
            return new Counts(requests + successes, failures);
        }

        int failurePercent() {
            return requests == 0 ? 0 : (int) (failures * 100L / requests);
        }
    }

    /**
     * Records the outcome of a request.
     *
     * @param kind null for a success
     */
    void recordOutcome(@Nullable FailureKind kind) {
        Metrics.Outcome outcome = kind == null ? Metrics.Outcome.SUCCESS : Metrics.Outcome.ERROR;
        // Only the counts are read, so the windows need no duration.
        recent.record(0, TimeUnit.NANOSECONDS, outcome);
        lastSecond.record(0, TimeUnit.NANOSECONDS, outcome);
    }

    /** Returns the counts within {@link #WINDOW}. */
    Counts recentCounts() {
        return counts(recent);
    }

    Counts lastSecondCounts() {
        return counts(lastSecond);
    }

    private static Counts counts(Metrics window) {
        Snapshot snapshot = window.getSnapshot();
        return new Counts(snapshot.getTotalNumberOfCalls(), snapshot.getNumberOfFailedCalls());
    }
}
