package dev.holdfast.gateway.http;

import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** A response that the gateway generates in place of a node: a problem, a fixed response or a fallback. */
public final class LocalResponse {

    private final ServerHttpResponse response;

    private LocalResponse(ServerHttpResponse response) {
        this.response = response;
    }

    /** Sets the status, discards the headers set so far, and forbids caching. The response must not be committed. */
    public static LocalResponse start(ServerWebExchange exchange, int status) {
        LocalResponse local = new LocalResponse(exchange.getResponse());
        local.response.setRawStatusCode(status);
        local.headers().clear();
        local.headers().set(HttpHeaders.CACHE_CONTROL, "no-store");
        if (exchange.getRequest().getHeaders().containsHeader(HttpHeaders.EXPECT)) {
            // It is unknown whether the client sends the body or its next request.
            local.headers().set(HttpHeaders.CONNECTION, "close");
        }
        return local;
    }

    HttpHeaders headers() {
        return response.getHeaders();
    }

    /** Sends the response. An empty body has no content type. */
    public Mono<Void> send(String contentType, byte[] body) {
        if (body.length == 0) {
            return response.setComplete();
        }
        headers().set(HttpHeaders.CONTENT_TYPE, contentType);
        headers().setContentLength(body.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
    }
}
