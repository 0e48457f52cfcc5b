package dev.holdfast.platform.web;

import dev.holdfast.api.problem.Problem;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import tools.jackson.databind.json.JsonMapper;

/** Writes problem responses, including the trace ID that identifies the request in the logs. */
public final class ProblemWriter {

    private final JsonMapper mapper;
    private final ObjectProvider<Tracer> tracer;

    ProblemWriter(JsonMapper mapper, ObjectProvider<Tracer> tracer) {
        this.mapper = mapper;
        this.tracer = tracer;
    }

    /** Returns the response for a problem without throwing it, for callers that must still commit their transaction. */
    public ResponseEntity<Object> toResponse(ProblemException problem) {
        return toResponse(problem, new HttpHeaders());
    }

    public ResponseEntity<Object> problemResponse(ProblemCode code, String detail) {
        return toResponse(new ProblemException(code, detail));
    }

    public ResponseEntity<Object> toResponse(ProblemException problem, HttpHeaders headers) {
        HttpHeaders all = new HttpHeaders();
        all.putAll(headers);
        all.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        return ResponseEntity.status(problem.code().status()).headers(all).body(Problem.of(problem, traceId()));
    }

    /**
     * Writes the response from a servlet filter.
     *
     * @throws IOException if the client has gone
     */
    public void write(HttpServletResponse response, ProblemType code, String detail) throws IOException {
        response.setStatus(code.status());
        response.setContentType(Problem.MEDIA_TYPE);
        response.getOutputStream().write(mapper.writeValueAsBytes(Problem.of(code, detail, List.of(), traceId())));
    }

    private Optional<String> traceId() {
        return Optional.ofNullable(tracer.getIfAvailable())
                .map(Tracer::currentSpan)
                .map(Span::context)
                .map(context -> context.traceId());
    }
}
