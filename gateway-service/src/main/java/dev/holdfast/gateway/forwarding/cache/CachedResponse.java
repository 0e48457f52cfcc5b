package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.http.HttpHeaders;

/** A complete cached response to a GET request. Immutable. */
final class CachedResponse {

    /** Approximate object overhead of each header, and of the response itself. */
    private static final int OVERHEAD_BYTES = 64;

    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;
    private final Map<String, List<String>> varyValues;
    private final Freshness freshness;
    private final long generatedAt;

    /**
     * @param varyValues the values of the request headers that the response depends on
     * @param generatedAt when a node generated or revalidated the response, in nanoseconds on the gateway's monotonic
     *     clock
     */
    CachedResponse(
            int status,
            HttpHeaders headers,
            byte[] body,
            Map<String, List<String>> varyValues,
            Freshness freshness,
            long generatedAt) {
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.varyValues = varyValues;
        this.freshness = freshness;
        this.generatedAt = generatedAt;
    }

    int status() {
        return status;
    }

    /** Returns the headers, which the caller must not modify. */
    HttpHeaders headers() {
        return headers;
    }

    /** Returns the body, which the caller must not modify. */
    byte[] body() {
        return body;
    }

    Freshness freshness() {
        return freshness;
    }

    Duration age(long now) {
        return Duration.ofNanos(Math.max(0, now - generatedAt));
    }

    /** Returns whether this response may be served to a request with these headers. */
    boolean matches(HttpHeaders request) {
        return varyValues.entrySet().stream()
                        .allMatch(selected ->
                                request.getOrEmpty(selected.getKey()).equals(selected.getValue()))
                && (!request.containsHeader(HttpHeaders.AUTHORIZATION)
                        || CachePolicy.isSharedDespiteAuthorization(CachePolicy.effectiveCacheControl(headers)));
    }

    /** Returns the names of the request headers that this response depends on. */
    Set<String> varyHeaders() {
        return varyValues.keySet();
    }

    boolean isSameVariantAs(CachedResponse other) {
        return varyValues.equals(other.varyValues);
    }

    /** Returns whether this response can be revalidated with a conditional request. */
    boolean hasValidator() {
        return headers.containsHeader(HttpHeaders.ETAG) || headers.containsHeader(HttpHeaders.LAST_MODIFIED);
    }

    /** Returns the approximate memory usage in bytes. */
    int estimatedBytes() {
        int bytes = OVERHEAD_BYTES + body.length;
        for (Map.Entry<String, List<String>> header : headers.headerSet()) {
            bytes += OVERHEAD_BYTES + header.getKey().length();
            for (String value : header.getValue()) {
                bytes += value.length();
            }
        }
        return bytes;
    }
}
