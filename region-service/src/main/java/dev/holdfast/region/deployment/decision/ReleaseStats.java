package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.traffic.LatencyHistogram;

/**
 * The requests of one release during some period, as counted by the gateways.
 *
 * @param errors requests with a server error or without a response
 * @param clientErrors requests with a 4xx status
 * @param latency the response times of the other requests, and the waits of abandoned attempts, which are not in
 *     {@code requests}
 * @param warmLatency the part of {@code latency} from instances that had completed their warm-up
 */
public record ReleaseStats(
        long requests, long errors, long clientErrors, LatencyHistogram latency, LatencyHistogram warmLatency) {

    public static final ReleaseStats EMPTY = new ReleaseStats(0, 0, 0, LatencyHistogram.EMPTY, LatencyHistogram.EMPTY);

    public ReleaseStats plus(ReleaseStats other) {
        return new ReleaseStats(
                requests + other.requests,
                errors + other.errors,
                clientErrors + other.clientErrors,
                latency.plus(other.latency),
                warmLatency.plus(other.warmLatency));
    }

    public ReleaseStats minus(ReleaseStats earlier) {
        return new ReleaseStats(
                requests - earlier.requests,
                errors - earlier.errors,
                Math.max(0, clientErrors - earlier.clientErrors),
                latency.minus(earlier.latency),
                warmLatency.minus(earlier.warmLatency));
    }

    Proportion errorRate() {
        return new Proportion(errors, requests);
    }

    /** Omits the errors, which say nothing about the requests that a working release would have rejected. */
    Proportion clientErrorRate() {
        return new Proportion(clientErrors, Math.max(clientErrors, requests - errors));
    }

    /** Returns the proportion of all attempts that failed or were abandoned. */
    Proportion unsuccessfulRate() {
        long abandoned = Math.max(0, latency.total() + errors - requests);
        return new Proportion(errors + abandoned, requests + abandoned);
    }
}
