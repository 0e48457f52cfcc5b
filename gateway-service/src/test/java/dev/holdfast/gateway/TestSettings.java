package dev.holdfast.gateway;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.HashKey;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Cluster settings for tests. */
public final class TestSettings {

    private TestSettings() {}

    /** Returns the defaults, with durations short enough for tests. */
    static HttpClusterSpec fast() {
        return with(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    static HttpClusterSpec withLongEjections() {
        return with(Duration.ofMinutes(1), Duration.ofSeconds(2));
    }

    public static HttpClusterSpec withRequestTimeout(Duration requestTimeout) {
        return with(Duration.ofMinutes(1), requestTimeout);
    }

    /** Disables hedging, because on a busy machine another node would serve some requests first. */
    static HttpClusterSpec withAffinity(Optional<HashKey> key) {
        return withLongTimeouts(false)
                .with()
                .balancing(new Balancing(BalancingPolicy.CONSISTENT_HASH, key, 50))
                .build();
    }

    static HttpClusterSpec with(Balancing balancing, Route... routes) {
        return with(Duration.ofMinutes(1), Retries.DEFAULT, balancing, routes);
    }

    /** Returns settings whose timeouts are longer than any test client waits. */
    static HttpClusterSpec withLongTimeouts(boolean hedge) {
        Duration never = Duration.ofMinutes(1);
        return with(Duration.ofSeconds(1), new Retries(3, Optional.empty(), hedge, never, 20, 3));
    }

    static HttpClusterSpec withCache(HttpClusterSpec settings, CacheSettings cache) {
        return with(settings, Optional.of(cache), Optional.empty());
    }

    /** Returns settings with long timeouts and these routes, given as the elements of a YAML list. */
    static HttpClusterSpec withRoutes(String routes) {
        return withLimits(Limits.NONE, HoldfastJson.yamlMapper().readValue("[" + routes + "]", Route[].class));
    }

    static HttpClusterSpec withoutRoutes() {
        HttpClusterSpec settings = fast();
        return settings.with().routes(List.of()).build();
    }

    static HttpClusterSpec with(
            HttpClusterSpec settings, Optional<CacheSettings> cache, Optional<MirrorSettings> mirror) {
        return settings.with().cache(cache).mirror(mirror).build();
    }

    private static HttpClusterSpec with(Duration ejection, Duration requestTimeout) {
        return with(ejection, new Retries(3, Optional.of(Duration.ofMillis(300)), true, requestTimeout, 20, 3));
    }

    /** Returns settings with long timeouts, these limits and, if any are given, these routes. */
    public static HttpClusterSpec withLimits(Limits limits, Route... routes) {
        HttpClusterSpec plain = withLongTimeouts(false);
        return plain.with()
                .routes(routes.length == 0 ? plain.routes() : List.of(routes))
                .limits(limits)
                .build();
    }

    /** Returns settings with long timeouts, and a retry budget that other tests cannot exhaust. */
    static HttpClusterSpec withEjection(Ejection ejection) {
        Duration never = Duration.ofMinutes(1);
        return with(ejection, new Retries(3, Optional.empty(), false, never, 100, 1000), Balancing.DEFAULT);
    }

    private static HttpClusterSpec with(Duration ejection, Retries retries) {
        return with(ejection, retries, Balancing.DEFAULT);
    }

    private static HttpClusterSpec with(Duration ejection, Retries retries, Balancing balancing, Route... routes) {
        return with(
                new Ejection(5, 50, Optional.empty(), ejection, Duration.ofMinutes(5), 50), retries, balancing, routes);
    }

    private static HttpClusterSpec with(Ejection ejection, Retries retries, Balancing balancing, Route... routes) {
        return HttpClusterSpec.DEFAULT
                .with()
                .routes(routes.length == 0 ? List.of(new Route("*", "/")) : List.of(routes))
                .balancing(balancing)
                .retries(retries)
                .ejection(ejection)
                .build();
    }
}
