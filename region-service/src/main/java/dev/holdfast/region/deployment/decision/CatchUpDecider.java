package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides which regions a deployment skips because they are off, and when they have caught up. Such a region delays no
 * wave. It follows the result of the other regions, and until then its instances receive no traffic, even if it is turned
 * on again.
 */
final class CatchUpDecider {

    private CatchUpDecider() {}

    /**
     * Returns the next rollout of the region.
     *
     * @param others the rollouts of the other regions that are on, need instances and are not catching up
     * @param halted whether the deployment is paused or halted, so that the region must not advance
     */
    static Rollout decide(RegionRolloutSnapshot region, List<Rollout> others, boolean halted) {
        Rollout rollout = region.rollout();
        // Some region has to examine the release, so the last one is not skipped.
        boolean skips = region.off() && region.nodes() > 0 && !region.finished() && !others.isEmpty();
        if (!skips && !rollout.catchingUp()) {
            return rollout;
        }
        if (rollout.phase() == Phase.WAITING && others.isEmpty()) {
            return rollout.withCatchingUp(false);
        }
        Rollout next = region.finished() ? rollout : follow(skip(rollout, region.now()), others, halted, region.now());
        return next.withCatchingUp(
                skips || !next.hasEnded() || !runsOnly(next.servingRelease(region.release()), region));
    }

    private static Rollout skip(Rollout rollout, Instant now) {
        return switch (rollout.phase()) {
            case WAITING, DONE, ROLLED_BACK -> rollout;
            case DEPLOYING, BAKING -> Rollout.waiting(rollout.previousRelease(), now);
            case AWAITING_SCALE_DOWN -> rollout.transitionTo(Phase.DONE, now);
            case ROLLING_BACK -> rollout.transitionTo(Phase.ROLLED_BACK, now);
        };
    }

    /** Does not wait for the end of the deployment, because the other regions retain instances for a long time. */
    private static Rollout follow(Rollout rollout, List<Rollout> others, boolean halted, Instant now) {
        if (others.isEmpty() || rollout.phase() == Phase.ROLLED_BACK) {
            return rollout;
        }
        if (others.stream().allMatch(Rollout::hasStartedRollback)) {
            return rollout.transitionTo(Phase.ROLLED_BACK, now);
        }
        return !halted && rollout.phase() == Phase.WAITING && others.stream().allMatch(Rollout::hasBaked)
                ? rollout.transitionTo(Phase.DONE, now)
                : rollout;
    }

    private static boolean runsOnly(Optional<Long> release, RegionRolloutSnapshot region) {
        return release.map(
                        number -> region.countReady(number) >= region.nodes() && !region.hasReleasesOtherThan(number))
                .orElse(true);
    }
}
