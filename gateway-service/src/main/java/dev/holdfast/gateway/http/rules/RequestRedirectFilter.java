package dev.holdfast.gateway.http.rules;

import dev.holdfast.gateway.http.RequestTarget;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Redirects to the request's URL with some of its parts replaced, as the Gateway API's {@code HTTPRequestRedirectFilter}
 * specifies. Thread-safe.
 *
 * <p>The location is always absolute, and its host is either declared or the validated {@code Host} header that selected
 * the route. Neither the path nor {@code X-Forwarded-Host} can therefore send a client to another site.
 */
final class RequestRedirectFilter implements GatewayFilter {

    private final HttpStatusCode status;
    private final @Nullable String scheme;
    private final @Nullable String hostname;
    private final @Nullable Integer port;
    private final @Nullable String fullPath;
    private final @Nullable String prefix;
    private final int matchedLength;

    /**
     * @param arguments of a valid rule
     * @param pathPrefix of the route. If it is replaced, the path of every request must start with it literally
     */
    RequestRedirectFilter(Map<String, String> arguments, String pathPrefix) {
        status = HttpStatusCode.valueOf(Integer.parseInt(arguments.getOrDefault("statusCode", "302")));
        scheme = arguments.get("scheme");
        hostname = arguments.get("hostname");
        port = arguments.containsKey("port") ? Integer.valueOf(arguments.get("port")) : null;
        fullPath = arguments.get("replaceFullPath");
        prefix = arguments.get("replacePrefixMatch");
        matchedLength = withoutTrailingSlash(pathPrefix).length();
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        Url requested = Url.of(exchange.getRequest());
        Url location = new Url(
                Objects.requireNonNullElse(scheme, requested.scheme()),
                Objects.requireNonNullElse(hostname, requested.host()),
                Objects.requireNonNullElse(port, scheme == null ? requested.port() : defaultPort(scheme)),
                replacePath(requested.path()));
        // A route serves both schemes, so it also receives the requests that it has redirected.
        if (scheme != null && location.equals(requested)) {
            return chain.filter(exchange);
        }
        String target = RequestTarget.forwardedTarget(exchange.getRequest());
        int query = target.indexOf('?');
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(status);
        response.getHeaders().set(HttpHeaders.LOCATION, location.format() + (query < 0 ? "" : target.substring(query)));
        return response.setComplete();
    }

    private String replacePath(String requested) {
        String path = Objects.requireNonNullElse(fullPath, requested);
        if (prefix != null) {
            String rest = requested.substring(matchedLength);
            path = rest.isEmpty() ? prefix : withoutTrailingSlash(prefix) + rest;
        }
        return path.isEmpty() ? "/" : path;
    }

    private static String withoutTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private static int defaultPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }

    /** A URL without a query. The path is percent-encoded and starts with a slash. */
    private record Url(String scheme, String host, int port, String path) {

        /** Returns the URL that the client used, from a request that has the gateway's own forwarding headers. */
        static Url of(ServerHttpRequest request) {
            String scheme = Objects.requireNonNull(request.getHeaders().getFirst("X-Forwarded-Proto"));
            String authority = Objects.requireNonNull(request.getHeaders().getFirst(HttpHeaders.HOST));
            int colon = authority.indexOf(':', authority.indexOf(']') + 1);
            return new Url(
                    scheme,
                    colon < 0 ? authority : authority.substring(0, colon),
                    colon < 0 ? defaultPort(scheme) : Integer.parseInt(authority.substring(colon + 1)),
                    request.getURI().getRawPath());
        }

        String format() {
            return scheme + "://" + host + (port == defaultPort(scheme) ? "" : ":" + port) + path;
        }
    }
}
