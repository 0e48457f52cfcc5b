package dev.holdfast.region.workload;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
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
                deployment.release(),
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
