package dev.holdfast.gateway.forwarding.ratelimit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Holds the rate limit buckets of all clients of this gateway. Thread-safe. */
public final class ClientRateLimiter {

    /** About 30 MB. With more clients within one refill period, some buckets are evicted and thus refill early. */
    private static final int MAX_CLIENTS = 100_000;

    private final Cache<Key, RateLimitBucket> buckets;
    private final LongSupplier nanoClock;

    /** A route keeps its buckets unless its ID, its limit, its nodes or the requests that it matches change. */
    private record Key(
            ClusterId cluster,
            Map<String, String> nodes,
            Optional<String> id,
            String host,
            String pathPrefix,
            List<RouteRule> predicates,
            RateLimit limit,
            String client) {}

    public ClientRateLimiter(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MAX_CLIENTS)
                .expireAfter(
                        Expiry.<Key, RateLimitBucket>accessing((key, bucket) -> Duration.ofNanos(bucket.refillNanos())))
                .ticker(nanoClock::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /** Acquires a permit for the client. Returns zero on success, or else the time until one is available. */
    public Duration tryAcquire(ClusterId cluster, Route route, RateLimit limit, String client) {
        long now = nanoClock.getAsLong();
        Key key = new Key(
                cluster,
                route.nodes(),
                route.id(),
                route.host(),
                route.pathPrefix(),
                route.predicates(),
                limit,
                client);
        RateLimitBucket bucket = buckets.get(key, absent -> new RateLimitBucket(limit, now));
        return Duration.ofNanos(bucket.tryAcquire(now));
    }
}
