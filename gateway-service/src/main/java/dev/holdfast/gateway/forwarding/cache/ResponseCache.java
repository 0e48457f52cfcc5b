package dev.holdfast.gateway.forwarding.cache;

import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.retry.RetryRules;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.client.TrustedAddresses;
import dev.holdfast.gateway.forwarding.PrivateConnections;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.http.stage.OriginalRequest;
import dev.holdfast.gateway.http.stage.StageClocks;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.traffic.CacheSettings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Serves cacheable responses for clusters that enable caching. Storing adds no delay: a response is streamed to the
 * client while it is copied.
 */
public final class ResponseCache implements ForwardingStage, Consumer<RoutingState> {

    private final CacheStore store;
    private final RequestCoalescer coalescer;
    private final TrustedAddresses trustedProxies;
    private final StageClocks clocks;
    private final GatewayMeters meters;
    private volatile Map<ClusterId, Revision> purgeRevisions = Map.of();

    public ResponseCache(
            CacheLimits limits,
            TrustedAddresses trustedProxies,
            StageClocks clocks,
            GatewayMeters meters,
            MeterRegistry registry) {
        this.trustedProxies = trustedProxies;
        this.store = new CacheStore(limits);
        this.coalescer = new RequestCoalescer(clocks.timer());
        this.clocks = clocks;
        this.meters = meters;
        Gauge.builder("holdfast.gateway.cache.size", store, CacheStore::estimatedBytes)
                .description("Approximate memory used by cached responses")
                .baseUnit("bytes")
                .register(registry);
    }

    /** Uses the URI of the client, because filters may move parts of it to headers. */
    CacheKey cacheKey(ServerWebExchange exchange, RouteMatch match) {
        ServerHttpRequest request = OriginalRequest.of(exchange).request();
        ClusterId cluster = match.cluster().id();
        boolean trusted = ClientAddress.isFromTrustedProxy(request, trustedProxies);
        return CacheKey.of(cluster, purgeRevisions.getOrDefault(cluster, Revision.NONE), request, trusted);
    }

    /** Removes purged entries and the entries of deleted clusters. */
    @Override
    public synchronized void accept(RoutingState state) {
        Map<ClusterId, Revision> before = purgeRevisions;
        Map<ClusterId, Revision> now = new HashMap<>();
        state.clusters().forEach((id, cluster) -> {
            if (cluster.routing() instanceof HttpRouting http) {
                now.put(id, http.cachePurged());
            }
        });
        purgeRevisions = Map.copyOf(now);
        before.forEach((id, purge) -> {
            if (!purge.equals(now.get(id))) {
                store.purge(id, now.get(id));
            }
        });
    }

    CacheStore store() {
        return store;
    }

    RequestCoalescer coalescer() {
        return coalescer;
    }

    StageClocks clocks() {
        return clocks;
    }

    GatewayMeters meters() {
        return meters;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next) {
        Optional<CacheSettings> declared = match.cluster().settings().cache();
        if (declared.isEmpty()) {
            return next.forward(exchange, match);
        }
        ServerHttpRequest request = exchange.getRequest();
        if (!RetryRules.isSafe(request.getMethod().name())) {
            invalidateOnSuccess(exchange, match);
            return next.forward(exchange, match);
        }
        CacheControl control = CacheControl.of(request.getHeaders().getOrEmpty(HttpHeaders.CACHE_CONTROL));
        if (!isCacheable(request) || CachePolicy.shouldBypass(request.getHeaders(), control)) {
            return next.forward(exchange, match);
        }
        return new CachedRequest(this, exchange, match, next, control, declared.get()).respond();
    }

    private static boolean isCacheable(ServerHttpRequest request) {
        HttpMethod method = request.getMethod();
        HttpHeaders headers = request.getHeaders();
        return (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD))
                && headers.getContentLength() <= 0
                && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING)
                && !headers.containsHeader(HttpHeaders.UPGRADE)
                && !PrivateConnections.areNeededBy(request);
    }

    /** Invalidates the URI before the client sees the response, so later requests miss (RFC 9111, section 4.4). */
    private void invalidateOnSuccess(ServerWebExchange exchange, RouteMatch match) {
        CacheKey key = cacheKey(exchange, match);
        exchange.getResponse().beforeCommit(() -> {
            var status = exchange.getResponse().getStatusCode();
            if (status == null || !status.isError()) {
                store.invalidate(key, clocks.nano().getAsLong());
            }
            return Mono.empty();
        });
    }
}
