package dev.holdfast.platform.client;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.micrometer.tagged.TaggedCircuitBreakerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Orders the replicas of one service by their circuit breakers. One failure opens the breaker of a replica. After the
 * open period, one trial call decides whether it closes. A replica with an open breaker is ordered last but never
 * omitted, so a breaker cannot make a service unreachable. Thread-safe.
 *
 * @param <K> the address of a replica
 */
public final class ReplicaSelector<K> {

    private final CircuitBreakerRegistry breakers;
    private final LongSupplier nanoClock;

    /**
     * Creates a selector whose breakers are named after their replicas. The meters of a breaker are removed with it, at
     * the first call after its replica has left.
     *
     * @param client the value of the {@code client} tag; unique among the selectors that share {@code meters}
     */
    public ReplicaSelector(String client, Duration openFor, LongSupplier nanoClock, MeterRegistry meters) {
        this.nanoClock = nanoClock;
        long origin = nanoClock.getAsLong();
        InstantSource monotonic = () -> Instant.EPOCH.plusNanos(nanoClock.getAsLong() - origin);
        CircuitBreakerConfig config = CircuitBreakerConfig.custom()
                .slidingWindowSize(1)
                // A response never opens the breaker, even if it is a stream that lasts for days.
                .slowCallDurationThreshold(Duration.ofNanos(Long.MAX_VALUE))
                .permittedNumberOfCallsInHalfOpenState(1)
                .waitDurationInOpenState(Duration.ofMillis(Math.max(1, openFor.toMillis())))
                .clock(monotonic.withZone(ZoneOffset.UTC))
                .build();
        this.breakers = CircuitBreakerRegistry.of(Map.of("default", config), Map.of("client", client));
        TaggedCircuitBreakerMetrics.ofCircuitBreakerRegistry(breakers).bindTo(meters);
    }

    /**
     * Returns all replicas in the order in which a call should try them. The caller must record the outcome of every
     * attempt, including the first.
     *
     * @param start the index of the preferred replica, modulo the number of replicas
     */
    public synchronized List<K> attemptOrder(Collection<K> replicas, int start) {
        List<K> remaining = new ArrayList<>(replicas);
        List<String> names = remaining.stream().map(Object::toString).toList();
        breakers.getAllCircuitBreakers().stream()
                .map(CircuitBreaker::getName)
                .filter(name -> !names.contains(name))
                .forEach(breakers::remove);
        Collections.rotate(remaining, -start);
        List<K> order = new ArrayList<>();
        List<K> avoided = new ArrayList<>();
        for (K replica : remaining) {
            // Only the first replica is certain to be called, so only it may take the permit for a trial call.
            CircuitBreaker breaker = circuitBreakerFor(replica);
            boolean permitted = order.isEmpty()
                    ? breaker.tryAcquirePermission()
                    : breaker.getState() == CircuitBreaker.State.CLOSED;
            (permitted ? order : avoided).add(replica);
        }
        order.addAll(avoided);
        return order;
    }

    /** Returns the time to pass as {@code startedAt} when the outcome of an attempt that starts now is recorded. */
    public long nanoTime() {
        return nanoClock.getAsLong();
    }

    public synchronized void recordFailure(K replica, long startedAt, Throwable failure) {
        circuitBreakerFor(replica).onError(nanoTime() - startedAt, TimeUnit.NANOSECONDS, failure);
    }

    /** Closes the breaker, even if the replica was called only as a last resort. */
    public synchronized void recordResponse(K replica, long startedAt) {
        CircuitBreaker breaker = circuitBreakerFor(replica);
        if (breaker.getState() != CircuitBreaker.State.CLOSED) {
            breaker.transitionToClosedState();
        }
        breaker.onSuccess(nanoTime() - startedAt, TimeUnit.NANOSECONDS);
    }

    /** Records an attempt that ended without showing whether the replica is available. */
    public synchronized void recordCancellation(K replica) {
        circuitBreakerFor(replica).releasePermission();
    }

    private CircuitBreaker circuitBreakerFor(K replica) {
        return breakers.circuitBreaker(replica.toString());
    }
}
