package dev.holdfast.region.request;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The request body of an action on a deployment.
 *
 * @param reason recorded in the journal
 */
public record DeploymentActionRequest(Optional<@Size(min = 1, max = 1000) String> reason) {

    @SuppressWarnings("OptionalAssignedToNull") // Jackson passes null for an absent field.
    public DeploymentActionRequest {
        reason = requireNonNullElse(reason, Optional.empty());
    }
}
