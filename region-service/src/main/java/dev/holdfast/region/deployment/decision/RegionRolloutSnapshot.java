package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All inputs to a rollout decision for one region.
 *
 * @param now the current time on the store clock
 * @param release the number of the deployment
 * @param nodes the desired number of serving instances
 * @param replicas all instances that are meant to be running
 * @param finished whether the deployment has finished, after which the release is no longer evaluated
 * @param off whether a routing control keeps the application's traffic out of the region
 */
@RecordBuilder
public record RegionRolloutSnapshot(
        RegionId id,
        Instant now,
        RolloutPlan plan,
        long release,
        Rollout rollout,
        int nodes,
        List<Replica> replicas,
        boolean finished,
        boolean off,
        ReleaseEvidence evidence)
        implements RegionRolloutSnapshotBuilder.With {

    public RegionRolloutSnapshot {
        replicas = List.copyOf(replicas);
    }

    boolean shiftsTrafficInSteps() {
        return rollout.shiftsTrafficInSteps(plan.strategy());
    }

    /** Returns whether the instance belongs to a superseded release: neither the new nor the previous one. */
    boolean isSuperseded(Replica replica) {
        return replica.release() != release && !rollout.previousRelease().equals(Optional.of(replica.release()));
    }

    int countReady(long ofRelease) {
        return Math.toIntExact(replicas.stream()
                .filter(replica -> replica.release() == ofRelease && replica.isReady())
                .count());
    }

    /** Counts the instances of the new release that are not lost. */
    int countLive() {
        return Math.toIntExact(replicas.stream()
                .filter(replica -> replica.release() == release && !replica.isLost())
                .count());
    }

    /**
     * Returns whether most live instances of the new release are ready. A single instance can be in maintenance or on a
     * faulty host, and missing instances are not a fault of the release.
     */
    boolean isMajorityReady() {
        int live = countLive();
        return live == 0 || 2L * countReady(release) > live;
    }

    /**
     * Returns whether most instances of the new release have stopped passing their checks, although their hosts report
     * and the previous release, if it still runs, is ready. A lost region looks different.
     */
    boolean hasOnlyNewReleaseFailed() {
        List<Replica> others = replicas.stream()
                .filter(replica -> replica.release() != release)
                .toList();
        return rollout.ready() > countReady(release)
                && !isMajorityReady()
                && replicas.stream()
                        .filter(replica -> replica.release() == release)
                        .allMatch(replica -> evidence.reportedNodes().contains(replica.node()))
                && (others.isEmpty() || others.stream().anyMatch(Replica::isReady));
    }

    /** Returns whether a rolling deployment is rolling back, and no instance of the previous release is ready yet. */
    boolean lacksPreviousReleaseToRollBackTo() {
        return rollout.phase() == Rollout.Phase.ROLLING_BACK
                && !shiftsTrafficInSteps()
                && nodes > 0
                && rollout.previousRelease()
                        .filter(before -> countReady(before) == 0)
                        .isPresent();
    }

    /** Returns whether any instance belongs to a release other than {@code number}. */
    boolean hasReleasesOtherThan(long number) {
        return replicas.stream().anyMatch(replica -> replica.release() != number);
    }

    /** Returns how many instances must be ready at all times: at least one, regardless of {@code maxUnavailable}. */
    int minReadyReplicas() {
        return nodes == 0 ? 0 : Math.max(1, nodes - plan.strategy().maxUnavailable());
    }
}
