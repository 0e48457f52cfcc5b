package dev.holdfast.model.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A fault that gateways inject into a percentage of a cluster's requests, to simulate failing nodes.
 *
 * @param delay the delay before any other processing
 * @param abort the HTTP status that is returned instead of forwarding the request; if empty, the request is forwarded
 * @param from when the fault was requested, on the store's clock
 * @param until when the fault expires, on the same clock
 * @param by who requested the fault
 */
public record Fault(
        Optional<Duration> delay, Optional<Integer> abort, int percent, Instant from, Instant until, String by) {

    /** Returns the duration of the fault, which is independent of clock skew. */
    public Duration duration() {
        return Duration.between(from, until);
    }
}
