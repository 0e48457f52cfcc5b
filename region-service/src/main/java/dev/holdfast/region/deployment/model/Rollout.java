package dev.holdfast.region.deployment.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of a deployment in one region.
 *
 * @param phase phase in this region. {@code AWAITING_SCALE_DOWN} retains the old instances for a fast rollback.
 * @param previousRelease number of the region's previous deployment, if any
 * @param step current strategy step, starting at 0
 * @param share percentage of the region's traffic routed to the new release
 * @param since start time of the phase or step
 * @param holdingSince time since which the step's instances have been ready
 * @param ready highest number of instances of the target release that were ready at once
 * @param progressedAt time of the last progress
 * @param promoted whether an operator has ended the current hold
 * @param failure failure that caused the rollback. Absent if nothing failed, as when an operator requested it.
 */
@RecordBuilder
public record Rollout(
        Phase phase,
        Optional<Long> previousRelease,
        int step,
        int share,
        Instant since,
        Optional<Instant> holdingSince,
        int ready,
        Instant progressedAt,
        boolean promoted,
        Optional<String> failure)
        implements RolloutBuilder.With {

    /** The phase of a region during a deployment. */
    public enum Phase {
        /** The region's wave has not started, or the region needs no instances. It runs the previous release. */
        WAITING,
        /** Instances of the new release are created and receive traffic according to the strategy. */
        DEPLOYING,
        /** The new release has all traffic. The previous instances are retained to allow an immediate rollback. */
        AWAITING_SCALE_DOWN,
        /** Only the new release runs. */
        DONE,
        /** Traffic returns to the previous release, and the instances of the new release are removed. */
        ROLLING_BACK,
        /** Only the previous release runs. */
        ROLLED_BACK
    }

    /** Returns the rollout of a region whose wave has not started. */
    public static Rollout waiting(Optional<Long> before, Instant now) {
        return new Rollout(Phase.WAITING, before, 0, 0, now, Optional.empty(), 0, now, false, Optional.empty());
    }

    /** Returns a copy in the next phase, starting now. */
    public Rollout transitionTo(Phase next, Instant now) {
        return new Rollout(next, previousRelease, step, share, now, Optional.empty(), ready, now, false, failure);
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
            case DEPLOYING, AWAITING_SCALE_DOWN, DONE ->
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
        return phase == Phase.AWAITING_SCALE_DOWN || phase == Phase.DONE;
    }

    /** Returns the release that the region runs if nothing else changes: {@code release} or the previous one. */
    public Optional<Long> servingRelease(long release) {
        return hasAllTraffic() ? Optional.of(release) : previousRelease;
    }
}
