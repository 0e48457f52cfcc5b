package dev.holdfast.gateway.http.tls;

import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.gateway.http.rules.RouteSelector;
import dev.holdfast.gateway.routing.RouteMatch;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/** Redirects plain HTTP requests to the same URL with HTTPS on the default port, unless their route allows HTTP. */
@ConditionalOnProperty("holdfast.gateway.tls.redirect-port")
public final class HttpsRedirect implements WebFilter, Ordered {

    private final RouteSelector routes;

    public HttpsRedirect(RouteSelector routes) {
        this.routes = routes;
    }

    /** Runs just before the filter that forwards requests. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        if (received.connectionScheme().equals("https") || allowsHttp(exchange)) {
            return chain.filter(exchange);
        }
        String host = Objects.requireNonNullElse(request.getHeaders().getFirst(HttpHeaders.HOST), "");
        int port = host.indexOf(':', host.indexOf(']') + 1);
        ServerHttpResponse response = exchange.getResponse();
        // Unlike 301, this status preserves the method and body.
        response.setStatusCode(HttpStatus.PERMANENT_REDIRECT);
        response.getHeaders()
                .set(
                        HttpHeaders.LOCATION,
                        "https://" + (port < 0 ? host : host.substring(0, port))
                                + RequestTarget.forwardedTarget(request));
        return response.setComplete();
    }

    private boolean allowsHttp(ServerWebExchange exchange) {
        RouteMatch match = routes.select(exchange);
        return match != null && match.route().allowHttp();
    }
}
