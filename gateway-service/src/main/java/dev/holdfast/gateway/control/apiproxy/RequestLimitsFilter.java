package dev.holdfast.gateway.control.apiproxy;

import dev.holdfast.api.access.OnBehalfOf;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.concurrent.TimeoutException;
import org.reactivestreams.Publisher;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Buffers the whole request before it is forwarded, and enforces the size limit and the timeout. A service never
 * receives a partial body, and a retry can send the same body again.
 */
final class RequestLimitsFilter implements GatewayFilter, Ordered {

    private final UpstreamService upstream;
    private final ApiProxySettings settings;
    private final Mono<Void> closing;

    /** @param closing ends streams, so that shutdown does not wait for their clients to disconnect */
    RequestLimitsFilter(UpstreamService upstream, ApiProxySettings settings, Mono<Void> closing) {
        this.upstream = upstream;
        this.settings = settings;
        this.closing = closing;
    }

    /** Runs outside the filter that writes the response, so that the timeout includes writing. */
    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        Mono<Void> forwarded = readBody(exchange)
                .flatMap(body -> chain.filter(exchange.mutate()
                        .request(sanitizeRequest(exchange, body))
                        .response(decorateResponse(exchange))
                        .build()));
        // The timeout does not apply to a stream that has started.
        Mono<Long> timeout = Mono.delay(settings.requestTimeout())
                .flatMap(tick -> isStream(exchange.getResponse()) ? Mono.never() : Mono.just(tick));
        return forwarded.timeout(timeout).onErrorMap(TimeoutException.class, e -> timeoutProblem());
    }

    private Mono<byte[]> readBody(ServerWebExchange exchange) {
        long maxBody = settings.maxBody().toBytes();
        if (exchange.getRequest().getHeaders().getContentLength() > maxBody) {
            return Mono.error(tooLargeProblem());
        }
        return DataBufferUtils.join(exchange.getRequest().getBody(), (int) maxBody)
                .map(RequestLimitsFilter::toBytes)
                .defaultIfEmpty(new byte[0])
                .onErrorMap(DataBufferLimitException.class, e -> tooLargeProblem());
    }

    private static byte[] toBytes(DataBuffer buffer) {
        byte[] bytes = new byte[buffer.readableByteCount()];
        buffer.read(bytes);
        DataBufferUtils.release(buffer);
        return bytes;
    }

    private static ServerHttpRequest sanitizeRequest(ServerWebExchange exchange, byte[] body) {
        ServerHttpRequest sanitized = exchange.getRequest()
                .mutate()
                .headers(headers -> headers.remove(OnBehalfOf.HEADER))
                .build();
        return new ServerHttpRequestDecorator(sanitized) {
            @Override
            public Flux<DataBuffer> getBody() {
                return body.length == 0
                        ? Flux.empty()
                        : Flux.defer(() ->
                                Flux.just(exchange.getResponse().bufferFactory().wrap(body)));
            }
        };
    }

    /** Completes streaming responses, which are flushed incrementally, when the control plane shuts down. */
    private ServerHttpResponse decorateResponse(ServerWebExchange exchange) {
        return new ServerHttpResponseDecorator(exchange.getResponse()) {
            @Override
            public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
                return super.writeAndFlushWith(
                        Flux.<Publisher<? extends DataBuffer>>from(body).takeUntilOther(closing));
            }
        };
    }

    private static boolean isStream(ServerHttpResponse response) {
        return MediaType.TEXT_EVENT_STREAM.isCompatibleWith(
                response.getHeaders().getContentType());
    }

    private ProblemException tooLargeProblem() {
        return new ProblemException(
                ProblemCode.DOCUMENT_TOO_LARGE,
                "The request body must not exceed " + settings.maxBody().toBytes() + " bytes.");
    }

    private ProblemException timeoutProblem() {
        return new ProblemException(
                ProblemCode.SERVICE_UNAVAILABLE,
                upstream.service() + " did not respond within "
                        + settings.requestTimeout().toMillis()
                        + " ms. The request may have been executed. Check the result before you retry.");
    }
}
