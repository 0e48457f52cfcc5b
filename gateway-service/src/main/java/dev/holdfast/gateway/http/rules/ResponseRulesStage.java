package dev.holdfast.gateway.http.rules;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.gateway.http.ProblemResponseHandler;
import dev.holdfast.gateway.http.accesslog.AccessLogEntry;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.traffic.FixedResponse;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Applies the CORS policy, response filters and fallback of a route. Headers are changed just before they are sent, so
 * the rules also cover cached responses, redirects, protocol upgrades and the gateway's own errors.
 */
public final class ResponseRulesStage implements ForwardingStage {

    private static final Set<ProblemType> NO_RESPONSE =
            Set.of(ProblemCode.NO_NODE_AVAILABLE, ProblemCode.BAD_GATEWAY, ProblemCode.GATEWAY_TIMEOUT);

    private final RouteCompiler compiler;
    private final Function<ServerHttpRequest, String> ownOrigin;

    /** @param ownOrigin returns the scheme and authority that the client used, such as {@code https://shop.example} */
    public ResponseRulesStage(RouteCompiler compiler, Function<ServerHttpRequest, String> ownOrigin) {
        this.compiler = compiler;
        this.ownOrigin = ownOrigin;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next) {
        CompiledRoute route = compiler.get(match.route());
        ServerHttpResponse response = exchange.getResponse();
        CorsHandler cors = route.cors();
        boolean forward = cors == null || cors.process(exchange, ownOrigin.apply(exchange.getRequest()));
        for (GatewayFilter filter : route.responseFilters()) {
            response.beforeCommit(
                    () -> Mono.defer(() -> filter.filter(asUncommitted(exchange), filtered -> Mono.empty())));
        }
        if (!forward) {
            return response.setComplete();
        }
        Mono<Void> forwarded = next.forward(exchange, match);
        Optional<FixedResponse> fallback = match.route().fallback();
        return fallback.isEmpty()
                ? forwarded
                : forwarded.onErrorResume(e -> writeFallback(exchange, fallback.get(), e));
    }

    private static Mono<Void> writeFallback(ServerWebExchange exchange, FixedResponse fallback, Throwable error) {
        ProblemType problem = ProblemResponseHandler.toProblem(error).code();
        if (exchange.getResponse().isCommitted() || !NO_RESPONSE.contains(problem)) {
            return Mono.error(error);
        }
        AccessLogEntry entry = AccessLogEntry.of(exchange);
        if (entry != null) {
            entry.recordProblem(problem);
        }
        return FixedResponseWriter.write(exchange, fallback);
    }

    /** Spring reports a response as committed during its commit actions, although the headers are still writable. */
    private static ServerWebExchange asUncommitted(ServerWebExchange exchange) {
        return exchange.mutate()
                .response(new ServerHttpResponseDecorator(exchange.getResponse()) {
                    @Override
                    public boolean isCommitted() {
                        return false;
                    }
                })
                .build();
    }
}
