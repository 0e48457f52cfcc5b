package dev.holdfast.gateway.http.rules;

import dev.holdfast.gateway.http.LocalResponse;
import dev.holdfast.model.traffic.FixedResponse;
import java.nio.charset.StandardCharsets;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Writes the {@code response} or {@code fallback} of a route. */
final class FixedResponseWriter {

    private FixedResponseWriter() {}

    static Mono<Void> write(ServerWebExchange exchange, FixedResponse fixed) {
        return LocalResponse.start(exchange, fixed.status())
                .send(fixed.contentType(), fixed.body().getBytes(StandardCharsets.UTF_8));
    }
}
