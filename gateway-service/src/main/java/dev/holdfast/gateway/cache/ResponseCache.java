package dev.holdfast.gateway.cache;

import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.client.TrustedAddresses;
import dev.holdfast.gateway.forwarding.PrivateConnections;
import dev.holdfast.gateway.retry.RetryRules;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.stage.Forwarding;
import dev.holdfast.gateway.stage.Stage;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.CacheSettings;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.traffic.ClusterTraffic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Gives users the answers that nodes have allowed to be kept, for clusters that declare it. Nobody waits for it: an answer
 * passes on to its user while a copy is made.
 */
public final class ResponseCache implements Stage, Consumer<ClusterState> {

    private final AnswerStore store;
    private final Fills fills;
    private final TrustedAddresses trustedProxies;
    private final Clocks clocks;
    private final GatewayMeters meters;
    private volatile Map<ClusterId, Revision> purged = Map.of();

    /** @param timer for those who wait */
    public record Clocks(InstantSource wall, LongSupplier nano, Scheduler timer) {}

    public ResponseCache(
            CacheLimits limits,
            TrustedAddresses trustedProxies,
            Clocks clocks,
            GatewayMeters meters,
            MeterRegistry registry) {
        this.trustedProxies = trustedProxies;
        this.store = new AnswerStore(limits);
        this.fills = new Fills(clocks.timer());
        this.clocks = clocks;
        this.meters = meters;
        Gauge.builder("holdfast.gateway.cache.size", store, AnswerStore::bytes)
                .description("The memory that kept answers take, about")
                .baseUnit("bytes")
                .register(registry);
    }

    PageKey key(ServerHttpRequest request, RouteMatch match) {
        ClusterId cluster = match.cluster().id();
        return PageKey.of(
                cluster,
                purged.getOrDefault(cluster, Revision.NONE),
                request,
                ClientAddress.isPassedOn(request, trustedProxies));
    }

    /** Forgets what was purged, and what was kept for clusters that are gone. */
    @Override
    public synchronized void accept(ClusterState state) {
        Map<ClusterId, Revision> before = purged;
        Map<ClusterId, Revision> now = new HashMap<>();
        state.clusters()
                .forEach((id, members) -> now.put(
                        id, members.traffic().map(ClusterTraffic::cachePurged).orElse(Revision.NONE)));
        purged = Map.copyOf(now);
        before.forEach((id, purge) -> {
            if (!purge.equals(now.get(id))) {
                store.forget(id, now.get(id));
            }
        });
    }

    AnswerStore store() {
        return store;
    }

    Fills fills() {
        return fills;
    }

    Clocks clocks() {
        return clocks;
    }

    GatewayMeters meters() {
        return meters;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, Forwarding next) {
        Optional<CacheSettings> declared = match.cluster().settings().cache();
        if (declared.isEmpty()) {
            return next.forward(exchange, match);
        }
        ServerHttpRequest request = exchange.getRequest();
        if (!RetryRules.isSafe(request.getMethod().name())) {
            forgetsWhatChanges(exchange, match);
            return next.forward(exchange, match);
        }
        CacheControl control = CacheControl.of(request.getHeaders().getOrEmpty(HttpHeaders.CACHE_CONTROL));
        if (!isCacheable(request) || CachePolicy.passesBy(request.getHeaders(), control)) {
            return next.forward(exchange, match);
        }
        return new CachedRequest(this, new CachedRequest.Asked(exchange, match, next, control), declared.get())
                .answer();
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

    /** Before the user hears that it is done: what is asked for then has to be new (RFC 9111, 4.4). */
    private void forgetsWhatChanges(ServerWebExchange exchange, RouteMatch match) {
        PageKey key = key(exchange.getRequest(), match);
        exchange.getResponse().beforeCommit(() -> {
            var status = exchange.getResponse().getStatusCode();
            if (status == null || !status.isError()) {
                store.changed(key, clocks.nano().getAsLong());
            }
            return Mono.empty();
        });
    }
}
