package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** Tracks in-flight fetches, so that concurrent cache misses for the same response wait for one fetch. Thread-safe. */
final class RequestCoalescer {

    private final ConcurrentMap<FetchKey, Fetch> inFlight = new ConcurrentHashMap<>();
    private final Scheduler timer;

    RequestCoalescer(Scheduler timer) {
        this.timer = timer;
    }

    /** A cache key, and the Vary header values that requests must share to receive the same response. */
    record FetchKey(CacheKey cacheKey, Map<String, List<String>> varyValues) {}

    /** An upstream request that other requests can wait for. */
    final class Fetch {

        private final FetchKey key;
        private final long startedAt;
        private final Sinks.One<Boolean> result = Sinks.one();

        private Fetch(FetchKey key, long startedAt) {
            this.key = key;
            this.startedAt = startedAt;
        }

        long startedAt() {
            return startedAt;
        }

        /**
         * Releases the waiting requests. Only the first call has an effect.
         *
         * @param lookUpAgain whether they should repeat the lookup, because a response was cached or the fetch was
         *     canceled
         */
        void complete(boolean lookUpAgain) {
            inFlight.remove(key, this);
            result.tryEmitValue(lookUpAgain);
        }

        /** Emits the value passed to {@link #complete}, or false when {@code timeout} expires. */
        Mono<Boolean> awaitCompletion(Duration timeout) {
            return timeout.isPositive() ? result.asMono().timeout(timeout, Mono.just(false), timer) : Mono.just(false);
        }
    }

    /** Returns the in-flight fetch with the same key. If there is none, registers {@code fetch} and returns null. */
    @Nullable
    Fetch startOrJoin(Fetch fetch) {
        return inFlight.putIfAbsent(fetch.key, fetch);
    }

    Fetch newFetch(FetchKey key, long startedAt) {
        return new Fetch(key, startedAt);
    }
}
