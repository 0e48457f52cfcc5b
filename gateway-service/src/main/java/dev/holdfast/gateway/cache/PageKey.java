package dev.holdfast.gateway.cache;

import dev.holdfast.gateway.forwarding.RequestTarget;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * What answers are kept under.
 *
 * @param purged the last purge of the cluster's answers that was known when this one was asked for
 * @param origin host and port as the user sees them, with what trusted proxies say
 * @param target path and query, encoded
 */
record PageKey(ClusterId cluster, Revision purged, String origin, String target) {

    private static final int BYTES_AROUND = 200;

    /** By which nodes make links and redirects. */
    private static final List<String> SAID_BY_PROXIES =
            List.of("X-Forwarded-Proto", "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Prefix");

    /** @param trusted whether the request comes from a proxy whose word on the user's own request nodes get to hear */
    static PageKey of(ClusterId cluster, Revision purged, ServerHttpRequest request, boolean trusted) {
        HttpHeaders headers = request.getHeaders();
        StringBuilder origin = new StringBuilder().append(headers.getFirst(HttpHeaders.HOST));
        if (trusted) {
            SAID_BY_PROXIES.forEach(name -> origin.append(' ').append(headers.getFirst(name)));
        }
        return new PageKey(cluster, purged, origin.toString(), RequestTarget.forwarded(request));
    }

    /** The memory it takes, about. */
    int bytes() {
        return BYTES_AROUND + origin.length() + target.length();
    }
}
