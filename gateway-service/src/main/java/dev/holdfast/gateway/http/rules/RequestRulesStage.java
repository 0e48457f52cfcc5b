package dev.holdfast.gateway.http.rules;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.http.stage.OriginalRequest;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.traffic.FixedResponse;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Runs the request filters of a route, once for all attempts, or sends its fixed response. Filters see the headers that
 * a node would otherwise receive, so they can read and override {@code X-Forwarded-*}, and a client cannot undo them.
 */
public final class RequestRulesStage implements ForwardingStage {

    private final RouteCompiler compiler;
    private final UnaryOperator<ServerHttpRequest> headerPreparation;

    /** @param headerPreparation removes untrusted headers from a client's request, and adds the forwarding headers */
    public RequestRulesStage(RouteCompiler compiler, UnaryOperator<ServerHttpRequest> headerPreparation) {
        this.compiler = compiler;
        this.headerPreparation = headerPreparation;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next) {
        Optional<FixedResponse> fixed = match.route().response();
        if (fixed.isPresent()) {
            return FixedResponseWriter.write(exchange, fixed.get());
        }
        CompiledRoute route = compiler.get(match.route());
        ServerHttpRequest original = exchange.getRequest();
        if (!route.cacheVariant().isEmpty() || match.route().allowHttp()) {
            new OriginalRequest(
                            original,
                            List.of(route.cacheVariant(), original.getURI().getScheme()))
                    .attachTo(exchange);
        }
        if (route.requestFilters().isEmpty()) {
            return next.forward(exchange, match);
        }
        // Deferred, so that the errors of later stages are not attributed to a filter.
        GatewayFilterChain chain = filtered -> Mono.defer(() -> {
            requireForwardable(filtered.getRequest());
            return next.forward(withForwardedTarget(filtered, original), match.withPreparedHeaders());
        });
        for (GatewayFilter filter : route.requestFilters().reversed()) {
            GatewayFilterChain rest = chain;
            chain = filtered -> filter.filter(filtered, rest);
        }
        return chain.filter(
                exchange.mutate().request(headerPreparation.apply(original)).build());
    }

    /** Filters copy parts of the client's path, which may have another meaning in their new place. */
    private static void requireForwardable(ServerHttpRequest request) {
        if (RouteSelector.hasDotSegment(request.getURI().getRawPath())) {
            throw new ProblemException(ProblemCode.MALFORMED_REQUEST, "The rewritten path contains a dot segment.");
        }
        request.getHeaders().forEach((name, values) -> {
            for (String value : values) {
                if (HttpHeaderValidationUtil.validateValidHeaderValue(value) >= 0) {
                    throw new ProblemException(
                            ProblemCode.MALFORMED_REQUEST,
                            "The path contains characters that are invalid in a header.");
                }
            }
        });
    }

    /** Combines a rewritten path with the query exactly as the client sent it. */
    private static ServerWebExchange withForwardedTarget(ServerWebExchange filtered, ServerHttpRequest original) {
        String path = filtered.getRequest().getURI().getRawPath();
        if (path.equals(original.getURI().getRawPath())) {
            return filtered;
        }
        String received = RequestTarget.forwardedTarget(original);
        int query = received.indexOf('?');
        String target = path + (query < 0 ? "" : received.substring(query));
        return target.equals(RequestTarget.forwardedTarget(filtered.getRequest()))
                ? filtered
                : filtered.mutate()
                        .request(request -> request.header(RequestTarget.HEADER, target))
                        .build();
    }
}
