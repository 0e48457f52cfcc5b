package dev.holdfast.gateway.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.http.HttpHeaders;

/** A whole answer to a GET, as it is kept. Never changes. */
final class StoredAnswer {

    /** About what the objects around each header and the answer itself take. */
    private static final int BYTES_AROUND = 64;

    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;
    private final Map<String, List<String>> selection;
    private final Freshness freshness;
    private final long madeAt;

    /**
     * @param selection of the request's headers that the answer depends on
     * @param madeAt when a node made it, or said that it is still right, in the time of the gateway's nano clock
     */
    StoredAnswer(
            int status,
            HttpHeaders headers,
            byte[] body,
            Map<String, List<String>> selection,
            Freshness freshness,
            long madeAt) {
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.selection = selection;
        this.freshness = freshness;
        this.madeAt = madeAt;
    }

    int status() {
        return status;
    }

    /** Not to be changed. */
    HttpHeaders headers() {
        return headers;
    }

    /** Not to be changed. */
    byte[] body() {
        return body;
    }

    Freshness freshness() {
        return freshness;
    }

    Duration age(long now) {
        return Duration.ofNanos(Math.max(0, now - madeAt));
    }

    /** Whether a request with these headers may get it. */
    boolean suits(HttpHeaders request) {
        return selection.entrySet().stream()
                        .allMatch(selected ->
                                request.getOrEmpty(selected.getKey()).equals(selected.getValue()))
                && (!request.containsHeader(HttpHeaders.AUTHORIZATION)
                        || CachePolicy.isForAuthorized(CachePolicy.control(headers)));
    }

    /** The names of the request's headers that it depends on. */
    Set<String> variesBy() {
        return selection.keySet();
    }

    boolean isForTheSameAs(StoredAnswer other) {
        return selection.equals(other.selection);
    }

    /** Whether a node can be asked if it is still the same. */
    boolean hasValidator() {
        return headers.containsHeader(HttpHeaders.ETAG) || headers.containsHeader(HttpHeaders.LAST_MODIFIED);
    }

    /** The memory it takes, about. */
    int bytes() {
        int bytes = BYTES_AROUND + body.length;
        for (Map.Entry<String, List<String>> header : headers.headerSet()) {
            bytes += BYTES_AROUND + header.getKey().length();
            for (String value : header.getValue()) {
                bytes += value.length();
            }
        }
        return bytes;
    }
}
