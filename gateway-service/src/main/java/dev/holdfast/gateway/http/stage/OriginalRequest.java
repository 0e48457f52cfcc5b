package dev.holdfast.gateway.http.stage;

import java.util.List;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;

/**
 * A client's request before the filters of its route.
 *
 * @param variant distinguishes requests for the same URI that are routed or filtered differently; empty if the route
 *     has no rules
 */
public record OriginalRequest(ServerHttpRequest request, List<String> variant) {

    private static final String ATTRIBUTE = OriginalRequest.class.getName();

    /** Returns the attached request, or else the exchange's own. */
    public static OriginalRequest of(ServerWebExchange exchange) {
        OriginalRequest attached = exchange.getAttribute(ATTRIBUTE);
        return attached != null ? attached : new OriginalRequest(exchange.getRequest(), List.of());
    }

    public void attachTo(ServerWebExchange exchange) {
        exchange.getAttributes().put(ATTRIBUTE, this);
    }
}
