package dev.holdfast.gateway.ejection;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowSynchronizationStrategy;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts a node's failed and slow requests over the last 10 s and the last second. The underlying circuit breakers
 * never open, because they know nothing about other nodes; {@link EjectionDecider} decides instead. Not thread-safe.
 */
final class FailureRateWindow {

    static final Duration WINDOW = Duration.ofSeconds(10);

    /** Longer than a burst of errors. A persistent failure shows here long before it dominates the full window. */
    static final Duration SHORT_WINDOW = Duration.ofSeconds(1);

    /** Any nonzero duration is slow to the breaker, because only calls that exceed {@code slowAfter} report one. */
    private static final Duration SLOW_THRESHOLD = Duration.ofNanos(1);

    private static final long SLOW_CALL_NANOS = SLOW_THRESHOLD.toNanos() + 1;

    private final CircuitBreaker recent;
    private final CircuitBreaker lastSecond;

    FailureRateWindow(LongSupplier nanoClock) {
        recent = newBreaker(WINDOW, nanoClock);
        // The window counts whole seconds, and the newest one may have only just started.
        lastSecond = newBreaker(SHORT_WINDOW.plusSeconds(1), nanoClock);
    }

    private static CircuitBreaker newBreaker(Duration window, LongSupplier nanoClock) {
        // A wall clock adjustment would make the window drop or retain too much.
        InstantSource monotonic = () -> Instant.EPOCH.plusNanos(nanoClock.getAsLong());
        CircuitBreakerConfig settings = CircuitBreakerConfig.custom()
                // Of the two synchronization strategies, only this one uses the configured clock.
                .slidingWindow(
                        Math.toIntExact(window.toSeconds()),
                        1,
                        SlidingWindowType.TIME_BASED,
                        SlidingWindowSynchronizationStrategy.SYNCHRONIZED)
                .slowCallDurationThreshold(SLOW_THRESHOLD)
                .clock(monotonic.withZone(ZoneOffset.UTC))
                .build();
        CircuitBreaker breaker = CircuitBreaker.of("node", settings);
        breaker.transitionToMetricsOnlyState();
        return breaker;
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
        recordOutcome(recent, kind);
        recordOutcome(lastSecond, kind);
    }

    private static void recordOutcome(CircuitBreaker breaker, @Nullable FailureKind kind) {
        if (kind == null) {
            breaker.onSuccess(0, TimeUnit.NANOSECONDS);
        } else if (kind == FailureKind.SLOW) {
            breaker.onSuccess(SLOW_CALL_NANOS, TimeUnit.NANOSECONDS);
        } else {
            breaker.onError(0, TimeUnit.NANOSECONDS, new RequestFailedException());
        }
    }

    /** Returns the counts within {@link #WINDOW}. */
    Counts recentCounts() {
        return counts(recent);
    }

    Counts lastSecondCounts() {
        return counts(lastSecond);
    }

    private static Counts counts(CircuitBreaker breaker) {
        CircuitBreaker.Metrics metrics = breaker.getMetrics();
        return new Counts(
                metrics.getNumberOfBufferedCalls(),
                metrics.getNumberOfFailedCalls() + metrics.getNumberOfSlowSuccessfulCalls());
    }

    /** The circuit breaker API requires an exception to record an error. */
    private static final class RequestFailedException extends Exception {

        private static final long serialVersionUID = 1L;

        RequestFailedException() {
            super("request failed", null, false, false);
        }
    }
}
