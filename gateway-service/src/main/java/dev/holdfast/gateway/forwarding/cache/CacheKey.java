package dev.holdfast.gateway.forwarding.cache;

import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * The key under which responses are cached.
 *
 * @param purgeRevision the cluster's last known cache purge at the time of the request
 * @param origin host and port as seen by the client, including the headers of trusted proxies
 * @param target encoded path and query
 */
record CacheKey(ClusterId cluster, Revision purgeRevision, String origin, String target) {

    private static final int OVERHEAD_BYTES = 200;

    /** Nodes use these headers to build links and redirects. */
    private static final List<String> PROXY_HEADERS =
            List.of("X-Forwarded-Proto", "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Prefix");

    /**
     * Builds the key for a request.
     *
     * @param trusted whether the request comes from a trusted proxy, whose {@code X-Forwarded-*} headers reach the
     *     nodes
     */
    static CacheKey of(ClusterId cluster, Revision purgeRevision, ServerHttpRequest request, boolean trusted) {
        HttpHeaders headers = request.getHeaders();
        StringBuilder origin = new StringBuilder().append(headers.getFirst(HttpHeaders.HOST));
        if (trusted) {
            PROXY_HEADERS.forEach(name -> origin.append(' ').append(headers.getFirst(name)));
        }
        return new CacheKey(cluster, purgeRevision, origin.toString(), RequestTarget.forwardedTarget(request));
    }

    /** Returns the approximate memory usage in bytes. */
    int estimatedBytes() {
        return OVERHEAD_BYTES + origin.length() + target.length();
    }
}
