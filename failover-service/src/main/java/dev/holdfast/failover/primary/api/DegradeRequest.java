package dev.holdfast.failover.primary.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/**
 * A request to acknowledge commits without a standby.
 *
 * @param reason reason, recorded in the journal
 */
public record DegradeRequest(
        @NotBlank(message = "is required and is recorded in the journal")
        @Size(max = FailoverRequest.MAX_REASON_LENGTH)
        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
        String reason) {

    public DegradeRequest {
        reason = requireNonNullElse(reason, "");
    }
}
