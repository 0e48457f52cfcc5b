package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.http.HttpHeaders;

/**
 * Decides which responses a shared cache may store and how it may use them (RFC 9111, section 3). Only explicitly
 * cacheable responses are stored, because a response without cache directives may be specific to one client.
 */
final class CachePolicy {

    /** Statuses with defined caching semantics that do not indicate a failure. */
    private static final Set<Integer> CACHEABLE_STATUSES = Set.of(200, 203, 204, 300, 301, 302, 307, 308, 404, 410);

    /** Request headers that ask for a partial response, or for a precondition that only a node can evaluate. */
    private static final List<String> BYPASS_HEADERS =
            List.of(HttpHeaders.RANGE, HttpHeaders.IF_RANGE, HttpHeaders.IF_MATCH, HttpHeaders.IF_UNMODIFIED_SINCE);

    /**
     * A response that varies by one of these is specific to one client: the gateway sets these headers to the client's
     * address, regardless of what the request contains.
     */
    private static final Set<String> PER_CLIENT_HEADERS = Set.of("*", "x-forwarded-for", "forwarded");

    /** Headers that are connection-specific, or generated each time the response is served. */
    private static final List<String> UNSTORED_HEADERS = List.of(
            HttpHeaders.CONNECTION,
            "Keep-Alive",
            HttpHeaders.PROXY_AUTHENTICATE,
            "Proxy-Authentication-Info",
            "Proxy-Connection",
            HttpHeaders.TE,
            HttpHeaders.TRAILER,
            HttpHeaders.TRANSFER_ENCODING,
            HttpHeaders.UPGRADE,
            HttpHeaders.AGE);

    /** Headers that describe the body, which a 304 response does not have. */
    private static final List<String> BODY_HEADERS =
            List.of(HttpHeaders.CONTENT_LENGTH, HttpHeaders.CONTENT_ENCODING, HttpHeaders.CONTENT_RANGE);

    /** IMF-fixdate (RFC 9110, section 5.6.7). The JDK's RFC 1123 format also accepts offsets and single digits. */
    private static final DateTimeFormatter HTTP_DATE = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'")
            .toFormatter(Locale.US)
            .withZone(ZoneOffset.UTC);

    private CachePolicy() {}

    /** Returns whether a GET or HEAD request bypasses the cache. */
    static boolean shouldBypass(HttpHeaders request, CacheControl control) {
        return control.has("no-store") || BYPASS_HEADERS.stream().anyMatch(request::containsHeader);
    }

    /** Returns whether the status describes the resource, rather than this particular request or a failure. */
    static boolean isCacheableStatus(int status) {
        return CACHEABLE_STATUSES.contains(status);
    }

    /**
     * Returns the freshness of a response to a GET request, or empty if the response must not be stored.
     *
     * @param received arrival time, used if the response has no {@code Date}
     */
    static Optional<Freshness> freshness(HttpHeaders request, int status, HttpHeaders response, Instant received) {
        CacheControl control = effectiveCacheControl(response);
        if (!isCacheableStatus(status)
                || control.has("no-store")
                || control.has("private")
                || response.containsHeader(HttpHeaders.SET_COOKIE)
                || varyHeaders(response).stream().anyMatch(PER_CLIENT_HEADERS::contains)
                || (request.containsHeader(HttpHeaders.AUTHORIZATION) && !isSharedDespiteAuthorization(control))) {
            return Optional.empty();
        }
        Optional<Duration> declared = freshnessLifetime(control, response, received);
        boolean hasValidator =
                response.containsHeader(HttpHeaders.ETAG) || response.containsHeader(HttpHeaders.LAST_MODIFIED);
        boolean allowed = declared.isPresent() || control.has("public") || control.has("no-cache");
        Duration lifetime = control.has("no-cache") ? Duration.ZERO : declared.orElse(Duration.ZERO);
        Freshness freshness = withStaleness(lifetime, control);
        boolean useful = hasValidator
                || lifetime.isPositive()
                || freshness.whileRevalidate().isPositive()
                || freshness.ifError().map(Duration::isPositive).orElse(true);
        return allowed && useful ? Optional.of(freshness) : Optional.empty();
    }

    /** A valid {@code CDN-Cache-Control} replaces {@code Cache-Control} for this cache (RFC 9213). */
    static CacheControl effectiveCacheControl(HttpHeaders response) {
        return cdnCacheControl(response)
                .orElseGet(() -> CacheControl.of(response.getOrEmpty(HttpHeaders.CACHE_CONTROL)));
    }

    private static Optional<CacheControl> cdnCacheControl(HttpHeaders response) {
        return CacheControl.parseTargeted(response.getOrEmpty("CDN-Cache-Control"));
    }

