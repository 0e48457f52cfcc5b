package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The API representation of a deployment.
 *
 * @param regions the progress in each region
 * @param outcome the reason for the current state; empty while the deployment proceeds normally
 */
public record DeploymentView(
        DeploymentId id,
        ClusterId application,
        Release release,
        RolloutPlan rollout,
        DeploymentState state,
        Map<RegionId, Rollout> regions,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    public static DeploymentView of(Deployment deployment) {
        return new DeploymentView(
                deployment.id(),
                deployment.application(),
                deployment.release().withMaskedSecrets(),
                deployment.plan(),
                deployment.state(),
                deployment.regions(),
                deployment.startedBy(),
                deployment.startedAt(),
                deployment.endedAt(),
                deployment.outcome(),
                deployment.version());
    }
}
