package dev.holdfast.gateway.rules;

import dev.holdfast.model.traffic.CorsPolicy;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsProcessor;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.cors.reactive.DefaultCorsProcessor;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Applies the CORS policy of a route with Spring's processor, as Spring Cloud Gateway does. Thread-safe. */
final class CorsHandler {

    private static final CorsProcessor PROCESSOR = new DefaultCorsProcessor();

    private static final Pattern ORIGIN =
            Pattern.compile("null|[a-z][a-z0-9+.-]*://([\\w.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?");

    /** Disables the processor's own same-origin check, which knows no proxies and rejects hosts with underscores. */
    private static final URI NO_ORIGIN = URI.create("none://origin.invalid:1/");

    private final CorsConfiguration configuration = new CorsConfiguration();

    CorsHandler(CorsPolicy policy) {
        for (String origin : policy.allowedOrigins()) {
            if (origin.contains("*.")) {
                configuration.addAllowedOriginPattern(origin);
            } else {
                configuration.addAllowedOrigin(origin);
            }
        }
        configuration.setAllowedMethods(policy.allowedMethods());
        configuration.setAllowedHeaders(policy.allowedHeaders());
        configuration.setExposedHeaders(policy.exposedHeaders());
        configuration.setAllowCredentials(policy.allowCredentials());
        configuration.setMaxAge(policy.maxAge());
        configuration.validateAllowCredentials();
    }

    /**
     * Checks the request, and arranges for the policy's headers to replace those of the eventual response.
     *
     * @param ownOrigin the scheme and authority that the client used, which differ from the connection's behind a proxy
     * @return false if the request is a preflight or was rejected, so that the response only needs to be completed
     */
    boolean process(ServerWebExchange exchange, String ownOrigin) {
        ServerHttpRequest request = exchange.getRequest();
        ServerHttpResponse response = exchange.getResponse();
        boolean allowed = isAllowed(exchange, ownOrigin);
        HttpHeaders decided = HttpHeaders.copyOf(response.getHeaders());
        response.getHeaders().remove(HttpHeaders.VARY);
        response.beforeCommit(() -> Mono.fromRunnable(() -> replaceHeaders(response.getHeaders(), decided)));
        return allowed && !CorsUtils.isPreFlightRequest(request);
    }

    private boolean isAllowed(ServerWebExchange exchange, String ownOrigin) {
        String origin = exchange.getRequest().getHeaders().getOrigin();
        if (origin == null
                || ownOrigin.equalsIgnoreCase(origin)
                || ownOrigin.equalsIgnoreCase(origin + (origin.startsWith("https:") ? ":443" : ":80"))) {
            return true;
        }
        if (!ORIGIN.matcher(origin).matches()) {
            exchange.getResponse().setStatusCode(HttpStatus.FORBIDDEN);
            return false;
        }
        return PROCESSOR.process(
                configuration,
                exchange.mutate().request(request -> request.uri(NO_ORIGIN)).build());
    }

    private static void replaceHeaders(HttpHeaders headers, HttpHeaders decided) {
        List.copyOf(headers.headerNames()).stream()
                .filter(CorsHandler::isCorsHeader)
                .forEach(headers::remove);
        decided.forEach((name, values) -> {
            if (isCorsHeader(name)) {
                headers.addAll(name, values);
            }
        });
        headers.add(HttpHeaders.VARY, "Origin, Access-Control-Request-Method, Access-Control-Request-Headers");
    }

    private static boolean isCorsHeader(String name) {
        return name.toLowerCase(Locale.ROOT).startsWith("access-control-");
    }
}
