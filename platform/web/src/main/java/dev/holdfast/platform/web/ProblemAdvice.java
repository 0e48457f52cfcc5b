package dev.holdfast.platform.web;

import dev.holdfast.api.problem.DocumentProblems;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.converter.HttpMessageNotWritableException;
import org.springframework.validation.method.ParameterValidationResult;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.MissingRequestValueException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import org.springframework.web.util.DisconnectedClientHelper;
import tools.jackson.core.JacksonException;

/** Converts every exception from a controller to a problem response with a stable code. */
@RestControllerAdvice
class ProblemAdvice extends ResponseEntityExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(ProblemAdvice.class);

    private final ProblemWriter problems;
    private final ApplicationEventPublisher events;

    ProblemAdvice(ProblemWriter problems, ApplicationEventPublisher events) {
        this.events = events;
        this.problems = problems;
    }

    @ExceptionHandler
    ResponseEntity<Object> handleProblem(ProblemException e) {
        if (e.code() == ProblemCode.FORBIDDEN
                && RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current) {
            AccessDenial.report(events, current.getRequest(), e.detail());
        }
        return problems.toResponse(e);
    }

    @ExceptionHandler
    ResponseEntity<Object> handleInvalidParameter(MethodArgumentTypeMismatchException e) {
        return fieldProblem(ProblemCode.MALFORMED_REQUEST, e.getName(), expectedFormatMessage(e));
    }

    @ExceptionHandler
    ResponseEntity<Object> handleUnexpected(Exception e) {
        if (e instanceof HttpMessageNotWritableException && DisconnectedClientHelper.isClientDisconnectedException(e)) {
            log.debug("the client disconnected before the response was complete", e);
        } else {
            log.error("a request failed unexpectedly", e);
        }
        return problems.problemResponse(
                ProblemCode.INTERNAL_ERROR, "An unexpected error occurred. Search the log for the trace ID.");
    }

    @Override
    protected ResponseEntity<Object> handleHttpMessageNotReadable(
            HttpMessageNotReadableException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof BodyLimitFilter.BodyTooLargeException) {
                return problems.problemResponse(ProblemCode.DOCUMENT_TOO_LARGE, String.valueOf(cause.getMessage()));
            }
            if (cause instanceof ProblemException problem) {
                return handleProblem(problem);
            }
        }
        if (e.getCause() instanceof JacksonException jackson) {
            return handleProblem(DocumentProblems.of(jackson));
        }
        return fieldProblem(ProblemCode.MALFORMED_DOCUMENT, "(document)", "is missing or cannot be read");
    }

    @Override
    protected ResponseEntity<Object> handleMethodArgumentNotValid(
            MethodArgumentNotValidException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        List<FieldError> unreadable = e.getBindingResult().getFieldErrors().stream()
                .filter(error -> error.isBindingFailure() && error.contains(TypeMismatchException.class))
                .map(error -> new FieldError(
                        error.getField(), expectedFormatMessage(error.unwrap(TypeMismatchException.class))))
                .toList();
        if (!unreadable.isEmpty()) {
            String detail =
                    unreadable.getFirst().field() + ": " + unreadable.getFirst().message();
            return handleProblem(new ProblemException(ProblemCode.MALFORMED_REQUEST, detail, unreadable));
        }
        Stream<FieldError> fields = e.getBindingResult().getFieldErrors().stream()
                .map(error -> new FieldError(error.getField(), message(error)));
        Stream<FieldError> globalErrors = e.getBindingResult().getGlobalErrors().stream()
                .map(error -> new FieldError("(document)", message(error)));
        return violationsResponse(Stream.concat(fields, globalErrors));
    }

    @Override
    protected ResponseEntity<Object> handleHandlerMethodValidationException(
            HandlerMethodValidationException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        return violationsResponse(e.getParameterValidationResults().stream().flatMap(ProblemAdvice::fieldErrors));
    }

    /** Handles all other Spring exceptions. The HTTP status determines the problem code. */
    @Override
    protected ResponseEntity<Object> handleExceptionInternal(
            Exception e, @Nullable Object body, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        if (e instanceof MissingRequestValueException missing) {
            return problems.problemResponse(
                    ProblemCode.MALFORMED_REQUEST,
                    String.valueOf(missing.getBody().getDetail()));
        }
        ProblemCode code = switch (status.value()) {
            case 404 -> ProblemCode.NOT_FOUND;
            case 405 -> ProblemCode.METHOD_NOT_ALLOWED;
            case 406 -> ProblemCode.NOT_ACCEPTABLE;
            case 413 -> ProblemCode.DOCUMENT_TOO_LARGE;
            case 415 -> ProblemCode.UNSUPPORTED_MEDIA_TYPE;
            case 503 -> ProblemCode.SERVICE_UNAVAILABLE;
            default -> status.is4xxClientError() ? ProblemCode.MALFORMED_REQUEST : ProblemCode.INTERNAL_ERROR;
        };
        if (code == ProblemCode.INTERNAL_ERROR) {
            return handleUnexpected(e);
        }
        return problems.toResponse(new ProblemException(code, detail(code, headers)), headers);
    }

    private static String detail(ProblemCode code, HttpHeaders headers) {
        return switch (code) {
            case METHOD_NOT_ALLOWED -> "Allowed methods: " + headers.getAllow() + ".";
            case UNSUPPORTED_MEDIA_TYPE -> "Supported media types: " + headers.getAccept() + ".";
            case NOT_FOUND -> "The API paths are listed at /v3/api-docs.";
            default -> code.title() + ".";
        };
    }

    private ResponseEntity<Object> violationsResponse(Stream<FieldError> found) {
        List<FieldError> errors =
                found.sorted(Comparator.comparing(FieldError::field)).toList();
        String detail = errors.size() == 1
                ? errors.getFirst().field() + ": " + errors.getFirst().message()
                : errors.size() + " fields failed validation; see errors.";
        return handleProblem(new ProblemException(ProblemCode.VALIDATION_FAILED, detail, errors));
    }

    private static Stream<FieldError> fieldErrors(ParameterValidationResult result) {
        String parameter = String.valueOf(result.getMethodParameter().getParameterName());
        return result.getResolvableErrors().stream()
                .map(error -> error instanceof org.springframework.validation.FieldError field
                        ? new FieldError(field.getField(), message(field))
                        : new FieldError(parameter, message(error)));
    }

    /** Describes the expected format of a parameter. ID types supply their own message, which must start with "a ". */
    private static String expectedFormatMessage(TypeMismatchException e) {
        Class<?> type = e.getRequiredType();
        String root = e.getMostSpecificCause() instanceof IllegalArgumentException reason
                ? String.valueOf(reason.getMessage())
                : "";
        if (type != null && type.isEnum()) {
            return "must be one of " + Arrays.toString(type.getEnumConstants());
        }
        if (type == Instant.class) {
            return "must be a timestamp, such as 2026-01-31T12:00:00Z";
        }
        return root.startsWith("a ") ? root : "has an invalid format";
    }

    private static String message(MessageSourceResolvable error) {
        return error.getDefaultMessage() == null ? "is not valid" : error.getDefaultMessage();
    }

    private ResponseEntity<Object> fieldProblem(ProblemCode code, String field, String message) {
        return handleProblem(ProblemException.ofField(code, field, message));
    }
}
