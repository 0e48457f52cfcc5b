package dev.holdfast.platform.write;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.store.DecryptionException;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.TransactionAbortedException;
import dev.holdfast.platform.web.ProblemWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Converts store exceptions to problem details. Runs before the web layer's handler for unexpected exceptions. */
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class StoreProblemAdvice {
    private static final Logger log = LoggerFactory.getLogger(StoreProblemAdvice.class);

    private final ProblemWriter problems;

    StoreProblemAdvice(ProblemWriter problems) {
        this.problems = problems;
    }

    @ExceptionHandler
    ResponseEntity<Object> handleStoreUnavailable(StoreUnavailableException e, HttpMethod method) {
        log.warn("The state store is unavailable: {}", e.getMessage());
        HttpHeaders headers = new HttpHeaders();
        headers.set(HttpHeaders.RETRY_AFTER, "1");
        String advice = method.equals(HttpMethod.GET)
                ? "Retry shortly."
                : "The change may or may not have been committed; retry with the same Idempotency-Key.";
        String detail = "The state store is unavailable. " + advice;
        return problems.toResponse(new ProblemException(ProblemCode.STORE_UNAVAILABLE, detail), headers);
    }

    @ExceptionHandler
    ResponseEntity<Object> handleAbortedTransaction(TransactionAbortedException e) {
        log.warn("A transaction was aborted: {}", e.getMessage());
        HttpHeaders headers = new HttpHeaders();
        headers.set(HttpHeaders.RETRY_AFTER, "1");
        String detail = "The request had no effect: " + e.getMessage()
                + ". Check whether the control services are short of CPU time, and retry.";
        return problems.toResponse(new ProblemException(ProblemCode.SERVICE_UNAVAILABLE, detail), headers);
    }

    @ExceptionHandler
    ResponseEntity<Object> handleDecryptionFailure(DecryptionException e) {
        log.warn("Cannot decrypt the state store: {}", e.getMessage());
        return problems.problemResponse(
                ProblemCode.STORE_UNAVAILABLE, "Cannot decrypt the state store: " + e.getMessage() + ".");
    }

    @ExceptionHandler
    ResponseEntity<Object> handleStaleVersion(StaleVersionException e) {
        return problems.problemResponse(
                ProblemCode.STALE_VERSION, "The resource was modified concurrently. Read it again and retry.");
    }

    @ExceptionHandler
    ResponseEntity<Object> handleLeaseLost(LeaseLostException e) {
        return problems.problemResponse(
                ProblemCode.SERVICE_UNAVAILABLE, "Another replica has taken over. Retry the request.");
    }
}
