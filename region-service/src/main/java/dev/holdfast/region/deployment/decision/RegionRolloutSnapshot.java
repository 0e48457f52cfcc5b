package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * All inputs to a rollout decision for one region.
 *
 * @param now the current time on the store clock
 * @param release the number of the deployment
 * @param nodes the desired number of serving instances
 * @param replicas all instances that are meant to be running
 * @param finished whether the deployment has finished, after which the release is no longer evaluated
 * @param releaseStats request statistics by release since the current step started. A previous release that now
 *     receives no traffic uses its statistics since the deployment started. Empty if no gateway reports or the
 *     deployment has finished
 */
public record RegionRolloutSnapshot(
        Instant now,
        RolloutPlan plan,
        long release,
        Rollout rollout,
        int nodes,
        List<Replica> replicas,
        boolean finished,
        Map<Long, ReleaseStats> releaseStats) {

    public RegionRolloutSnapshot {
        replicas = List.copyOf(replicas);
        releaseStats = Map.copyOf(releaseStats);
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

    /** Returns whether the region is still within the bake time that the next wave waits for. */
    boolean isBaking() {
        return now.isBefore(rollout.since().plus(plan.bakeTime()));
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
