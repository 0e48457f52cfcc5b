package dev.holdfast.gateway.http.stage;

import dev.holdfast.gateway.routing.RouteMatch;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The remaining stages between a request and a node of its cluster. */
@FunctionalInterface
public interface ForwardingChain {

    /** Forwards the request. Completes when the response has been written, and fails if it is incomplete. */
    Mono<Void> forward(ServerWebExchange exchange, RouteMatch match);
}
