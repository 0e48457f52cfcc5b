package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The rollout of a release to the regions of its application, in progress or finished.
 *
 * @param number the sequence number within the application, starting at 1; it also identifies the release
 * @param instanceSettings the application's environment and resources by region when the deployment started. They are
 *     part of the release, so a rollback restores them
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
        Map<RegionId, InstanceSettings> instanceSettings,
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
        instanceSettings = Map.copyOf(instanceSettings);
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

    /** Returns the settings of the release's instances in the region. Regional variables take precedence. */
    public InstanceSettings instanceSettingsIn(RegionId region) {
        InstanceSettings regional = instanceSettings.getOrDefault(region, InstanceSettings.NONE);
        Map<String, Secret> environment = new HashMap<>(release.environment());
        environment.putAll(regional.environment());
        return new InstanceSettings(environment, regional.resources());
    }

    /** Returns a copy that records these settings, and retains those of other regions. */
    public Deployment addInstanceSettings(Map<RegionId, InstanceSettings> added) {
        Map<RegionId, InstanceSettings> all = new HashMap<>(instanceSettings);
        all.putAll(added);
        return withInstanceSettings(all);
    }

    /** Returns why the first of the failed regions failed, in the order of their IDs; empty if none has failed. */
    public Optional<String> failure() {
        return new TreeMap<>(regions)
                .entrySet().stream()
                        .flatMap(region -> region.getValue().describeFailure(region.getKey()).stream())
                        .findFirst();
    }

    /**
     * Returns since when the deployment has been halted, or a region has been waiting for evidence or instances. Empty
     * if it proceeds, is paused or waits only for an approval.
     */
    public Optional<Instant> stalledSince() {
        Stream<Instant> times = switch (state) {
            case RUNNING ->
                regions.values().stream()
                        .flatMap(rollout -> rollout.blocked().stream())
                        .filter(blocked -> blocked.by() != Rollout.Blocker.APPROVAL)
                        .map(Rollout.Blocked::since);
            case HALTED ->
                regions.values().stream()
                        .filter(rollout -> rollout.failure().isPresent())
                        .map(Rollout::since);
            case PAUSED, ROLLING_BACK, SUCCEEDED, FAILED, ABORTED, SUPERSEDED -> Stream.empty();
        };
        return times.min(Comparator.naturalOrder());
    }

    /**
     * Ends an unfinished deployment because {@code successor} takes over. A failure or an abort stays on record, and so
     * does the success of a release that only awaits the scale-down of its predecessor.
     */
    public Deployment supersede(DeploymentId successor, Predicate<RegionId> needsInstances, Instant now) {
        if (failure().isPresent()) {
            return transitionTo(DeploymentState.FAILED, failure(), now);
        }
        if (allActiveRegions(needsInstances, Rollout::hasBaked)) {
            return succeed(now);
        }
        return state == DeploymentState.ROLLING_BACK
                ? transitionTo(DeploymentState.ABORTED, outcome, now)
                : transitionTo(DeploymentState.SUPERSEDED, Optional.of("superseded by " + successor), now);
    }

    /** Returns a copy that has succeeded. Its outcome names the regions in which the analysis did not pass. */
    public Deployment succeed(Instant now) {
        List<RegionId> inconclusive = regions.entrySet().stream()
                .filter(region -> region.getValue()
                        .analysis()
                        .filter(report -> report.result() == AnalysisReport.Result.INCONCLUSIVE)
                        .isPresent())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return transitionTo(
                DeploymentState.SUCCEEDED,
                inconclusive.isEmpty()
                        ? Optional.empty()
                        : Optional.of("the analysis was inconclusive in regions " + inconclusive),
                now);
    }

    /**
     * Returns the rollouts with which the next deployment starts. A skipped region starts from the same release as the
     * others, and one that is still catching up does not serve its outdated release again.
     */
    public Map<RegionId, Rollout> rolloutsOfSuccessor(Predicate<RegionId> needsInstances, Instant now) {
        boolean adoptedEverywhere = allActiveRegions(needsInstances, this::isAdopted);
        Map<RegionId, Rollout> rollouts = new HashMap<>(regions);
        rollouts.replaceAll((region, rollout) -> {
            boolean adopted =
                    isAdopted(rollout) || (adoptedEverywhere && rollout.isSkipped(needsInstances.test(region)));
            return Rollout.waiting(adopted ? Optional.of(number) : rollout.previousRelease(), now)
                    .withCatchingUp(rollout.catchingUp());
        });
        return rollouts;
    }

    /** A release that has not passed its analysis is no baseline while the instances of its predecessor remain. */
    private boolean isAdopted(Rollout rollout) {
        boolean passed = rollout.analysis()
                .filter(report -> report.result() == AnalysisReport.Result.PASSED)
                .isPresent();
        return rollout.hasBaked()
                || (rollout.hasAllTraffic() && (passed || !rollout.shiftsTrafficInSteps(plan.strategy())));
    }

    private boolean allActiveRegions(Predicate<RegionId> needsInstances, Predicate<Rollout> condition) {
        List<Rollout> active = regions.entrySet().stream()
                .filter(region -> !region.getValue().isSkipped(needsInstances.test(region.getKey())))
                .map(Map.Entry::getValue)
                .toList();
        return !active.isEmpty() && active.stream().allMatch(condition);
    }
}
