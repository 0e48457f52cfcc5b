package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.decision.DeploymentSnapshot.RegionState;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.Rollout.Phase;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides the next step of a deployment: which regions start, what each region does, and how a failure in one region
 * affects the others. The latest deployment of an application is reconciled indefinitely, so a finished deployment
 * maintains its regions in their final state.
 */
public final class DeploymentDecider {

    private DeploymentDecider() {}

    /**
     * The result of one step.
     *
     * @param next the updated deployment
     * @param create the number of instances to create, by region and release
     * @param remove instances to drain and stop
     * @param weights the desired weights of the nodes
     */
    public record Decision(
            Deployment next,
            Map<RegionId, Map<Long, Integer>> create,
            List<NodeId> remove,
            Map<NodeId, Integer> weights) {

        public Decision {
            create = Map.copyOf(create);
            remove = List.copyOf(remove);
            weights = Map.copyOf(weights);
        }
    }

    public static Decision decide(DeploymentSnapshot snapshot) {
        Deployment deployment = snapshot.deployment();
        Map<RegionId, Rollout> rollouts = new TreeMap<>(deployment.regions());
        if (deployment.state() == DeploymentState.RUNNING) {
            regionsToStart(snapshot)
                    .forEach(region -> rollouts.computeIfPresent(
                            region, (_, rollout) -> rollout.transitionTo(Phase.DEPLOYING, snapshot.now())));
        }
        Map<RegionId, Map<Long, Integer>> create = new HashMap<>();
        List<NodeId> remove = new ArrayList<>();
        Map<NodeId, Integer> weights = new HashMap<>();
        new TreeMap<>(rollouts).forEach((id, rollout) -> {
            RegionRolloutSnapshot region = regionSnapshot(snapshot, id, rollout);
            RegionRolloutDecider.Decision decision = isHalted(deployment)
                    ? RegionRolloutDecider.decideHalted(region)
                    : RegionRolloutDecider.decide(region);
            rollouts.put(id, decision.next());
            ReplicaDecider.Changes changes = ReplicaDecider.decide(decision.desired(), region.replicas());
            if (!changes.create().isEmpty()) {
                create.put(id, changes.create());
            }
            remove.addAll(changes.remove());
            weights.putAll(TrafficWeights.compute(decision.next(), region));
        });
        return new Decision(
                resolveState(snapshot, deployment.withRegions(rollouts), newFailure(deployment, rollouts)),
                create,
                remove,
                weights);
    }

    private static boolean isHalted(Deployment deployment) {
        return switch (deployment.state()) {
            case PAUSED, HALTED -> true;
            case RUNNING, ROLLING_BACK, SUCCEEDED, FAILED, ABORTED -> false;
        };
    }

    private static RegionRolloutSnapshot regionSnapshot(DeploymentSnapshot snapshot, RegionId id, Rollout rollout) {
        RegionState regional = snapshot.regions().getOrDefault(id, new RegionState(0, List.of(), Map.of()));
        return new RegionRolloutSnapshot(
                snapshot.now(),
                snapshot.deployment().plan(),
                snapshot.deployment().number(),
                rollout,
                regional.nodes(),
                regional.replicas(),
                snapshot.deployment().state().isFinal(),
                regional.releaseStats());
    }

    /** Returns the regions of the first waiting wave, once all earlier waves have completed their bake time. */
    private static List<RegionId> regionsToStart(DeploymentSnapshot snapshot) {
        Map<RegionId, Rollout> rollouts = snapshot.deployment().regions();
        for (List<RegionId> planned : regionWaves(snapshot.deployment())) {
            List<RegionId> wave = planned.stream()
                    .filter(region -> !isIdle(snapshot, region, requireRollout(rollouts, region)))
                    .toList();
            List<RegionId> waiting = wave.stream()
                    .filter(region -> requireRollout(rollouts, region).phase() == Phase.WAITING)
                    .toList();
            if (!waiting.isEmpty()) {
                return waiting;
            }
            if (!wave.stream().allMatch(region -> hasBaked(snapshot, region, requireRollout(rollouts, region)))) {
                return List.of();
            }
        }
        return List.of();
    }

    private static Rollout requireRollout(Map<RegionId, Rollout> rollouts, RegionId region) {
        return Objects.requireNonNull(
                rollouts.get(region), "a wave contains a region that is not part of the deployment");
    }

