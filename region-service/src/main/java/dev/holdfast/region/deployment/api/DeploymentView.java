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
import java.util.stream.Collectors;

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
        Map<RegionId, RegionProgress> regions,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    /**
     * The progress of a deployment in one region.
     *
     * @param phase the phase of the region
     * @param previousRelease the number of the deployment that the region ran before; absent if there was none
     * @param step the current step of the strategy, starting at 0
     * @param share the percentage of the region's traffic on the new release, if the strategy shifts traffic in steps
     * @param since when the phase or step started
     * @param ready the highest number of simultaneously ready instances of the new release, or of the previous release
     *     during a rollback
     * @param failure the reason for a rollback; absent if nothing failed, including when an operator requested it
     */
    public record RegionProgress(
            Rollout.Phase phase,
            Optional<Long> previousRelease,
            int step,
            int share,
            Instant since,
            int ready,
            Optional<String> failure) {

        static RegionProgress of(Rollout rollout) {
            return new RegionProgress(
                    rollout.phase(),
                    rollout.previousRelease(),
                    rollout.step(),
                    rollout.share(),
                    rollout.since(),
                    rollout.ready(),
                    rollout.failure());
        }
    }

    public static DeploymentView of(Deployment deployment) {
        return new DeploymentView(
                deployment.id(),
                deployment.application(),
                deployment.release(),
                deployment.plan(),
                deployment.state(),
                deployment.regions().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, region -> RegionProgress.of(region.getValue()))),
                deployment.startedBy(),
                deployment.startedAt(),
                deployment.endedAt(),
                deployment.outcome(),
                deployment.version());
    }
}
