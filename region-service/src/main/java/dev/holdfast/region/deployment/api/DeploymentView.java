package dev.holdfast.region.deployment.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.model.deployment.AnalysisReport;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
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
     * @param step the current traffic step, or the current batch of a rolling deployment, starting at 0
     * @param share the percentage of the region's traffic that the new release receives. It differs from the step's
     *     share while instances are not ready
     * @param since when the phase or step started. {@code AWAITING_SCALE_DOWN} keeps the start of the bake
     * @param ready the highest number of simultaneously ready instances of the new release, or of the previous release
     *     during a rollback
     * @param catchingUp whether the region was off during the deployment and does not yet run the same release as the
     *     others. Its outdated instances receive no traffic, and the deployment can end without it
     * @param waitingFor what the region lacks now that its hold has elapsed; absent while it proceeds
     * @param waitingSince since when it has lacked that; absent while it proceeds
     * @param analysis the last recorded comparison of the releases; absent until the region starts
     * @param failure the reason for a rollback; absent if nothing failed, including when an operator requested it
     */
    public record RegionProgress(
            Rollout.Phase phase,
            Optional<Long> previousRelease,
            int step,
            int share,
            Instant since,
            int ready,
            boolean catchingUp,
            Optional<Rollout.Blocker> waitingFor,
            Optional<Instant> waitingSince,
            Optional<AnalysisReport> analysis,
            Optional<String> failure) {

        static RegionProgress of(Rollout rollout, DeploymentState state) {
            Optional<Rollout.Blocked> blocked = state == DeploymentState.RUNNING ? rollout.blocked() : Optional.empty();
            return new RegionProgress(
                    rollout.phase(),
                    rollout.previousRelease(),
                    rollout.step(),
                    rollout.actualShare(),
                    rollout.since(),
                    rollout.ready(),
                    rollout.catchingUp(),
                    blocked.map(Rollout.Blocked::by),
                    blocked.map(Rollout.Blocked::since),
                    rollout.analysis(),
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
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, region -> RegionProgress.of(region.getValue(), deployment.state()))),
                deployment.startedBy(),
                deployment.startedAt(),
                deployment.endedAt(),
                deployment.outcome(),
                deployment.version());
    }
}
