package dev.holdfast.gateway.control.apiproxy;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_CONN_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import dev.holdfast.api.version.Version;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.RouteToRequestUrlFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/** Forwards a request of the API proxy to the replicas of its service, as {@link ReplicaAttempts} describes. */
final class ReplicaRetryFilter implements GatewayFilter, Ordered {

    private final ReplicaAttempts attempts;
    private final Supplier<List<URI>> failoverAddresses;

    ReplicaRetryFilter(ReplicaAttempts attempts, Supplier<List<URI>> failoverAddresses) {
        this.attempts = attempts;
        this.failoverAddresses = failoverAddresses;
    }

    @Override
    public int getOrder() {
        return RouteToRequestUrlFilter.ROUTE_TO_URL_FILTER_ORDER + 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        URI requested = exchange.getRequest().getURI();
        ReplicaAttempts.Request<ServerHttpResponse> request = new ReplicaAttempts.Request<>(
                exchange.getRequest().getMethod(),
                requested.getRawPath() + (requested.getRawQuery() == null ? "" : "?" + requested.getRawQuery()),
                url -> forward(url, exchange, chain),
                response -> HttpStatus.SERVICE_UNAVAILABLE.equals(response.getStatusCode()));
        return attempts.send(request)
                .filter(_ -> needsFailoverService(exchange))
                .flatMap(_ -> attempts.sendTo(failoverAddresses.get(), request))
                .then();
    }

    /** A health-service of version 0.1 does not have the reports of availability. Delete this method in 0.3. */
    private static boolean needsFailoverService(ServerWebExchange exchange) {
        return Version.isFirstRelease(exchange.getResponse().getHeaders().getFirst(Version.HEADER))
                && UpstreamService.wasServedByFailoverService(
                        exchange.getRequest().getPath().value());
    }

    /** First discards the response to the previous attempt, and closes its connection because the body is not read. */
    private static Mono<ServerHttpResponse> forward(URI url, ServerWebExchange exchange, GatewayFilterChain chain) {
        if (exchange.getAttributes().remove(CLIENT_RESPONSE_CONN_ATTR) instanceof Connection connection) {
            connection.dispose();
        }
        ServerWebExchangeUtils.reset(exchange);
        exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
        return chain.filter(exchange).thenReturn(exchange.getResponse());
    }
}
