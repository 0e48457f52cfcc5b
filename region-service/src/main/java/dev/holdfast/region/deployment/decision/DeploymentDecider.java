package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.decision.DeploymentSnapshot.RegionState;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Phase;
import dev.holdfast.region.model.deployment.RolloutPlan;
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
            List<RegionRolloutSnapshot> others = otherActiveRegions(snapshot, id, rollouts);
            RegionRolloutSnapshot before = regionSnapshot(snapshot, id, rollout);
            RegionRolloutDecider.Decision decision = decideRegion(deployment, before, others);
            RegionRolloutSnapshot region = before.withRollout(decision.next());
            Map<NodeId, Integer> regionWeights = TrafficWeights.compute(
                    region,
                    others.stream()
                            .anyMatch(other -> other.replicas().stream()
                                    .anyMatch(replica -> replica.isReady() && replica.hasWeight())));
            ReplicaDecider.Changes changes =
                    ReplicaDecider.decide(decision.desired(), region.replicas(), regionWeights);
            if (!changes.create().isEmpty()) {
                create.put(id, changes.create());
            }
            remove.addAll(changes.remove());
            weights.putAll(regionWeights);
            boolean tracksShare = !region.finished() || rollout.catchingUp();
            rollouts.put(
                    id,
                    tracksShare
                            ? decision.next().withActualShare(TrafficWeights.actualShare(region, regionWeights))
                            : decision.next());
        });
        return new Decision(
                resolveState(snapshot, deployment.withRegions(rollouts), newFailure(deployment, rollouts)),
                create,
                remove,
                weights);
    }

    /** A failure takes precedence over skipping a region, because a bad release can be the reason why it is off. */
    private static RegionRolloutDecider.Decision decideRegion(
            Deployment deployment, RegionRolloutSnapshot region, List<RegionRolloutSnapshot> others) {
        RegionRolloutDecider.Decision decision =
                isHalted(deployment) ? RegionRolloutDecider.decideHalted(region) : RegionRolloutDecider.decide(region);
        Rollout next = CatchUpDecider.decide(
                region.withRollout(decision.next()),
                others.stream().map(RegionRolloutSnapshot::rollout).toList(),
                isHalted(deployment));
        return next.equals(decision.next()) ? decision : RegionRolloutDecider.decideHalted(region.withRollout(next));
    }

    /** Returns the other regions that are on, need instances and are not catching up. */
    private static List<RegionRolloutSnapshot> otherActiveRegions(
            DeploymentSnapshot snapshot, RegionId id, Map<RegionId, Rollout> rollouts) {
        return rollouts.entrySet().stream()
                .filter(other -> !other.getKey().equals(id) && !other.getValue().catchingUp())
                .map(other -> regionSnapshot(snapshot, other.getKey(), other.getValue()))
                .filter(other -> !other.off() && other.nodes() > 0)
                .toList();
    }

    private static boolean isHalted(Deployment deployment) {
        return switch (deployment.state()) {
            case PAUSED, HALTED -> true;
            case RUNNING, ROLLING_BACK, SUCCEEDED, FAILED, ABORTED, SUPERSEDED -> false;
        };
    }

    private static RegionRolloutSnapshot regionSnapshot(DeploymentSnapshot snapshot, RegionId id, Rollout rollout) {
        RegionState regional =
                snapshot.regions().getOrDefault(id, new RegionState(0, List.of(), false, ReleaseEvidence.NONE));
        return new RegionRolloutSnapshot(
                id,
                snapshot.now(),
                snapshot.deployment().plan(),
                snapshot.deployment().number(),
                rollout,
                regional.nodes(),
                regional.replicas(),
                snapshot.deployment().state().isFinal(),
                regional.off(),
                regional.evidence());
    }

    /** Returns the regions of the first waiting wave, once all earlier waves have completed their bake time. */
    private static List<RegionId> regionsToStart(DeploymentSnapshot snapshot) {
        Map<RegionId, Rollout> rollouts = snapshot.deployment().regions();
        for (List<RegionId> planned : regionWaves(snapshot.deployment())) {
            List<RegionId> wave = planned.stream()
                    .filter(region -> !isSkipped(snapshot, region, requireRollout(rollouts, region)))
                    .toList();
            List<RegionId> waiting = wave.stream()
                    .filter(region -> requireRollout(rollouts, region).phase() == Phase.WAITING)
                    .toList();
            if (!waiting.isEmpty()) {
                return waiting;
            }
            // A rolled-back region does not block later waves, because the failure policy was applied when it failed.
            if (!wave.stream()
                    .map(region -> requireRollout(rollouts, region))
                    .allMatch(rollout -> rollout.hasBaked() || rollout.hasStartedRollback())) {
                return List.of();
            }
        }
        return List.of();
    }

    private static Rollout requireRollout(Map<RegionId, Rollout> rollouts, RegionId region) {
        return Objects.requireNonNull(
                rollouts.get(region), "a wave contains a region that is not part of the deployment");
    }

    private static boolean isSkipped(DeploymentSnapshot snapshot, RegionId id, Rollout rollout) {
        return rollout.isSkipped(regionSnapshot(snapshot, id, rollout).nodes() > 0);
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
                .flatMap(region -> region.getValue().describeFailure(region.getKey()).stream())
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
                .filter(region -> !isSkipped(snapshot, region.getKey(), region.getValue()))
                .map(Map.Entry::getValue)
                .toList();
        // A release that no region has run is untested, so the deployment cannot finish.
        if (rollouts.isEmpty()) {
            return next;
        }
        if (!rollouts.stream().allMatch(Rollout::hasEnded)) {
            // If every region has failed, an operator has nothing to resume.
            boolean abandoned = next.state() != DeploymentState.ROLLING_BACK
                    && rollouts.stream().allMatch(Rollout::hasStartedRollback);
            return abandoned ? rollBack(next, next.failure().orElse("every region is rolling back"), now) : next;
        }
        boolean succeeded = rollouts.stream().allMatch(rollout -> rollout.phase() == Phase.DONE);
        if (succeeded && next.state() == DeploymentState.PAUSED) {
            // The remaining regions have been skipped, and would now receive the release.
            return next;
        }
        Phase end = succeeded ? Phase.DONE : Phase.ROLLED_BACK;
        Deployment ended = next.mapRollouts(rollout -> rollout.hasEnded() ? rollout : rollout.transitionTo(end, now));
        if (succeeded) {
            return ended.succeed(now);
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
