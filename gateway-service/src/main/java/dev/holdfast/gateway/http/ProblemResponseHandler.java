package dev.holdfast.gateway.http;

import dev.holdfast.api.problem.Problem;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.client.PrematureCloseException;
import reactor.netty.http.server.HttpServerRequest;
import tools.jackson.databind.json.JsonMapper;

/** Writes the gateway's own error responses as problem details, without revealing internal information. */
public final class ProblemResponseHandler implements WebExceptionHandler, Ordered {

    private static final Logger log = LoggerFactory.getLogger(ProblemResponseHandler.class);

    private final JsonMapper json;

    public ProblemResponseHandler(JsonMapper json) {
        this.json = json;
    }

    /** Runs before Spring's handler, which writes an empty response. */
    @Override
    public int getOrder() {
        return -1;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable error) {
        ServerHttpRequest request = exchange.getRequest();
        if (exchange.getResponse().isCommitted()) {
            log.debug("Response failed after its headers were sent", error);
            return closeConnection(request);
        }
        ProblemException problem = toProblem(error);
        if (problem.code() == ProblemCode.INTERNAL_ERROR) {
            log.error("{} {} failed", request.getMethod(), request.getPath(), error);
        }
        // A response filter can fail as well. Spring skips commit actions after one has failed.
        return write(exchange, problem).onErrorResume(ProblemException.class, e -> write(exchange, problem));
    }

    /**
     * Closes the connection, the only way to signal an error after part of the response was sent. Completes when it has
     * closed. If the error were propagated, it would be logged as a gateway error, or be treated as a client error and
     * leave the connection open.
     */
    private static Mono<Void> closeConnection(ServerHttpRequest request) {
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        return Mono.create(end -> received.withConnection(client -> {
            Channel connection = client.channel();
            var _ = connection.closeFuture().addListener(closed -> end.success());
            var _ = connection.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }));
    }

    /** Returns the problem that a client is shown for an error. */
    public static ProblemException toProblem(Throwable error) {
        return switch (error) {
            case ProblemException problem -> problem;
            case PrematureCloseException closed ->
                new ProblemException(
                        ProblemCode.BAD_GATEWAY, "The node closed the connection before it sent the response body.");
            case TimeoutException timeout ->
                new ProblemException(
                        ProblemCode.GATEWAY_TIMEOUT, "The node timed out before it sent the response body.");
            case AbortedException aborted ->
                new ProblemException(ProblemCode.MALFORMED_REQUEST, "The request was aborted.");
            case ResponseStatusException e
            when e.getStatusCode().value() == ProblemCode.NO_ROUTE.status() ->
                new ProblemException(ProblemCode.NO_ROUTE, "No cluster has a route for this host and path.");
            case ResponseStatusException e
            when e.getStatusCode().is4xxClientError() ->
                new ProblemException(
                        ProblemCode.MALFORMED_REQUEST, "The request is malformed and cannot be forwarded.");
            default -> new ProblemException(ProblemCode.INTERNAL_ERROR, "An internal error occurred in the gateway.");
        };
    }

    private Mono<Void> write(ServerWebExchange exchange, ProblemException problem) {
        byte[] body = json.writeValueAsBytes(Problem.of(problem.code(), problem.detail(), List.of(), Optional.empty()));
        LocalResponse response = LocalResponse.start(exchange, problem.code().status());
        HttpHeaders headers = response.headers();
        if (problem.code() == ProblemCode.REQUEST_TIMEOUT || problem.code() == ProblemCode.MALFORMED_REQUEST) {
            // Further bytes would be the rest of an unread body.
            headers.set(HttpHeaders.CONNECTION, "close");
        }
        if (problem instanceof RequestRejectedException rejected) {
            headers.set(HttpHeaders.RETRY_AFTER, String.valueOf(rejected.retryAfterSeconds()));
            headers.set(RequestRejectedException.HEADER, "true");
        }
        return response.send(Problem.MEDIA_TYPE, body);
    }
}
