package dev.holdfast.gateway.control.problem;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.Problem;
import dev.holdfast.api.problem.ProblemType;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import java.util.List;
import java.util.Optional;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Writes problem responses, including the trace ID that identifies the request in the logs. */
public final class ReactiveProblemWriter {

    private final JsonMapper mapper;

    ReactiveProblemWriter(JsonMapper mapper) {
        this.mapper = mapper;
    }

    /** Completes the exchange with a problem response. Preserves existing headers, except for content headers. */
    public Mono<Void> write(ServerWebExchange exchange, ProblemType code, String detail, List<FieldError> errors) {
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(HttpStatusCode.valueOf(code.status()));
        response.getHeaders().clearContentHeaders();
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        byte[] body = mapper.writeValueAsBytes(Problem.of(code, detail, errors, traceId(exchange)));
        response.getHeaders().setContentLength(body.length);
        DataBuffer buffer = response.bufferFactory().wrap(body);
        return response.writeWith(Mono.just(buffer));
    }

    static Optional<String> traceId(ServerWebExchange exchange) {
        return ServerRequestObservationContext.findCurrent(exchange.getAttributes())
                .map(context -> (TracingContext) context.get(TracingContext.class))
                .map(TracingContext::getSpan)
                .map(Span::context)
                .map(context -> context.traceId());
    }
}
