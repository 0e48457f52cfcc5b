package dev.holdfast.gateway.forwarding.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.holdfast.gateway.http.stage.BodyCopier;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Stores cached responses within a memory limit. Thread-safe. */
final class CacheStore implements BodyCopier.MemoryBudget {

    /** Per URI, for requests that differ in their Vary headers. Further variants are rarely requested twice. */
    private static final int MAX_VARIANTS = 20;

    private final Cache<CacheKey, Entry> entries;
    private final CacheLimits limits;
    private final AtomicLong bufferedBytes = new AtomicLong();

    /**
     * The cache state of one URI.
     *
     * @param responses newest first
     * @param invalidatedAt time of the last invalidation; responses requested before it are not stored
     * @param uncacheable whether the last response was uncacheable
     */
    private record Entry(List<CachedResponse> responses, Optional<Long> invalidatedAt, boolean uncacheable) {

        static final Entry EMPTY = new Entry(List.of(), Optional.empty(), false);

        boolean wasInvalidatedSince(long requestedAt) {
            return invalidatedAt
                    .filter(invalidated -> invalidated - requestedAt >= 0)
                    .isPresent();
        }
    }

    CacheStore(CacheLimits limits) {
        this.limits = limits;
        this.entries = Caffeine.newBuilder()
                .maximumWeight(limits.size().toBytes())
                .<CacheKey, Entry>weigher((key, entry) -> key.estimatedBytes()
                        + entry.responses().stream()
                                .mapToInt(CachedResponse::estimatedBytes)
                                .sum())
                .executor(Runnable::run)
                .build();
    }

    /** Returns the response that matches the request, regardless of its age, or null. */
    @Nullable
    CachedResponse find(CacheKey key, HttpHeaders request) {
        Entry entry = entries.getIfPresent(key);
        if (entry == null) {
            return null;
        }
        for (CachedResponse response : entry.responses()) {
            if (response.matches(request)) {
                return response;
            }
        }
        return null;
    }

    /** Returns the request's values of the headers that the URI's newest cached response varies by. */
    Map<String, List<String>> varyValues(CacheKey key, HttpHeaders request) {
        Entry entry = entries.getIfPresent(key);
        return entry == null || entry.responses().isEmpty()
                ? Map.of()
                : CachePolicy.varyValues(entry.responses().getFirst().varyHeaders(), request);
    }

    /** Returns whether the last response for the URI was uncacheable, in which case coalescing requests is useless. */
    boolean isUncacheable(CacheKey key) {
        Entry entry = entries.getIfPresent(key);
        return entry != null && entry.uncacheable();
    }

    /** Stores a response, replacing the same variant, unless the URI was invalidated since {@code requestedAt}. */
    void put(CacheKey key, CachedResponse response, long requestedAt) {
        entries.asMap().compute(key, (same, existing) -> {
            Entry entry = existing == null ? Entry.EMPTY : existing;
            if (entry.wasInvalidatedSince(requestedAt)) {
                return entry;
            }
            List<CachedResponse> responses = new ArrayList<>();
            responses.add(response);
            entry.responses().stream()
                    .filter(older -> !older.isSameVariantAs(response))
                    .limit(MAX_VARIANTS - 1)
                    .forEach(responses::add);
            return new Entry(List.copyOf(responses), entry.invalidatedAt(), false);
        });
    }

    /** Records an uncacheable response, and removes the now outdated responses that match the request. */
    void markUncacheable(CacheKey key, HttpHeaders request) {
        entries.asMap().compute(key, (same, existing) -> {
            Entry entry = existing == null ? Entry.EMPTY : existing;
            List<CachedResponse> others = entry.responses().stream()
                    .filter(response -> !response.matches(request))
                    .toList();
            return new Entry(others, entry.invalidatedAt(), others.isEmpty());
        });
    }

    /** Invalidates the cached and in-flight responses for a URI that a request may have modified. */
    void invalidate(CacheKey key, long now) {
        entries.put(key, new Entry(List.of(), Optional.of(now), false));
    }

    /** Removes a cluster's entries from other purge revisions than {@code purgeRevision}; all of them if it is null. */
    void purge(ClusterId cluster, @Nullable Revision purgeRevision) {
        entries.asMap()
                .keySet()
                .removeIf(key ->
                        key.cluster().equals(cluster) && !key.purgeRevision().equals(purgeRevision));
    }

    /** Returns the approximate size of the cache in bytes. */
    long estimatedBytes() {
        return entries.policy()
                .eviction()
                .map(eviction -> eviction.weightedSize().orElse(0))
                .orElse(0L);
    }

    /** Returns whether a body of this length in bytes is small enough to cache. */
    boolean fitsInEntry(long length) {
        return length <= limits.maxEntrySize().toBytes();
    }

    @Override
    public boolean tryReserve(int length, int additional) {
        if (!fitsInEntry((long) length + additional)) {
            return false;
        }
        if (bufferedBytes.addAndGet(additional) <= limits.size().toBytes()) {
            return true;
        }
        bufferedBytes.addAndGet(-additional);
        return false;
    }

    @Override
    public void release(int length) {
        bufferedBytes.addAndGet(-length);
    }
}
