package dev.holdfast.platform.client;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    private final CircuitBreakerConfig config;
    private final Map<K, CircuitBreaker> breakers = new ConcurrentHashMap<>();

    public ReplicaSelector(Duration openFor, LongSupplier nanoClock) {
        long origin = nanoClock.getAsLong();
        InstantSource monotonic = () -> Instant.EPOCH.plusNanos(nanoClock.getAsLong() - origin);
        this.config = CircuitBreakerConfig.custom()
                .slidingWindowSize(1)
                .permittedNumberOfCallsInHalfOpenState(1)
                .waitDurationInOpenState(Duration.ofMillis(Math.max(1, openFor.toMillis())))
                .clock(monotonic.withZone(ZoneOffset.UTC))
                .build();
    }

    /**
     * Returns all replicas in the order in which a call should try them. The caller must record the outcome of every
     * attempt, including the first.
     *
     * @param start the index of the preferred replica, modulo the number of replicas
     */
    public List<K> attemptOrder(Collection<K> replicas, int start) {
        List<K> remaining = new ArrayList<>(replicas);
        breakers.keySet().retainAll(remaining);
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

    public void recordFailure(K replica, Throwable failure) {
        circuitBreakerFor(replica).onError(0, TimeUnit.NANOSECONDS, failure);
    }

    /** Closes the breaker, even if the replica was called only as a last resort. */
    public void recordResponse(K replica) {
        circuitBreakerFor(replica).reset();
    }

    /** Records an attempt that ended without showing whether the replica is available. */
    public void recordCancellation(K replica) {
        circuitBreakerFor(replica).releasePermission();
    }

    private CircuitBreaker circuitBreakerFor(K replica) {
        return breakers.computeIfAbsent(replica, address -> CircuitBreaker.of(address.toString(), config));
    }
}
