package dev.holdfast.gateway.http.stage;

import dev.holdfast.gateway.routing.RouteMatch;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Processes the requests of clusters that enable a feature, and passes all others on at negligible cost. */
@FunctionalInterface
public interface ForwardingStage {

    Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next);

    /** Returns a chain that runs this stage and then {@code next}. */
    default ForwardingChain prependTo(ForwardingChain next) {
        return (exchange, match) -> handle(exchange, match, next);
    }
}
