package dev.holdfast.gateway.forwarding.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.gateway.forwarding.cache.Freshness.Usability;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;

class CachePolicyTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static HttpHeaders headers(String... namesAndValues) {
        HttpHeaders headers = new HttpHeaders();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        return headers;
    }

    private static Optional<Freshness> freshness(String control) {
        return CachePolicy.freshness(headers(), 200, headers("Cache-Control", control, "ETag", "\"1\""), NOW);
    }

    private static Usability usability(String control, Duration age) {
        return freshness(control).orElseThrow().usability(age, CacheControl.NONE, HOUR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-store, max-age=60", "private, max-age=60", "private=\"x\", public", "must-revalidate"})
    void doesNotStorePrivateResponses(String control) {
        assertThat(freshness(control)).isEmpty();
    }

    @Test
    void doesNotStoreResponseWithoutCacheDirectives() {
        HttpHeaders page = headers("ETag", "\"1\"", "Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
        assertThat(CachePolicy.freshness(headers(), 200, page, NOW)).isEmpty();
    }

    @Test
    void doesNotStoreCookiesErrorsPartialContentOrVaryWildcard() {
        HttpHeaders stored = headers("Cache-Control", "public, max-age=60");
        assertThat(CachePolicy.freshness(headers(), 200, stored, NOW)).isPresent();
        assertThat(CachePolicy.freshness(headers(), 404, stored, NOW)).isPresent();
        for (int status : new int[] {206, 304, 400, 401, 500, 503}) {
            assertThat(CachePolicy.freshness(headers(), status, stored, NOW)).isEmpty();
        }
        stored.set("Vary", "Accept, *");
        assertThat(CachePolicy.freshness(headers(), 200, stored, NOW)).isEmpty();
        stored.remove("Vary");
        stored.set("Set-Cookie", "a=b");
        assertThat(CachePolicy.freshness(headers(), 200, stored, NOW)).isEmpty();
    }

    /** The gateway sets these headers itself, so the incoming request does not show their values. */
    @ParameterizedTest
    @CsvSource({"X-Forwarded-For, false", "'Accept, forwarded', false", "X-Forwarded-Proto, true"})
    void doesNotStoreResponseThatVariesByClientAddress(String vary, boolean cacheable) {
        HttpHeaders response = headers("Cache-Control", "public, max-age=60", "Vary", vary);
        Optional<Freshness> freshness = CachePolicy.freshness(headers(), 200, response, NOW);
        assertThat(freshness.isPresent()).isEqualTo(cacheable);
    }

    @ParameterizedTest
    @CsvSource({
        "'max-age=60', false",
        "'public, max-age=60', true",
        "'s-maxage=60', true",
        "'max-age=6, must-revalidate', true"
    })
    void storesAuthorizedResponseOnlyIfExplicitlyAllowed(String control, boolean cacheable) {
        HttpHeaders authorized = headers("Authorization", "Bearer a");
        assertThat(CachePolicy.freshness(authorized, 200, headers("Cache-Control", control), NOW)
                        .isPresent())
                .isEqualTo(cacheable);
    }

    @ParameterizedTest
    @CsvSource({
        "'max-age=60', 59, FRESH",
        "'max-age=60', 60, STALE_IF_ERROR",
        "'max-age=60', 3660, MUST_REVALIDATE",
        "'max-age=60, s-maxage=10', 11, MUST_REVALIDATE",
        "'s-maxage=10, stale-if-error=5', 14, STALE_IF_ERROR",
        "'s-maxage=10, stale-while-revalidate=5', 14, STALE_WHILE_REVALIDATE",
        "'max-age=60, stale-while-revalidate=5', 66, STALE_IF_ERROR",
        "'max-age=60, stale-if-error=0', 61, MUST_REVALIDATE",
        "'max-age=60, must-revalidate, stale-if-error=50', 61, MUST_REVALIDATE",
        "'max-age=60, proxy-revalidate', 61, MUST_REVALIDATE",
        "'max-age=60, no-cache', 0, MUST_REVALIDATE",
        "'max-age=0', 0, MUST_REVALIDATE",
        "'max-age=0, public', 0, STALE_IF_ERROR",
        "'public', 0, STALE_IF_ERROR"
    })
    void determinesUsabilityFromDirectivesAndAge(String control, int age, Usability usability) {
        assertThat(usability(control, Duration.ofSeconds(age))).isEqualTo(usability);
    }

    @Test
    void expiresIsRelativeToDateHeader() {
        HttpHeaders response =
                headers("Date", "Thu, 01 Jan 2015 00:00:00 GMT", "Expires", "Thu, 01 Jan 2015 00:01:00 GMT");
        assertThat(CachePolicy.freshness(headers(), 200, response, NOW)
                        .orElseThrow()
                        .lifetime())
                .isEqualTo(Duration.ofMinutes(1));
        response.remove("Date");
        assertThat(CachePolicy.freshness(headers(), 200, response, NOW)).isEmpty();
        response.set("Expires", "0");
        assertThat(CachePolicy.freshness(headers(), 200, response, NOW)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-cache", "max-age=0", "max-age=9", "min-fresh=51"})
    void requestForFresherResponseStillAllowsStaleIfError(String request) {
        Freshness freshness = freshness("max-age=60, stale-while-revalidate=60").orElseThrow();
        Usability usability = freshness.usability(Duration.ofSeconds(10), CacheControl.of(List.of(request)), HOUR);
        assertThat(usability).isEqualTo(Usability.STALE_IF_ERROR);
    }

    @Test
    void updatesStoredHeadersFrom304() {
        HttpHeaders stored = headers("ETag", "\"1\"", "Content-Length", "5", "Cache-Control", "max-age=1");
        HttpHeaders updated = CachePolicy.revalidatedHeaders(
                stored,
                headers("Cache-Control", "max-age=9", "Content-Length", "0", "Connection", "X-Hop", "X-Hop", "1"));
        assertThat(updated.getFirst("Cache-Control")).isEqualTo("max-age=9");
        assertThat(updated.getFirst("Content-Length")).isEqualTo("5");
        assertThat(updated.headerNames()).containsExactlyInAnyOrder("ETag", "Content-Length", "Cache-Control");
    }

    private static String controls(Generator random) {
        List<String> directives = List.of(
                "public",
                "private",
                "no-store",
                "no-cache",
                "must-revalidate",
                "max-age=0",
                "max-age=60",
                "s-maxage=30",
                "stale-if-error=90",
                "stale-while-revalidate=90");
        return String.join(
                ", ", new LinkedHashSet<>(random.listOf(0, directives.size(), () -> random.oneOf(directives))));
    }

    @SeededTest
    void neverSkipsRequiredRevalidation(Generator random) {
        String control = controls(random);
        int age = random.between(0, 200);
        Optional<Freshness> freshness = freshness(control);
        if (control.contains("private") || control.contains("no-store")) {
            assertThat(freshness).isEmpty();
            return;
        }
        freshness.ifPresent(cached -> {
            Usability usability = cached.usability(Duration.ofSeconds(age), CacheControl.NONE, HOUR);
            if (control.contains("no-cache") || (control.contains("must-revalidate") && age >= 60)) {
                assertThat(usability).isEqualTo(Usability.MUST_REVALIDATE);
            }
            if (control.contains("s-maxage") && age >= 30) {
                assertThat(usability).isNotEqualTo(Usability.FRESH);
            }
        });
    }

    /** An exception would fail a request whose response has already arrived. */
    @SeededTest(seeds = 300)
    void handlesArbitraryResponseHeaders(Generator random) {
        String text = random.text(Character.MAX_VALUE);
        long number = random.anyLong();
        for (String value : List.of(text, Long.toString(number), "public, max-age=" + number)) {
            HttpHeaders response = headers("Cache-Control", "public, " + value, "ETag", value, "Age", value);
            List.of("Date", "Expires", "Last-Modified", "Vary", "Content-Encoding", "Connection")
                    .forEach(name -> response.add(name, value));
            CachePolicy.freshness(headers(), 200, CachePolicy.revalidatedHeaders(response, response), NOW)
                    .ifPresent(cached ->
                            cached.usability(CachePolicy.parseAge(response), CacheControl.of(List.of(value)), HOUR));
            assertThat(CachePolicy.parseAge(response).toNanos()).isNotNegative();
        }
    }

    @Test
    void compressedResponseVariesByAcceptEncoding() {
        assertThat(CachePolicy.varyHeaders(headers("Content-Encoding", "gzip"))).containsExactly("accept-encoding");
        assertThat(CachePolicy.varyHeaders(headers("Content-Encoding", "gzip", "Vary", "X-A , Accept")))
                .containsExactly("x-a", "accept");
    }

    @SeededTest
    void usabilityNeverImprovesWithAge(Generator random) {
        String control = controls(random);
        int age = random.between(0, 9999);
        freshness(control)
                .ifPresent(cached -> assertThat(cached.usability(Duration.ofSeconds(age + 1), CacheControl.NONE, HOUR))
                        .isGreaterThanOrEqualTo(cached.usability(Duration.ofSeconds(age), CacheControl.NONE, HOUR)));
    }

    private static Optional<Long> lifetimeSeconds(String... response) {
        return CachePolicy.freshness(headers(), 200, headers(response), NOW)
                .map(freshness -> freshness.lifetime().toSeconds());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max-age=600 | no-store | 600",
                "max-age=1, max-age=600, other=\"a,b\";x | max-age=5 | 600",
                "no-store=?0, max-age=600 | max-age=5 | 600",
                "no-store | max-age=5 |",
                "private | max-age=5 |",
                "unknown | max-age=5 |",
                "max-age=\"600\" | max-age=5 | 5",
                "MAX-AGE=600 | max-age=5 | 5",
                "max-age =600 | max-age=5 | 5",
                "max-age=600, | max-age=5 | 5",
                "max-age=600, && | max-age=5 | 5"
            })
    void validCdnCacheControlReplacesCacheControl(String targeted, String general, @Nullable Long seconds) {
        assertThat(lifetimeSeconds("CDN-Cache-Control", targeted, "Cache-Control", general))
                .isEqualTo(Optional.ofNullable(seconds));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Thu, 01 Jan 2026 01:00:00 +0000",
                "Thu, 1 Jan 2026 01:00:00 GMT",
                "Thu, 01 Jan 2026 01:00 GMT",
                "01 Jan 2026 01:00:00 GMT",
                "0"
            })
    void invalidExpiresIsStale(String expires) {
        assertThat(lifetimeSeconds("Expires", expires).orElse(0L)).isZero();
    }

    @Test
    void expiresCountsOnlyOnceAndWithoutCdnCacheControl() {
        String later = "Thu, 01 Jan 2026 01:00:00 GMT";
        assertThat(lifetimeSeconds("Expires", later)).contains(3600L);
        assertThat(lifetimeSeconds("Expires", later, "Expires", later).orElse(0L))
                .isZero();
        assertThat(lifetimeSeconds("Expires", later, "CDN-Cache-Control", "public")
                        .orElse(0L))
                .isZero();
    }
}
