package dev.holdfast.gateway.rules;

import dev.holdfast.model.traffic.FixedResponse;
import java.nio.charset.StandardCharsets;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Writes the {@code response} or {@code fallback} of a route. */
final class FixedResponseWriter {

    private FixedResponseWriter() {}

    static Mono<Void> write(ServerWebExchange exchange, FixedResponse fixed) {
        ServerHttpResponse response = exchange.getResponse();
        byte[] body = fixed.body().getBytes(StandardCharsets.UTF_8);
        response.setRawStatusCode(fixed.status());
        HttpHeaders headers = response.getHeaders();
        headers.clear();
        headers.set(HttpHeaders.CACHE_CONTROL, "no-store");
        if (exchange.getRequest().getHeaders().containsHeader(HttpHeaders.EXPECT)) {
            // It is unknown whether the client sends the body or its next request.
            headers.set(HttpHeaders.CONNECTION, "close");
        }
        if (body.length == 0) {
            return response.setComplete();
        }
        headers.set(HttpHeaders.CONTENT_TYPE, fixed.contentType());
        headers.setContentLength(body.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
    }
}
