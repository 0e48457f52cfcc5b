package dev.holdfast.model.traffic;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Per-gateway limits on request size and on in-flight requests, including response bodies and WebSockets. Requests
 * above a limit are rejected, with 503 unless stated otherwise, and do not count as node failures.
 *
 * @param nodeRequests maximum in-flight requests per node. A node at its limit is skipped. Unlimited by default.
 * @param clusterRequests maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default.
 * @param bodySize maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting.
 * @param streamIdleTimeout time for which a node may send no data during a response before the response is aborted. By
 *     default, only {@code holdfast.gateway.limits.stream-idle-timeout} applies.
 * @param nodeRate capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by
 *     default.
 */
public record Limits(
        Optional<@Min(1) @Max(1_000_000) Integer> nodeRequests,
        Optional<@Min(1) @Max(1_000_000) Integer> clusterRequests,
        Optional<@Min(1) Long> bodySize,
        Optional<@DurationMin(millis = 1) @DurationMax(hours = 24) Duration> streamIdleTimeout,
        Optional<@Min(1) @Max(1_000_000) Integer> nodeRate) {

    public static final Limits NONE = new Limits(Optional.empty(), Optional.empty());

    /** Creates limits on in-flight requests only. */
    public Limits(Optional<Integer> nodeRequests, Optional<Integer> clusterRequests) {
        this(nodeRequests, clusterRequests, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
