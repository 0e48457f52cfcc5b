package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.traffic.LatencyHistogram;

/**
 * The requests of one release during some period, as counted by the gateways.
 *
 * @param errors requests with a server error or without a response
 * @param latency the response times of the other requests, and the waits of abandoned attempts, which are not in
 *     {@code requests}
 * @param warmLatency the part of {@code latency} from instances that had completed their warm-up
 */
public record ReleaseStats(long requests, long errors, LatencyHistogram latency, LatencyHistogram warmLatency) {

    public static final ReleaseStats EMPTY = new ReleaseStats(0, 0, LatencyHistogram.EMPTY, LatencyHistogram.EMPTY);

    public ReleaseStats plus(ReleaseStats other) {
        return new ReleaseStats(
                requests + other.requests,
                errors + other.errors,
                latency.plus(other.latency),
                warmLatency.plus(other.warmLatency));
    }

    public ReleaseStats minus(ReleaseStats earlier) {
        return new ReleaseStats(
                requests - earlier.requests,
                errors - earlier.errors,
                latency.minus(earlier.latency),
                warmLatency.minus(earlier.warmLatency));
    }

    Proportion errorRate() {
        return new Proportion(errors, requests);
    }

    /** Returns the proportion of all attempts that failed or were abandoned. */
    Proportion unsuccessfulRate() {
        long abandoned = Math.max(0, latency.total() + errors - requests);
        return new Proportion(errors + abandoned, requests + abandoned);
    }
}