    /**
     * Returns whether the region is skipped because it needs no instances. It is finally assigned the release that
     * succeeded elsewhere.
     */
    private static boolean isIdle(DeploymentSnapshot snapshot, RegionId id, Rollout rollout) {
        return rollout.phase() == Phase.WAITING
                && regionSnapshot(snapshot, id, rollout).nodes() == 0;
    }

    /** A rolled-back region does not block later waves, because the failure policy was applied when it failed. */
    private static boolean hasBaked(DeploymentSnapshot snapshot, RegionId id, Rollout rollout) {
        if (rollout.phase() == Phase.ROLLING_BACK || rollout.phase() == Phase.ROLLED_BACK) {
            return true;
        }
        RegionRolloutSnapshot region = regionSnapshot(snapshot, id, rollout);
        return rollout.hasAllTraffic()
                && region.countReady(region.release()) >= region.nodes()
                && !snapshot.now().isBefore(rollout.since().plus(region.plan().bakeTime()));
    }

    /** Returns the planned waves, followed by one wave with all regions that the plan does not list. */
    static List<List<RegionId>> regionWaves(Deployment deployment) {
        Collection<RegionId> all = new TreeMap<>(deployment.regions()).keySet();
        List<List<RegionId>> planned = deployment.plan().waves().stream()
                .map(wave -> wave.stream().filter(all::contains).toList())
                .toList();
        List<RegionId> rest = all.stream()
                .filter(region -> planned.stream().noneMatch(wave -> wave.contains(region)))
                .toList();
        return Stream.concat(planned.stream(), Stream.of(rest)).toList();
    }

    private static Optional<String> newFailure(Deployment before, Map<RegionId, Rollout> after) {
        return after.entrySet().stream()
                .filter(region -> requireRollout(before.regions(), region.getKey())
                        .failure()
                        .isEmpty())
                .flatMap(region -> region.getValue().failure().stream()
                        .map(reason -> "rollout in region " + region.getKey() + " failed: " + reason))
                .findFirst();
    }

    private static Deployment resolveState(
            DeploymentSnapshot snapshot, Deployment deployment, Optional<String> failure) {
        if (deployment.state().isFinal()) {
            return deployment;
        }
        Instant now = snapshot.now();
        Deployment next = failure.map(reason -> applyFailurePolicy(deployment, reason, now))
                .orElse(deployment);
        List<Rollout> rollouts = next.regions().entrySet().stream()
                .filter(region -> !isIdle(snapshot, region.getKey(), region.getValue()))
                .map(Map.Entry::getValue)
                .toList();
        // A release that no region has run is untested, so the deployment cannot finish.
        if (rollouts.isEmpty() || !rollouts.stream().allMatch(Rollout::hasEnded)) {
            return next;
        }
        boolean succeeded = rollouts.stream().allMatch(rollout -> rollout.phase() == Phase.DONE);
        Phase end = succeeded ? Phase.DONE : Phase.ROLLED_BACK;
        Deployment ended = next.mapRollouts(rollout -> rollout.hasEnded() ? rollout : rollout.transitionTo(end, now));
        if (succeeded) {
            return ended.transitionTo(DeploymentState.SUCCEEDED, Optional.empty(), now);
        }
        boolean failed = rollouts.stream().anyMatch(rollout -> rollout.failure().isPresent());
        return ended.transitionTo(failed ? DeploymentState.FAILED : DeploymentState.ABORTED, next.outcome(), now);
    }

    private static Deployment applyFailurePolicy(Deployment deployment, String reason, Instant now) {
        RolloutPlan.OnFailure policy = deployment.state() == DeploymentState.ROLLING_BACK
                ? RolloutPlan.OnFailure.CONTINUE
                : deployment.plan().onFailure();
        return switch (policy) {
            case CONTINUE -> deployment.transitionTo(deployment.state(), Optional.of(reason), now);
            case HALT -> deployment.transitionTo(DeploymentState.HALTED, Optional.of(reason), now);
            case ROLLBACK_ALL -> rollBack(deployment, reason, now);
        };
    }

    /** Starts rolling every region back to its previous release. */
    static Deployment rollBack(Deployment deployment, String reason, Instant now) {
        return deployment
                .mapRollouts(rollout -> rollout.rollBack(Optional.empty(), now))
                .transitionTo(DeploymentState.ROLLING_BACK, Optional.of(reason), now);
    }
}
