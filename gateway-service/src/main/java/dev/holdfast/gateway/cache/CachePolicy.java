package dev.holdfast.gateway.cache;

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
 * What a cache that many users share may keep (RFC 9111, 3), and what it may do with it. Only what says itself that it may
 * be kept is: an answer without a word about it may be meant for the one user who asked.
 */
final class CachePolicy {

    /** Whose meaning for caches is known, and which aren't failures. */
    private static final Set<Integer> KEPT = Set.of(200, 203, 204, 300, 301, 302, 307, 308, 404, 410);

    /** With them a request asks for something else than the whole answer, or for a node's own word. */
    private static final List<String> PASSED_BY =
            List.of(HttpHeaders.RANGE, HttpHeaders.IF_RANGE, HttpHeaders.IF_MATCH, HttpHeaders.IF_UNMODIFIED_SINCE);

    /** What varies by one of them is for one user: gateways tell nodes by these headers who asks, whatever the request itself says. */
    private static final Set<String> FOR_ONE_USER = Set.of("*", "x-forwarded-for", "forwarded");

    /** They are of one connection, or made anew for each answer that is given. */
    private static final List<String> NOT_KEPT = List.of(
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

    /** They tell of the body, and a 304 has none. */
    private static final List<String> OF_BODY =
            List.of(HttpHeaders.CONTENT_LENGTH, HttpHeaders.CONTENT_ENCODING, HttpHeaders.CONTENT_RANGE);

    /** IMF-fixdate (RFC 9110, section 5.6.7). The JDK's RFC 1123 format also accepts offsets and single digits. */
    private static final DateTimeFormatter HTTP_DATE = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'")
            .toFormatter(Locale.US)
            .withZone(ZoneOffset.UTC);

    private CachePolicy() {}

    /** Whether a GET or HEAD has nothing to do with the cache. */
    static boolean passesBy(HttpHeaders request, CacheControl control) {
        return control.has("no-store") || PASSED_BY.stream().anyMatch(request::containsHeader);
    }

    /** Whether the status tells of the page, and not only of this request or of trouble. */
    static boolean isOfPage(int status) {
        return KEPT.contains(status);
    }

    /**
     * How an answer to a GET may be kept; empty when it may not.
     *
     * @param received when it came, for answers that have no date
     */
    static Optional<Freshness> freshness(HttpHeaders request, int status, HttpHeaders answer, Instant received) {
        CacheControl control = control(answer);
        if (!KEPT.contains(status)
                || control.has("no-store")
                || control.has("private")
                || answer.containsHeader(HttpHeaders.SET_COOKIE)
                || variesBy(answer).stream().anyMatch(FOR_ONE_USER::contains)
                || (request.containsHeader(HttpHeaders.AUTHORIZATION) && !isForAuthorized(control))) {
            return Optional.empty();
        }
        Optional<Duration> said = lifetime(control, answer, received);
        boolean validated = answer.containsHeader(HttpHeaders.ETAG) || answer.containsHeader(HttpHeaders.LAST_MODIFIED);
        boolean allowed = said.isPresent() || control.has("public") || control.has("no-cache");
        Duration lifetime = control.has("no-cache") ? Duration.ZERO : said.orElse(Duration.ZERO);
        Freshness freshness = withStaleness(lifetime, control);
        boolean useful = validated
                || lifetime.isPositive()
                || freshness.whileRevalidate().isPositive()
                || freshness.ifError().map(Duration::isPositive).orElse(true);
        return allowed && useful ? Optional.of(freshness) : Optional.empty();
    }

    /** Returns the directives for this cache: a valid {@code CDN-Cache-Control} replaces {@code Cache-Control} (RFC 9213). */
    static CacheControl control(HttpHeaders response) {
        return targeted(response).orElseGet(() -> CacheControl.of(response.getOrEmpty(HttpHeaders.CACHE_CONTROL)));
    }

    private static Optional<CacheControl> targeted(HttpHeaders response) {
        return CacheControl.targeted(response.getOrEmpty("CDN-Cache-Control"));
    }

    /** How old an answer was already when it came, by what caches on its way say. */
    static Duration age(HttpHeaders answer) {
        return Optional.ofNullable(answer.getFirst(HttpHeaders.AGE))
                .flatMap(age -> CacheControl.of(List.of("age=" + age)).seconds("age"))
                .orElse(Duration.ZERO);
    }

    private static Optional<Duration> lifetime(CacheControl control, HttpHeaders answer, Instant received) {
        return control.seconds("s-maxage")
                .or(() -> control.seconds("max-age"))
                .or(() -> Optional.ofNullable(answer.get(HttpHeaders.EXPIRES))
                        .filter(expires -> targeted(answer).isEmpty())
                        // Repeated headers join to an invalid date, which means stale (RFC 9111, section 4.2.1).
                        .map(expires -> between(date(answer).orElse(received), String.join(", ", expires))));
    }

    private static Optional<Instant> date(HttpHeaders answer) {
        return Optional.ofNullable(answer.getFirst(HttpHeaders.DATE)).flatMap(CachePolicy::instant);
    }

    /** Something else than a date, such as 0, means that the time is over. */
    private static Duration between(Instant date, String expires) {
        return instant(expires)
                .map(end -> Duration.between(date, end))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    private static Optional<Instant> instant(String date) {
        try {
            return Optional.of(Instant.from(HTTP_DATE.parse(date)));
        } catch (DateTimeParseException notADate) {
            return Optional.empty();
        }
    }

    /**
     * An answer that was to be asked for each time is never given otherwise, unless it says so itself. {@code s-maxage} forbids
     * stale answers too, but who adds how long they may be given means it.
     */
    private static Freshness withStaleness(Duration lifetime, CacheControl control) {
        boolean never = control.has("no-cache") || control.has("must-revalidate") || control.has("proxy-revalidate");
        if (never) {
            return new Freshness(lifetime, Duration.ZERO, Optional.of(Duration.ZERO));
        }
        boolean onlyIfSaid = control.has("s-maxage") || !(lifetime.isPositive() || control.has("public"));
        return new Freshness(
                lifetime,
                control.seconds("stale-while-revalidate").orElse(Duration.ZERO),
                control.seconds("stale-if-error").or(() -> onlyIfSaid ? Optional.of(Duration.ZERO) : Optional.empty()));
    }

    /** Whether an answer may be given to other users than the one whose authorization it was made for, and the reverse. */
    static boolean isForAuthorized(CacheControl answer) {
        return answer.has("public") || answer.has("s-maxage") || answer.has("must-revalidate");
    }

    /** The names of the request's headers that the answer depends on, in lower case. */
    static List<String> variesBy(HttpHeaders answer) {
        List<String> said = named(answer);
        // Many servers forget to say so, and who can't read it must not get it.
        return said.isEmpty() && answer.containsHeader(HttpHeaders.CONTENT_ENCODING)
                ? List.of("accept-encoding")
                : said;
    }

    private static List<String> named(HttpHeaders answer) {
        return answer.getOrEmpty(HttpHeaders.VARY).stream()
                .flatMap(line -> List.of(line.toLowerCase(Locale.ROOT).split(",")).stream())
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** What the request says in these headers; requests with equal selections get the same answer. */
    static Map<String, List<String>> selection(Collection<String> names, HttpHeaders request) {
        Map<String, List<String>> selection = new TreeMap<>();
        names.forEach(name -> selection.put(name, List.copyOf(request.getOrEmpty(name))));
        return selection;
    }

    /** The headers that are kept of an answer. */
    static HttpHeaders kept(HttpHeaders answer) {
        HttpHeaders kept = new HttpHeaders();
        answer.forEach(kept::addAll);
        answer.getOrEmpty(HttpHeaders.CONNECTION).stream()
                .flatMap(line -> List.of(line.split(",")).stream())
                .map(String::strip)
                .forEach(kept::remove);
        NOT_KEPT.forEach(kept::remove);
        return kept;
    }

    /** The headers of a kept answer that a node has found still right, with what it said then (RFC 9111, 3.2). */
    static HttpHeaders renewed(HttpHeaders kept, HttpHeaders notModified) {
        HttpHeaders said = kept(notModified);
        OF_BODY.forEach(said::remove);
        HttpHeaders renewed = new HttpHeaders();
        renewed.addAll(kept);
        said.forEach(renewed::put);
        return renewed;
    }
}
