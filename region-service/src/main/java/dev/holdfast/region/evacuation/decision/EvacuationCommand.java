package dev.holdfast.region.evacuation.decision;

import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.Evacuation.Phase;
import java.time.Instant;
import java.util.Optional;

/** Operator actions on an evacuation. */
public enum EvacuationCommand {
    /** Holds the current stage, and suspends the automatic failback of a failed region. */
    PAUSE,
    RESUME,
    /** Restores traffic in stages. */
    FAILBACK,
    /** Restores all traffic at once. Allowed only before the region is fully evacuated. */
    ABORT;

    /** Returns the updated evacuation, or empty if its phase does not allow this action. */
    public Optional<Evacuation> apply(Evacuation evacuation, String reason, Instant now) {
        if (evacuation.hasEnded()) {
            return Optional.empty();
        }
        return switch (this) {
            case PAUSE -> Optional.of(evacuation.paused() ? evacuation : evacuation.withPaused(true, reason));
            case RESUME -> Optional.of(evacuation.paused() ? evacuation.withPaused(false, reason) : evacuation);
            case FAILBACK ->
                evacuation.phase() == Phase.EVACUATED
                        ? Optional.of(
                                evacuation.withPaused(false, reason).transitionTo(Phase.FAILING_BACK, reason, now))
                        : Optional.of(evacuation).filter(current -> current.phase() == Phase.FAILING_BACK);
            case ABORT ->
                evacuation.drainsRegion()
                        ? Optional.of(evacuation.transitionTo(Phase.ENDED, reason, now))
                        : Optional.empty();
        };
    }
}
