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
 * @param application application ID
 * @param release release to deploy. Set either this or {@code redeploy}.
 * @param redeploy ID of an earlier deployment whose release is deployed again
 * @param rollout rollout plan for this deployment only. Defaults to the application's plan.
 */
public record DeploymentRequest(
        @NotNull ClusterId application,
        Optional<@Valid Release> release,
        Optional<DeploymentId> redeploy,
        Optional<@Valid RolloutPlan> rollout) {}
