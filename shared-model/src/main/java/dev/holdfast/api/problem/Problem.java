package dev.holdfast.api.problem;

import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * A problem details response with media type {@code application/problem+json} (RFC 9457).
 *
 * @param type {@code urn:holdfast:problem:} followed by the code
 * @param detail a human-readable description of the error and the remedy
 * @param errors the invalid fields; empty if the problem is not specific to a field
 * @param rejection the rejection code, if the problem is {@code failover-rejected}
 * @param traceId identifies the request in the logs
 */
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        String code,
        List<FieldError> errors,
        Optional<Rejection.Code> rejection,
        Optional<String> traceId) {

    public static final String MEDIA_TYPE = "application/problem+json";

    public Problem {
        errors = List.copyOf(errors);
    }

    public static Problem of(ProblemType code, String detail, List<FieldError> errors, Optional<String> traceId) {
        return of(new ProblemException(code, detail, errors), traceId);
    }

    public static Problem of(ProblemException thrown, Optional<String> traceId) {
        ProblemType code = thrown.code();
        return new Problem(
                "urn:holdfast:problem:" + code.code(),
                code.title(),
                code.status(),
                thrown.detail(),
                code.code(),
                thrown.errors(),
                thrown.rejectionCode(),
                traceId);
    }
}
