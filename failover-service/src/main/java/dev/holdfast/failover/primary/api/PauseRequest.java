package dev.holdfast.failover.primary.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.VisibleText;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/**
 * A request to pause automatic failover.
 *
 * @param reason reason for the pause, shown to other operators
 */
public record PauseRequest(
        @NotBlank(message = "is required and is shown to other operators during the pause")
        @Size(max = FailoverRequest.MAX_REASON_LENGTH)
        @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
        String reason) {

    public PauseRequest {
        reason = requireNonNullElse(reason, "");
    }
}
