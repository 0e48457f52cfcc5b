package dev.holdfast.gateway;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.topology.ClusterSettings;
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
    static ClusterSettings fast() {
        return with(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    static ClusterSettings withLongEjections() {
        return with(Duration.ofMinutes(1), Duration.ofSeconds(2));
    }

    public static ClusterSettings withRequestTimeout(Duration requestTimeout) {
        return with(Duration.ofMinutes(1), requestTimeout);
    }

    /** Disables hedging, because on a busy machine another node would serve some requests first. */
    static ClusterSettings withAffinity(Optional<HashKey> key) {
        return withLongTimeouts(false).toBuilder()
                .balancing(new Balancing(BalancingPolicy.CONSISTENT_HASH, key, 50))
                .build();
    }

    static ClusterSettings with(Balancing balancing, Route... routes) {
        return with(Duration.ofMinutes(1), Retries.DEFAULT, balancing, routes);
    }

    /** Returns settings whose timeouts are longer than any test client waits. */
    static ClusterSettings withLongTimeouts(boolean hedge) {
        Duration never = Duration.ofMinutes(1);
        return with(Duration.ofSeconds(1), new Retries(3, Optional.empty(), hedge, never, 20, 3));
    }

    static ClusterSettings withCache(ClusterSettings settings, CacheSettings cache) {
        return with(settings, Optional.of(cache), Optional.empty());
    }

    /** Returns settings with long timeouts and these routes, given as the elements of a YAML list. */
    static ClusterSettings withRoutes(String routes) {
        return withLimits(Limits.NONE, HoldfastJson.yamlMapper().readValue("[" + routes + "]", Route[].class));
    }

    static ClusterSettings withoutRoutes() {
        ClusterSettings settings = fast();
        return settings.toBuilder().routes(List.of()).build();
    }

    static ClusterSettings with(
            ClusterSettings settings, Optional<CacheSettings> cache, Optional<MirrorSettings> mirror) {
        return settings.toBuilder().cache(cache).mirror(mirror).build();
    }

    private static ClusterSettings with(Duration ejection, Duration requestTimeout) {
        return with(ejection, new Retries(3, Optional.of(Duration.ofMillis(300)), true, requestTimeout, 20, 3));
    }

    /** Returns settings with long timeouts, these limits and, if any are given, these routes. */
    public static ClusterSettings withLimits(Limits limits, Route... routes) {
        ClusterSettings plain = withLongTimeouts(false);
        return plain.toBuilder()
                .routes(routes.length == 0 ? plain.routes() : List.of(routes))
                .limits(limits)
                .build();
    }

    /** Returns settings with long timeouts, and a retry budget that other tests cannot exhaust. */
    static ClusterSettings withEjection(Ejection ejection) {
        Duration never = Duration.ofMinutes(1);
        return with(ejection, new Retries(3, Optional.empty(), false, never, 100, 1000), Balancing.DEFAULT);
    }

    private static ClusterSettings with(Duration ejection, Retries retries) {
        return with(ejection, retries, Balancing.DEFAULT);
    }

    private static ClusterSettings with(Duration ejection, Retries retries, Balancing balancing, Route... routes) {
        return with(new Ejection(5, ejection, Duration.ofMinutes(5), 50), retries, balancing, routes);
    }

    private static ClusterSettings with(Ejection ejection, Retries retries, Balancing balancing, Route... routes) {
        return ClusterSettings.DEFAULT.toBuilder()
                .routes(routes.length == 0 ? List.of(new Route("*", "/")) : List.of(routes))
                .balancing(balancing)
                .retries(retries)
                .ejection(ejection)
                .build();
    }
}