    /** Returns the response's age on arrival, as reported by upstream caches. */
    static Duration parseAge(HttpHeaders response) {
        return Optional.ofNullable(response.getFirst(HttpHeaders.AGE))
                .flatMap(age -> CacheControl.of(List.of("age=" + age)).durationOf("age"))
                .orElse(Duration.ZERO);
    }

    private static Optional<Duration> freshnessLifetime(CacheControl control, HttpHeaders response, Instant received) {
        Optional<Duration> maxAge = control.durationOf("s-maxage").or(() -> control.durationOf("max-age"));
        List<String> expires = response.get(HttpHeaders.EXPIRES);
        if (maxAge.isPresent() || expires == null || cdnCacheControl(response).isPresent()) {
            return maxAge;
        }
        String date = response.getFirst(HttpHeaders.DATE);
        Instant generated = date == null ? received : parseDate(date).orElse(received);
        // Repeated headers join to an invalid date, which means stale (RFC 9111, section 4.2.1).
        return Optional.of(timeUntilExpires(generated, String.join(", ", expires)));
    }

    /** An invalid date, such as 0, means that the response has already expired. */
    private static Duration timeUntilExpires(Instant date, String expires) {
        return parseDate(expires)
                .map(end -> Duration.between(date, end))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    private static Optional<Instant> parseDate(String date) {
        try {
            return Optional.of(Instant.from(HTTP_DATE.parse(date)));
        } catch (DateTimeParseException notADate) {
            return Optional.empty();
        }
    }

    /**
     * A response that always needs revalidation is served stale only if it explicitly allows that. {@code s-maxage}
     * also forbids stale responses, but explicit {@code stale-*} directives override it.
     */
    private static Freshness withStaleness(Duration lifetime, CacheControl control) {
        boolean neverStale =
                control.has("no-cache") || control.has("must-revalidate") || control.has("proxy-revalidate");
        if (neverStale) {
            return new Freshness(lifetime, Duration.ZERO, Optional.of(Duration.ZERO));
        }
        boolean onlyIfExplicit = control.has("s-maxage") || !(lifetime.isPositive() || control.has("public"));
        return new Freshness(
                lifetime,
                control.durationOf("stale-while-revalidate").orElse(Duration.ZERO),
                control.durationOf("stale-if-error")
                        .or(() -> onlyIfExplicit ? Optional.of(Duration.ZERO) : Optional.empty()));
    }

    /** Returns whether the response may be stored for, and served to, requests with an {@code Authorization} header. */
    static boolean isSharedDespiteAuthorization(CacheControl response) {
        return response.has("public") || response.has("s-maxage") || response.has("must-revalidate");
    }

    /** Returns the lowercase names of the request headers that the response depends on. */
    static List<String> varyHeaders(HttpHeaders response) {
        List<String> declared = parseVary(response);
        // Many servers omit this Vary header, and a client must not receive an encoding that it cannot decode.
        return declared.isEmpty() && response.containsHeader(HttpHeaders.CONTENT_ENCODING)
                ? List.of("accept-encoding")
                : declared;
    }

    private static List<String> parseVary(HttpHeaders response) {
        return response.getOrEmpty(HttpHeaders.VARY).stream()
                .flatMap(line -> List.of(line.toLowerCase(Locale.ROOT).split(",")).stream())
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the request's values of these headers. Requests with equal values receive the same response. */
    static Map<String, List<String>> varyValues(Collection<String> names, HttpHeaders request) {
        Map<String, List<String>> varyValues = new TreeMap<>();
        names.forEach(name -> varyValues.put(name, List.copyOf(request.getOrEmpty(name))));
        return varyValues;
    }

    /** Returns the response headers to store. */
    static HttpHeaders storedHeaders(HttpHeaders response) {
        HttpHeaders stored = new HttpHeaders();
        response.forEach(stored::addAll);
        response.getOrEmpty(HttpHeaders.CONNECTION).stream()
                .flatMap(line -> List.of(line.split(",")).stream())
                .map(String::strip)
                .forEach(stored::remove);
        UNSTORED_HEADERS.forEach(stored::remove);
        return stored;
    }

    /** Returns the stored headers, updated with those of a 304 response (RFC 9111, section 3.2). */
    static HttpHeaders revalidatedHeaders(HttpHeaders stored, HttpHeaders notModified) {
        HttpHeaders declared = storedHeaders(notModified);
        BODY_HEADERS.forEach(declared::remove);
        HttpHeaders updated = new HttpHeaders();
        updated.addAll(stored);
        declared.forEach(updated::put);
        return updated;
    }
}
