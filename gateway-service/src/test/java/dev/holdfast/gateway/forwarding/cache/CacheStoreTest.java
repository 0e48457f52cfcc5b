package dev.holdfast.gateway.forwarding.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.util.unit.DataSize;

class CacheStoreTest {

    private static final CacheKey KEY = key("/");
    private static final HttpHeaders REQUEST = new HttpHeaders();

    private final CacheStore store =
            new CacheStore(new CacheLimits(DataSize.ofKilobytes(100), DataSize.ofKilobytes(10)));

    private static CacheKey key(String target) {
        return new CacheKey(new ClusterId("shop"), Revision.NONE, "http shop", target);
    }

    private static CachedResponse response(int bytes, Map<String, List<String>> varyValues) {
        return new CachedResponse(
                200,
                new HttpHeaders(),
                new byte[bytes],
                varyValues,
                new Freshness(Duration.ofMinutes(1), Duration.ZERO, Optional.empty()),
                0);
    }

    @Test
    void doesNotStoreResponseRequestedBeforeInvalidation() {
        store.invalidate(KEY, 10);
        store.put(KEY, response(1, Map.of()), 9);
        assertThat(store.find(KEY, REQUEST)).isNull();
        store.put(KEY, response(1, Map.of()), 11);
        assertThat(store.find(KEY, REQUEST)).isNotNull();
        store.invalidate(KEY, 12);
        assertThat(store.find(KEY, REQUEST)).isNull();
    }

    @Test
    void returnsVariantThatMatchesRequest() {
        CachedResponse german = response(1, Map.of("accept-language", List.of("de")));
        CachedResponse english = response(1, Map.of("accept-language", List.of("en")));
        CachedResponse newer = response(1, Map.of("accept-language", List.of("en")));
        List.of(german, english, newer).forEach(response -> store.put(KEY, response, 0));
        HttpHeaders request = new HttpHeaders();
        assertThat(store.find(KEY, request)).isNull();
        request.set("Accept-Language", "en");
        assertThat(store.find(KEY, request)).isSameAs(newer);
        store.markUncacheable(KEY, request);
        assertThat(store.find(KEY, request)).isNull();
        assertThat(store.isUncacheable(KEY)).isFalse();
        request.set("Accept-Language", "de");
        assertThat(store.find(KEY, request)).isSameAs(german);
    }

    @Test
    void staysWithinMemoryLimit() {
        for (int i = 0; i < 1000; i++) {
            store.put(key("/" + i), response(5_000, Map.of()), 0);
        }
        assertThat(store.estimatedBytes()).isBetween(50_000L, 102_400L);
        assertThat(store.fitsInEntry(10_240)).isTrue();
        assertThat(store.fitsInEntry(10_241)).isFalse();
        for (int i = 0; i < 10; i++) {
            assertThat(store.tryReserve(0, 10_240)).isTrue();
        }
        assertThat(store.tryReserve(0, 1)).isFalse();
        store.release(1);
        assertThat(store.tryReserve(0, 1)).isTrue();
        assertThat(store.tryReserve(10_240, 1)).isFalse();
    }
}
