package dev.holdfast.platform.web;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The metadata of a write request, excluding its body.
 *
 * @param target the method, path and query
 * @param dryRun whether the change is only previewed
 */
public record WriteRequest(
        Optional<String> idempotencyKey, String target, Preconditions preconditions, boolean dryRun) {

    /** Set to {@code true} on the response to a dry run. */
    public static final String DRY_RUN_HEADER = "Holdfast-Dry-Run";

    /** The header with which a client identifies a request that it may repeat. */
    public static final String IDEMPOTENCY_KEY_HEADER = "Idempotency-Key";

    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile("[\\x21-\\x7e]{1,255}");

    public WriteRequest {
        if (idempotencyKey.isPresent()
                && !IDEMPOTENCY_KEY.matcher(idempotencyKey.get()).matches()) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST, IDEMPOTENCY_KEY_HEADER, "must be 1 to 255 visible ASCII characters");
        }
    }
}
