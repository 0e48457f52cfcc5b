package dev.holdfast.gateway.forwarding;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import dev.holdfast.gateway.http.SingleWriteResponse;
import dev.holdfast.gateway.http.accesslog.AccessLogEntry;
import dev.holdfast.gateway.http.rules.RouteSelector;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.http.stage.Subrequest;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.settings.DataPlaneLimits;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.function.LongSupplier;
import org.springframework.cloud.gateway.handler.FilteringWebHandler;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.core.Ordered;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Passes every request that matches a route to the gateway's filters, with one lookup regardless of the number of
 * routes. Runs before Spring's handler mappings, which would handle CORS preflight requests instead of forwarding them.
 */
public final class ClusterWebFilter implements WebFilter, Ordered {

    /** The attribute that holds the {@link ForwardedRequest}. */
    static final String REQUEST = ForwardedRequest.class.getName();

    private final Route route = Route.async()
            .id("clusters")
            .uri("http://cluster.invalid")
            .predicate(exchange -> true)
            .build();

    private final FilteringWebHandler filters;
    private final RouteSelector routes;
    private final ClusterForwardingRegistry registry;
    private final DataPlaneLimits limits;
    private final LongSupplier nanoClock;
    private final ForwardingChain pipeline;

    /** @param stages what requests pass through before they reach a node, in order */
    public ClusterWebFilter(
            FilteringWebHandler filters,
            RouteSelector routes,
            ClusterForwardingRegistry registry,
            DataPlaneLimits limits,
            LongSupplier nanoClock,
            List<ForwardingStage> stages) {
        this.filters = filters;
        this.routes = routes;
        this.registry = registry;
        this.limits = limits;
        this.nanoClock = nanoClock;
        this.pipeline = stages.reversed().stream()
                .reduce(this::forwardToNodes, (next, stage) -> stage.prependTo(next), (one, other) -> other);
    }

    /** Runs after all other web filters. A request without a route continues to the 404 handler. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        RouteMatch match = routes.select(exchange);
        if (match == null) {
            return chain.filter(exchange);
        }
        AccessLogEntry.recordRoute(exchange, match);
        return pipeline.forward(exchange, match);
    }

    private Mono<Void> forwardToNodes(ServerWebExchange original, RouteMatch match) {
        ServerWebExchange exchange = canCombineWrites(original) ? withCombinedWrites(original) : original;
        ForwardedRequest forwarded = new ForwardedRequest(
                exchange, match, registry.of(match.cluster().id()), limits, nanoClock);
        exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, route);
        exchange.getAttributes().put(REQUEST, forwarded);
        return filters.handle(exchange);
    }

    /** Excludes HTTP/1.0 clients, to which Reactor Netty would respond in their version instead of the gateway's. */
    private static boolean canCombineWrites(ServerWebExchange original) {
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(original.getRequest());
        return Subrequest.of(original) == null && !received.version().equals(HttpVersion.HTTP_1_0);
    }

    private static ServerWebExchange withCombinedWrites(ServerWebExchange original) {
        return original.mutate()
                .response(new SingleWriteResponse(original.getResponse()))
                .build();
    }
}
