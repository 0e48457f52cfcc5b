package dev.holdfast.region.deployment.model;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The rollout of a release to the regions of its application, in progress or finished.
 *
 * @param number the sequence number within the application, starting at 1; it also identifies the release
 * @param plan the application's plan when the deployment started, or the plan from the request
 * @param regions the progress in each region
 * @param outcome a human-readable reason for the current state; empty while the deployment proceeds normally
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
@RecordBuilder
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
        Revision version)
        implements DeploymentBuilder.With {

    public Deployment {
        regions = Map.copyOf(regions);
    }

    public DeploymentId id() {
        return DeploymentId.of(application, number);
    }

    /** Returns a copy in the next state with the given reason. A final state also sets the end time. */
    public Deployment transitionTo(DeploymentState next, Optional<String> reason, Instant now) {
        return withState(next).withOutcome(reason).withEndedAt(next.isFinal() ? Optional.of(now) : Optional.empty());
    }

    /** Returns a copy with {@code change} applied to the rollout of each region. */
    public Deployment mapRollouts(UnaryOperator<Rollout> change) {
        Map<RegionId, Rollout> changed = new HashMap<>(regions);
        changed.replaceAll((_, rollout) -> change.apply(rollout));
        return withRegions(changed);
    }

    /** Returns why the first of the failed regions failed, in the order of their IDs; empty if none has failed. */
    public Optional<String> failure() {
        return new TreeMap<>(regions)
                .entrySet().stream()
                        .flatMap(region -> region.getValue().failure().stream()
                                .map(reason -> "rollout in region " + region.getKey() + " failed: " + reason))
                        .findFirst();
    }

    /** Returns since when the deployment has been halted; empty if it is not. */
    public Optional<Instant> stalledSince() {
        return regions.values().stream()
                .filter(rollout ->
                        state == DeploymentState.HALTED && rollout.failure().isPresent())
                .map(Rollout::since)
                .min(Comparator.naturalOrder());
    }
}
