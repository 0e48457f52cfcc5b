package dev.holdfast.health.opinion;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.ProbeOutcome;

/**
 * Decides when an UP opinion is degraded. {@code fall} consecutive degraded checks set the flag, and {@code rise}
 * consecutive good checks clear it. Failures are handled by {@link OpinionRule} and only reset the count here.
 */
public final class DegradationRule {

    private DegradationRule() {}

    /** Returns the new number of consecutive checks that contradict the current flag. */
    public static int countContraryOutcomes(int before, boolean degraded, ProbeOutcome outcome) {
        boolean contrary = outcome.isSuccess() && (outcome == ProbeOutcome.DEGRADED) != degraded;
        return contrary ? before + 1 : 0;
    }

    /** Returns whether that many contrary checks are enough to change the flag. */
    public static boolean shouldToggle(int contraryChecks, boolean degraded, HealthCheck check) {
        return contraryChecks >= (degraded ? check.rise() : check.fall());
    }
}
