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
 * @param nodeRequests the limit for one node; a node at its limit is skipped; default: no limit
 * @param clusterRequests the limit for the whole cluster; default: no limit
 * @param bodySize the maximum request body in bytes; larger requests are rejected with 413; default: the gateway's own
 *     setting, which is unlimited unless configured
 * @param streamIdleTimeout how long a node may send no data during a response, while the gateway is ready to read, before the
 *     response is aborted; default: no cluster-specific limit
 * @param nodeRate the requests per second that one node can serve; not enforced, but used for evacuation and
 *     autoscaling; default: unknown
 */
public record Limits(
        Optional<@Min(1) @Max(1_000_000) Integer> nodeRequests,
        Optional<@Min(1) @Max(1_000_000) Integer> clusterRequests,
        Optional<@Min(1) Long> bodySize,
        Optional<@DurationMin(millis = 1) @DurationMax(hours = 24) Duration> streamIdleTimeout,
        Optional<@Min(1) @Max(1_000_000) Integer> nodeRate) {

    public static final Limits NONE = new Limits(Optional.empty(), Optional.empty());

    /** Creates limits with an unknown node rate. */
    public Limits(
            Optional<Integer> nodeRequests,
            Optional<Integer> clusterRequests,
            Optional<Long> bodySize,
            Optional<Duration> streamIdleTimeout) {
        this(nodeRequests, clusterRequests, bodySize, streamIdleTimeout, Optional.empty());
    }

    /** Creates limits on in-flight requests only. */
    public Limits(Optional<Integer> nodeRequests, Optional<Integer> clusterRequests) {
        this(nodeRequests, clusterRequests, Optional.empty(), Optional.empty());
    }
}
