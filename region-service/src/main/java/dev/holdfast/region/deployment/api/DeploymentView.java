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
 * @param id deployment ID
 * @param application application ID
 * @param release release being deployed
 * @param rollout rollout plan in effect
 * @param state overall state. {@code HALTED} waits for an operator after a region failed; {@code ROLLING_BACK} is a
 *     rollback in progress.
 * @param regions progress by region ID
 * @param startedBy user or service that started it
 * @param startedAt start time
 * @param endedAt end time. Absent until it has ended.
 * @param outcome explanation of the state. Absent while the deployment runs normally.
 * @param version revision of the last change to this resource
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
