package dev.holdfast.gateway.http.rules;

import dev.holdfast.model.traffic.CorsPolicy;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Applies the CORS policy of a route, with the semantics of the Gateway API's {@code HTTPCORSFilter}: the gateway states
 * the policy to allowed origins, and the browser enforces it (Fetch Standard, "CORS protocol"). Thread-safe.
 */
final class CorsHandler {

    private static final Pattern ORIGIN =
            Pattern.compile("null|[a-z][a-z0-9+.-]*://([\\w.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?");

    private final CorsPolicy policy;
    private final CorsConfiguration origins = new CorsConfiguration();

    CorsHandler(CorsPolicy policy) {
        this.policy = policy;
        for (String origin : policy.allowedOrigins()) {
            if (origin.contains("*.")) {
                origins.addAllowedOriginPattern(withoutDefaultPort(origin));
            } else {
                origins.addAllowedOrigin(withoutDefaultPort(origin));
            }
        }
        origins.setAllowCredentials(policy.allowCredentials());
        origins.validateAllowCredentials();
    }

    /**
     * Checks the request, and arranges for the policy's headers to replace those of the eventual response.
     *
     * @param ownOrigin the scheme and authority that the client used, which differ from the connection's behind a proxy
     * @return false if the request is a preflight or was rejected, so that the response only needs to be completed
     */
    boolean process(ServerWebExchange exchange, String ownOrigin) {
        HttpHeaders request = exchange.getRequest().getHeaders();
        ServerHttpResponse response = exchange.getResponse();
        boolean preflight = CorsUtils.isPreFlightRequest(exchange.getRequest());
        String origin = request.getOrigin();
        String allowed = origin != null && ORIGIN.matcher(origin).matches() ? origins.checkOrigin(origin) : null;
        HttpHeaders granted = allowed == null ? HttpHeaders.EMPTY : grant(allowed, request, preflight);
        response.beforeCommit(() -> Mono.fromRunnable(() -> replaceHeaders(response.getHeaders(), granted)));

        // Browsers open a WebSocket regardless of CORS headers, so only the gateway can enforce the policy for it.
        if ((preflight || "websocket".equalsIgnoreCase(request.getUpgrade()))
                && origin != null
                && allowed == null
                && !withoutDefaultPort(ownOrigin).equalsIgnoreCase(origin)) {
            response.setStatusCode(HttpStatus.FORBIDDEN);
            return false;
        }
        return !preflight;
    }

    private HttpHeaders grant(String origin, HttpHeaders request, boolean preflight) {
        HttpHeaders granted = new HttpHeaders();
        granted.setAccessControlAllowOrigin(origin);
        if (policy.allowCredentials()) {
            granted.setAccessControlAllowCredentials(true);
        }
        setList(granted, HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, policy.exposedHeaders());
        if (preflight) {
            setList(
                    granted,
                    HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS,
                    resolveWildcard(policy.allowedMethods(), request, HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD));
            setList(
                    granted,
                    HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS,
                    resolveWildcard(policy.allowedHeaders(), request, HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS));
            granted.setAccessControlMaxAge(policy.maxAge());
        }
        return granted;
    }

    /** Browsers take {@code *} literally in a request with credentials, and never apply it to {@code Authorization}. */
    private static List<String> resolveWildcard(List<String> allowed, HttpHeaders request, String requestHeader) {
        return allowed.contains(CorsConfiguration.ALL) ? request.getOrEmpty(requestHeader) : allowed;
    }

    private static void setList(HttpHeaders headers, String name, List<String> values) {
        if (!values.isEmpty()) {
            headers.set(name, String.join(", ", values));
        }
    }

    /** Browsers omit the default port from {@code Origin}. */
    private static String withoutDefaultPort(String origin) {
        boolean isDefault = (origin.startsWith("https:") && origin.endsWith(":443"))
                || (origin.startsWith("http:") && origin.endsWith(":80"));
        return isDefault ? origin.substring(0, origin.lastIndexOf(':')) : origin;
    }

    private static void replaceHeaders(HttpHeaders headers, HttpHeaders granted) {
        List.copyOf(headers.headerNames()).stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).startsWith("access-control-"))
                .forEach(headers::remove);
        headers.addAll(granted);
        headers.add(HttpHeaders.VARY, "Origin, Access-Control-Request-Method, Access-Control-Request-Headers");
    }
}
