package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.RolloutPlan;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;

/**
 * A request to start a deployment. Exactly one of {@code release}, {@code redeploy} and {@code revertTo} must be set.
 *
 * @param application application ID
 * @param release release to deploy, with the current environment and resources of the application
 * @param redeploy ID of an earlier deployment whose release is deployed with the current environment and resources of
 *     the application
 * @param revertTo ID of an earlier deployment whose release is deployed with the environment and resources that it had
 * @param rollout rollout plan for this deployment only. Defaults to the application's plan.
 */
public record DeploymentRequest(
        @NotNull ClusterId application,
        Optional<@Valid Release> release,
        Optional<DeploymentId> redeploy,
        Optional<DeploymentId> revertTo,
        Optional<@Valid RolloutPlan> rollout) {}
