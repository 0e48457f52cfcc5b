package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.RolloutPlan;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;

/**
 * A request to start a deployment. Either {@code release} or {@code redeploy} must be set.
 *
 * @param release a new version
 * @param redeploy an earlier deployment of the application whose release is deployed again
 * @param rollout overrides the rollout plan of the application for this deployment
 */
public record DeploymentRequest(
        @NotNull ClusterId application,
        Optional<@Valid Release> release,
        Optional<DeploymentId> redeploy,
        Optional<@Valid RolloutPlan> rollout) {}
