package dev.holdfast.region.deployment.model;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The rollout of a release to the regions of its application, in progress or finished.
 *
 * @param number the sequence number within the application, starting at 1; it also identifies the release
 * @param plan the application's plan when the deployment started, or the plan from the request
 * @param regions the progress in each region
 * @param outcome a human-readable reason for the current state; empty while the deployment proceeds normally
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
public record Deployment(
        ClusterId application,
        long number,
        Release release,
        RolloutPlan plan,
        DeploymentState state,
        Map<RegionId, Rollout> regions,
        String startedBy,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<String> outcome,
        Revision version) {

    public Deployment {
        regions = Map.copyOf(regions);
    }

    public DeploymentId id() {
        return DeploymentId.of(application, number);
    }

    public Deployment with(Map<RegionId, Rollout> rollouts) {
        return new Deployment(
                application, number, release, plan, state, rollouts, startedBy, startedAt, endedAt, outcome, version);
    }

    /** Returns a copy in the next state with the given reason. A final state also sets the end time. */
    public Deployment transitionTo(DeploymentState next, Optional<String> reason, Instant now) {
        return new Deployment(
                application,
                number,
                release,
                plan,
                next,
                regions,
                startedBy,
                startedAt,
                next.isFinal() ? Optional.of(now) : Optional.empty(),
                reason,
                version);
    }

    public Deployment withVersion(Revision newVersion) {
        return new Deployment(
                application, number, release, plan, state, regions, startedBy, startedAt, endedAt, outcome, newVersion);
    }
}
