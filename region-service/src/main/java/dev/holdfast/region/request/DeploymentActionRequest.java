package dev.holdfast.region.request;

import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The request body of an action on a deployment.
 *
 * @param reason reason, recorded in the journal
 */
public record DeploymentActionRequest(Optional<@Size(min = 1, max = 1000) String> reason) {}
