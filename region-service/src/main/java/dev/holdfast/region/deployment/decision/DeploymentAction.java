package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Promotion;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Operator actions on an unfinished deployment. */
public enum DeploymentAction {
    /** Holds the deployment at its current progress. Lost instances are still replaced. */
    PAUSE,
    /** Continues after a pause or a region failure. Hold times and scale-down delays restart. */
    RESUME,
    /** Ends the current hold, bake or wait in every region. */
    PROMOTE,
    /** Ends the current and all later holds, bakes and waits. The analysis can still fail the release. */
    PROMOTE_FULLY,
    /** Rolls every region back to its previous release. Idempotent. */
    ABORT;

    /** Returns the updated deployment, or empty if its state does not allow this action. */
    public Optional<Deployment> apply(Deployment deployment, String reason, Instant now) {
        return isAllowedIn(deployment.state()) ? Optional.of(transition(deployment, reason, now)) : Optional.empty();
    }

    /** Returns the name of the action in messages. */
    public String label() {
        return this == PROMOTE_FULLY ? "full promotion" : name().toLowerCase(Locale.ROOT);
    }

    private boolean isAllowedIn(DeploymentState state) {
        return switch (this) {
            case PAUSE, PROMOTE, PROMOTE_FULLY -> state == DeploymentState.RUNNING;
            case RESUME -> state == DeploymentState.PAUSED || state == DeploymentState.HALTED;
            case ABORT -> !state.isFinal();
        };
    }

    private Deployment transition(Deployment deployment, String reason, Instant now) {
        return switch (this) {
            case PAUSE -> deployment.transitionTo(DeploymentState.PAUSED, Optional.of(reason), now);
            case RESUME ->
                deployment
                        .mapRollouts(rollout -> restartPhase(rollout, now))
                        .transitionTo(DeploymentState.RUNNING, Optional.empty(), now);
            case PROMOTE ->
                deployment.mapRollouts(rollout ->
                        rollout.promotion() == Promotion.FULL ? rollout : rollout.withPromotion(Promotion.STEP));
            case PROMOTE_FULLY -> deployment.mapRollouts(rollout -> rollout.withPromotion(Promotion.FULL));
            case ABORT ->
                deployment.state() == DeploymentState.ROLLING_BACK
                        ? deployment
                        : DeploymentDecider.rollBack(deployment, reason, now);
        };
    }

    private static Rollout restartPhase(Rollout rollout, Instant now) {
        return switch (rollout.phase()) {
            case DEPLOYING, BAKING, AWAITING_SCALE_DOWN -> rollout.transitionTo(rollout.phase(), now);
            case WAITING, DONE, ROLLING_BACK, ROLLED_BACK -> rollout;
        };
    }
}
