package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;
import java.util.Optional;

/**
 * The freshness lifetime of a response, and how long it may be served stale.
 *
 * @param lifetime measured from when the node generated the response; zero if it must always be revalidated
 * @param whileRevalidate how long it may be served stale during background revalidation (RFC 5861)
 * @param ifError how long it may be served stale when the nodes fail; empty to use the cluster's setting
 */
record Freshness(Duration lifetime, Duration whileRevalidate, Optional<Duration> ifError) {

    /** How a cached response may be used at a given age. */
    enum Usability {
        FRESH,
        /** Served immediately, and revalidated in the background. */
        STALE_WHILE_REVALIDATE,
        /** Served if the nodes fail. */
        STALE_IF_ERROR,
        /** Served only after a node has revalidated it. */
        MUST_REVALIDATE
    }

    /**
     * Returns how a response of this age may be used.
     *
     * @param request the client's {@code Cache-Control} directives
     * @param clusterIfError the cluster's default for responses without {@code stale-if-error}
     */
    Usability usability(Duration age, CacheControl request, Duration clusterIfError) {
        Duration stale = age.minus(lifetime);
        boolean wantsNewer = request.has("no-cache")
                || request.durationOf("max-age")
                        .filter(maxAge -> age.compareTo(maxAge) > 0)
                        .isPresent()
                || request.durationOf("min-fresh")
                        .filter(minFresh -> stale.plus(minFresh).isPositive())
                        .isPresent();
        if (!wantsNewer && stale.isNegative()) {
            return Usability.FRESH;
        }
        if (!wantsNewer && stale.compareTo(whileRevalidate) < 0) {
            return Usability.STALE_WHILE_REVALIDATE;
        }
        return stale.compareTo(ifError.orElse(clusterIfError)) < 0
                ? Usability.STALE_IF_ERROR
                : Usability.MUST_REVALIDATE;
    }
}
