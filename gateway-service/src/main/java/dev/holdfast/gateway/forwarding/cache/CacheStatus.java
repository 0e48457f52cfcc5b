package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;

/** Builds values of the {@code Cache-Status} header (RFC 9211), which reports how the cache handled a request. */
final class CacheStatus {

    static final String HEADER = "Cache-Status";

    private static final String CACHE = "holdfast";

    /** The reason that a request was forwarded to a node. */
    enum ForwardReason {
        URI_MISS("uri-miss"),
        STALE("stale"),
        /** The client required a fresher response than the cached one. */
        REQUEST("request");

        private final String token;

        ForwardReason(String token) {
            this.token = token;
        }
    }

    private CacheStatus() {}

    /** Describes a cache hit. The TTL is negative if the response is stale. */
    static String formatHit(Duration ttl) {
        return CACHE + "; hit; ttl=" + ttl.toSeconds();
    }

    /** Describes a cached response that a node has revalidated. */
    static String formatRevalidated(ForwardReason reason, Duration ttl) {
        return CACHE + "; fwd=" + reason.token + "; fwd-status=304; ttl=" + ttl.toSeconds();
    }

    /** Describes a response that was forwarded from a node. */
    static String formatForwarded(ForwardReason reason, boolean stored) {
        return CACHE + "; fwd=" + reason.token + (stored ? "; stored" : "");
    }
}
