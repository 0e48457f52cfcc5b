package dev.holdfast.gateway.control.problem;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.MDC.MDCCloseable;
import org.springframework.boot.webflux.error.ErrorWebExceptionHandler;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.ErrorResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebInputException;
import reactor.core.publisher.Mono;

/** Converts exceptions to problem responses. An unexpected one is logged, and the client gets a generic message. */
record ProblemErrorHandler(ReactiveProblemWriter problemWriter) implements ErrorWebExceptionHandler, Ordered {

    private static final Logger log = LoggerFactory.getLogger(ProblemErrorHandler.class);

    /** Runs before the default Spring handlers, which respond without a body. */
    @Override
    public int getOrder() {
        return -2;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        if (exchange.getResponse().isCommitted()) {
            return Mono.error(failure);
        }
        if (failure instanceof ProblemException problem) {
            return problemWriter.write(exchange, problem.code(), problem.detail(), problem.errors());
        }
        if (failure instanceof ServerWebInputException inputError && inputError.getMethodParameter() != null) {
            ProblemException problem = invalidParameterProblem(inputError, inputError.getMethodParameter());
            return problemWriter.write(exchange, problem.code(), problem.detail(), problem.errors());
        }
        if (failure instanceof ErrorResponse response
                && response.getStatusCode().value() < 500) {
            exchange.getResponse().getHeaders().putAll(response.getHeaders());
            ProblemCode code = codeOf(response.getStatusCode().value());
            return problemWriter.write(exchange, code, detail(code, response, exchange), List.of());
        }
        try (MDCCloseable _ = MDC.putCloseable(
                "traceId", ReactiveProblemWriter.traceId(exchange).orElse(null))) {
            ServerHttpRequest request = exchange.getRequest();
            log.error("{} {} failed", request.getMethod(), request.getPath().value(), failure);
        }
        String detail = "An unexpected error occurred. Search the service log for the trace ID.";
        return problemWriter.write(exchange, ProblemCode.INTERNAL_ERROR, detail, List.of());
    }

    private static ProblemException invalidParameterProblem(
            ServerWebInputException inputError, MethodParameter parameter) {
        Throwable root = inputError.getMostSpecificCause();
        String message = root instanceof IllegalArgumentException && root.getMessage() != null
                ? root.getMessage()
                : "has an invalid format";
        return ProblemException.ofField(
                ProblemCode.MALFORMED_REQUEST, String.valueOf(parameter.getParameterName()), message);
    }

    private static ProblemCode codeOf(int status) {
        return switch (status) {
            case 404 -> ProblemCode.NOT_FOUND;
            case 405 -> ProblemCode.METHOD_NOT_ALLOWED;
            case 406 -> ProblemCode.NOT_ACCEPTABLE;
            case 413 -> ProblemCode.DOCUMENT_TOO_LARGE;
            case 415 -> ProblemCode.UNSUPPORTED_MEDIA_TYPE;
            default -> ProblemCode.MALFORMED_REQUEST;
        };
    }

    private static String detail(ProblemCode code, ErrorResponse response, ServerWebExchange exchange) {
        if (code == ProblemCode.NOT_FOUND) {
            return "No resource exists at " + exchange.getRequest().getPath().value()
                    + ". See /v3/api-docs for the API paths.";
        }
        String detail = response.getBody().getDetail();
        return detail == null ? code.title() + "." : detail;
    }
}
