package dev.holdfast.region.deployment.decision;

import java.time.Duration;

/**
 * Request statistics of one release since the start of a step, as counted by the gateways.
 *
 * @param errors requests with no response or with a status of 500 or higher
 * @param meanLatency mean latency of all responses; zero if there were none
 */
public record ReleaseStats(long requests, long errors, Duration meanLatency) {

    double errorPercent() {
        return requests == 0 ? 0 : 100.0 * errors / requests;
    }
}
