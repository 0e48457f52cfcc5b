package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.Signal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The signals of all rules at one time.
 *
 * @param causes for each condition, the conditions that would explain it
 * @param missing the firing alerts that have no signal although their resource exists, and what that means
 * @param partial the conditions that hold in part, whether or not they reach their threshold
 */
public record Conditions(
        List<Signal> signals,
        Map<AlertKey, Set<AlertKey>> causes,
        Map<AlertKey, MissingSignal> missing,
        Set<AlertKey> partial) {

    /** The meaning of a missing signal. */
    public enum MissingSignal {
        /** The condition has ended, or the rule no longer applies to the resource. */
        ENDED,
        /** The source works and has nothing to measure, unless it is just being taken over by another replica. */
        WITHDRAWN,
        /** The value cannot be measured, so the condition may still hold. */
        UNKNOWN;

        static MissingSignal endedIf(boolean evidence) {
            return evidence ? ENDED : UNKNOWN;
        }

        static MissingSignal withdrawnIf(boolean evidence) {
            return evidence ? WITHDRAWN : UNKNOWN;
        }
    }

    /** For an alert whose condition is not breached, returns {@code ENDED} also if it has a signal. */
    MissingSignal statusOf(AlertKey key) {
        return missing.getOrDefault(key, MissingSignal.ENDED);
    }

    Set<AlertKey> causesOf(AlertKey effect) {
        return causes.getOrDefault(effect, Set.of());
    }
}
