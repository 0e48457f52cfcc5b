package dev.holdfast.gateway.http.rules;

import java.net.URI;
import java.util.Map;
import java.util.Objects;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.factory.RedirectToGatewayFilterFactory;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Runs {@code RedirectTo} with the encoded path and query of the request added to its URL. Spring Cloud Gateway 5.0.2
 * cannot keep the path, and its own {@code includeRequestParams} decodes the query and encodes the URL twice.
 */
record RequestAwareRedirect(
        RedirectToGatewayFilterFactory factory, String status, URI url, boolean includeQuery, boolean includePath)
        implements GatewayFilter {

    /** Creates the filter from the arguments of a valid rule. */
    static GatewayFilter of(RedirectToGatewayFilterFactory factory, Map<String, String> arguments) {
        RequestAwareRedirect redirect = new RequestAwareRedirect(
                factory,
                Objects.requireNonNull(arguments.get("status")),
                URI.create(Objects.requireNonNull(arguments.get("url"))),
                Boolean.parseBoolean(arguments.get("includeRequestParams")),
                Boolean.parseBoolean(arguments.get("includePath")));
        return redirect.includeQuery || redirect.includePath
                ? redirect
                : factory.apply(redirect.status, redirect.url.toString());
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return factory.apply(status, location(exchange.getRequest().getURI())).filter(exchange, chain);
    }

    private String location(URI request) {
        StringBuilder location = new StringBuilder();
        if (url.isAbsolute()) {
            location.append(url.getScheme()).append(':');
        }
        if (url.getRawAuthority() != null) {
            location.append("//").append(url.getRawAuthority());
        }
        String path = url.getRawPath();
        if (includePath) {
            location.append(path, 0, path.length() - (path.endsWith("/") ? 1 : 0));
            location.append(request.getRawPath());
        } else {
            location.append(path);
        }
        if (url.getRawQuery() != null) {
            location.append('?').append(url.getRawQuery());
        }
        if (includeQuery && StringUtils.hasLength(request.getRawQuery())) {
            location.append(url.getRawQuery() == null ? '?' : '&').append(request.getRawQuery());
        }
        if (url.getRawFragment() != null) {
            location.append('#').append(url.getRawFragment());
        }
        return location.toString();
    }
}
