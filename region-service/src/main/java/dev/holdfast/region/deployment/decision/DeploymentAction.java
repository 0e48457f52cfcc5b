package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Rollout;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Operator actions on an unfinished deployment. */
public enum DeploymentAction {
    /** Holds the deployment at its current progress. Lost instances are still replaced. */
    PAUSE {
        @Override
        Deployment transition(Deployment deployment, String reason, Instant now) {
            return deployment.transitionTo(DeploymentState.PAUSED, Optional.of(reason), now);
        }
    },
    /** Continues after a pause or a region failure. Hold times and scale-down delays restart. */
    RESUME {
        @Override
        Deployment transition(Deployment deployment, String reason, Instant now) {
            Map<RegionId, Rollout> resumedRollouts = new HashMap<>();
            deployment.regions().forEach((region, rollout) -> resumedRollouts.put(region, restartPhase(rollout, now)));
            return deployment.with(resumedRollouts).transitionTo(DeploymentState.RUNNING, Optional.empty(), now);
        }
    },
    /** Ends the current hold or scale-down delay in every region. */
    PROMOTE {
        @Override
        Deployment transition(Deployment deployment, String reason, Instant now) {
            Map<RegionId, Rollout> promoted = new HashMap<>();
            deployment.regions().forEach((region, rollout) -> promoted.put(region, rollout.promote()));
            return deployment.with(promoted);
        }
    },
    /** Rolls every region back to its previous release. Idempotent. */
    ABORT {
        @Override
        Deployment transition(Deployment deployment, String reason, Instant now) {
            return deployment.state() == DeploymentState.ROLLING_BACK
                    ? deployment
                    : DeploymentDecider.rollBack(deployment, reason, now);
        }
    };

    /**
     * Returns the updated deployment, or empty if its state does not allow this action.
     *
     * @param reason who requested the action, and why
     */
    public Optional<Deployment> apply(Deployment deployment, String reason, Instant now) {
        return allowedStates().contains(deployment.state())
                ? Optional.of(transition(deployment, reason, now))
                : Optional.empty();
    }

    private Set<DeploymentState> allowedStates() {
        return switch (this) {
            case PAUSE, PROMOTE -> EnumSet.of(DeploymentState.RUNNING);
            case RESUME -> EnumSet.of(DeploymentState.PAUSED, DeploymentState.HALTED);
            case ABORT ->
                EnumSet.complementOf(
                        EnumSet.of(DeploymentState.SUCCEEDED, DeploymentState.FAILED, DeploymentState.ABORTED));
        };
    }

    abstract Deployment transition(Deployment deployment, String reason, Instant now);

    private static Rollout restartPhase(Rollout rollout, Instant now) {
        return switch (rollout.phase()) {
            case DEPLOYING, AWAITING_SCALE_DOWN -> rollout.transitionTo(rollout.phase(), now);
            case WAITING, DONE, ROLLING_BACK, ROLLED_BACK -> rollout;
        };
    }
}
