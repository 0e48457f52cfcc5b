package dev.holdfast.gateway.http.accesslog;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.http.ProblemResponseHandler;
import org.springframework.core.Ordered;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.server.HttpServerRequest;

/** Makes the entry of a request available to {@link AccessLogEntry#of}, and records the gateway's own errors. */
final class AccessLogFilter implements WebFilter, Ordered {

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        HttpServerRequest request = ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest());
        request.withConnection(client -> {
            AccessLogEntry entry = ResponseRecorder.currentEntry(client.channel());
            if (entry != null) {
                exchange.getAttributes().put(AccessLogEntry.ATTRIBUTE, entry);
            }
        });
        return chain.filter(exchange).doOnError(error -> recordProblem(exchange, error));
    }

    private static void recordProblem(ServerWebExchange exchange, Throwable error) {
        AccessLogEntry entry = AccessLogEntry.of(exchange);
        if (entry == null || error instanceof AbortedException) {
            return;
        }
        ProblemException problem = ProblemResponseHandler.toProblem(error);
        // Within a response, an unclassified error is a failed connection, which is logged as aborted.
        if (problem.code() != ProblemCode.INTERNAL_ERROR
                || !exchange.getResponse().isCommitted()) {
            entry.recordProblem(problem.code());
        }
    }
}
