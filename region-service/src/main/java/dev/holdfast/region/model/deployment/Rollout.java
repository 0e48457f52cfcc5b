package dev.holdfast.region.model.deployment;

import dev.holdfast.model.id.RegionId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of a deployment in one region.
 *
 * @param previousRelease number of the region's previous deployment, if any
 * @param step current traffic step, or current batch of a rolling deployment, starting at 0
 * @param share percentage of the region's traffic that the current step assigns to the new release
 * @param actualShare percentage that the new release receives, given the weights of the ready instances
 * @param since start time of the phase or step. {@code AWAITING_SCALE_DOWN} keeps the start time of the bake
 * @param holdingSince time since which the step's instances have been ready
 * @param ready highest number of instances of the target release that were ready at once
 * @param progressedAt time of the last progress
 * @param blocked present if the hold has elapsed or the bake is interrupted, and the region cannot proceed
 * @param catchingUp whether the region was off during the deployment. It then follows the result of the other regions,
 *     and only instances of the resulting release receive traffic
 * @param analysis the last recorded analysis; empty until the region starts
 * @param failure failure that caused the rollback. Absent if nothing failed, as when an operator requested it.
 */
@RecordBuilder
public record Rollout(
        Phase phase,
        Optional<Long> previousRelease,
        int step,
        int share,
        int actualShare,
        Instant since,
        Optional<Instant> holdingSince,
        int ready,
        Instant progressedAt,
        Promotion promotion,
        Optional<Blocked> blocked,
        boolean catchingUp,
        Optional<AnalysisReport> analysis,
        Optional<String> failure)
        implements RolloutBuilder.With {

    /** The phase of a region during a deployment. */
    public enum Phase {
        /** The region's wave has not started, or the region is off or needs no instances. */
        WAITING,
        /** Instances of the new release are created and receive traffic according to the strategy. */
        DEPLOYING,
        /** The new release has all traffic, and must stay healthy for the bake time and pass the analysis. */
        BAKING,
        /** The bake has ended. The previous instances are retained to allow an immediate rollback. */
        AWAITING_SCALE_DOWN,
        /** Only the new release runs. */
        DONE,
        /** Traffic returns to the previous release, and the instances of the new release are removed. */
        ROLLING_BACK,
        /** Only the previous release runs. */
        ROLLED_BACK
    }

    /** The waits that an operator has ended. */
    public enum Promotion {
        NONE,
        /** The wait of the current step or phase. */
        STEP,
        /** All remaining waits. */
        FULL
    }

    /** What a region lacks to proceed. */
    public enum Blocker {
        /** The analysis is inconclusive. */
        ANALYSIS,
        /** The step requires the approval of an operator. */
        APPROVAL,
        /** Not all instances of the new release are ready. */
        INSTANCES
    }

    /** What a region has been waiting for, and since when. */
    public record Blocked(Blocker by, Instant since) {}

    /** Returns the rollout of a region whose wave has not started. */
    public static Rollout waiting(Optional<Long> before, Instant now) {
        return RolloutBuilder.builder()
                .phase(Phase.WAITING)
                .previousRelease(before)
                .since(now)
                .progressedAt(now)
                .promotion(Promotion.NONE)
                .build();
    }

    /** Returns a copy in the next phase, starting now. */
    public Rollout transitionTo(Phase next, Instant now) {
        return with().phase(next)
                .since(now)
                .holdingSince(Optional.empty())
                .progressedAt(now)
                .promotion(promotion == Promotion.FULL ? promotion : Promotion.NONE)
                .blocked(Optional.empty())
                .build();
    }

    /** Records what the region lacks, if anything. The time is retained while the blocker stays the same. */
    public Rollout blockedBy(Optional<Blocker> blocker, Instant now) {
        return blocked.map(Blocked::by).equals(blocker) ? this : withBlocked(blocker.map(by -> new Blocked(by, now)));
    }

    /** Returns a copy at the next step, starting now. */
    public Rollout atStep(int next, Instant now) {
        return transitionTo(phase, now).withStep(next);
    }

    /**
     * Starts a rollback, with a reason if something failed. A region that has not started has nothing to undo. A region
     * that is already rolling back keeps its start time and reason.
     */
    public Rollout rollBack(Optional<String> reason, Instant now) {
        return switch (phase) {
            case ROLLING_BACK, ROLLED_BACK -> this;
            case WAITING -> transitionTo(Phase.ROLLED_BACK, now);
            case DEPLOYING, BAKING, AWAITING_SCALE_DOWN, DONE ->
                transitionTo(Phase.ROLLING_BACK, now).withReady(0).withFailure(reason);
        };
    }

    /**
     * Starts the hold at {@code now} if {@code stepReady} is true, and otherwise ends it. Time spent in the hold counts
     * neither as progress nor toward the progress deadline.
     *
     * @param minStableTime the minimum hold time after which losing readiness resets the deadline; flapping is not
     *     progress
     */
    public Rollout updateHold(boolean stepReady, Duration minStableTime, Instant now) {
        if (holdingSince.isPresent() == stepReady) {
            return this;
        }
        Duration heldFor =
                holdingSince.map(since -> Duration.between(since, now)).orElse(Duration.ZERO);
        return withHoldingSince(stepReady ? Optional.of(now) : Optional.empty())
                .withProgressedAt(heldFor.compareTo(minStableTime) < 0 ? progressedAt.plus(heldFor) : now);
    }

    /** Records that {@code count} instances of the new release are ready. A new maximum counts as progress. */
    public Rollout recordReady(int count, Instant now) {
        return count <= ready ? this : withReady(count).withProgressedAt(now);
    }

    /** Appends a failure reason to the existing one. */
    public Rollout addFailure(String reason) {
        return withFailure(
                Optional.of(failure.map(first -> first + "; " + reason).orElse(reason)));
    }

    /** Returns whether the rollout has finished in this region. */
    public boolean hasEnded() {
        return phase == Phase.DONE || phase == Phase.ROLLED_BACK;
    }

    /** Returns whether the new release has all traffic. */
    public boolean hasAllTraffic() {
        return phase == Phase.BAKING || hasBaked();
    }

    /** Returns whether the new release has all traffic and has completed its bake. */
    public boolean hasBaked() {
        return phase == Phase.AWAITING_SCALE_DOWN || phase == Phase.DONE;
    }

    /**
     * Returns whether the region is skipped because it was off or needs no instances. It is finally assigned the release
     * that succeeded elsewhere.
     */
    public boolean isSkipped(boolean needsInstances) {
        return phase == Phase.WAITING && (catchingUp || !needsInstances);
    }

    /** Returns whether the region is returning, or has returned, to the previous release. */
    public boolean hasStartedRollback() {
        return phase == Phase.ROLLING_BACK || phase == Phase.ROLLED_BACK;
    }

    /** Returns whether both releases run side by side. Without a previous release there is no traffic to shift. */
    public boolean shiftsTrafficInSteps(Strategy strategy) {
        return strategy.type() != Strategy.Type.ROLLING && previousRelease.isPresent();
    }

    /** Returns the failure as a sentence about {@code region}; empty if nothing failed. */
    public Optional<String> describeFailure(RegionId region) {
        return failure.map(reason -> "rollout in region " + region + " failed: " + reason);
    }

    /** Returns the release that the region runs if nothing else changes: {@code release} or the previous one. */
    public Optional<Long> servingRelease(long release) {
        return hasAllTraffic() ? Optional.of(release) : previousRelease;
    }
}
