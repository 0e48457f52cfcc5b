package dev.holdfast.api.problem;

import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * A problem details response with media type {@code application/problem+json} (RFC 9457).
 *
 * @param type problem type URI, which is {@code urn:holdfast:problem:} followed by the code
 * @param title summary of the problem type
 * @param status HTTP status code
 * @param detail human-readable cause and remedy
 * @param code stable, machine-readable error code. Clients must tolerate codes that are not listed.
 * @param errors invalid fields. Empty if the error concerns no particular field.
 * @param rejection rejection code. Present when {@code code} is {@code failover-rejected}.
 * @param traceId trace ID that identifies the request in logs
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
