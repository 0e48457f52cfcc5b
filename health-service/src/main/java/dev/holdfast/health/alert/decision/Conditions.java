package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.Signal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The signals of all rules at one time.
 *
 * @param causes for each condition, the conditions that would explain it
 * @param missing the firing alerts that have no signal although their resource exists, and what that means
 * @param endReasons why firing alerts have no signal although their condition may not have ended
 * @param partial the conditions that hold in part, whether or not they reach their threshold
 * @param clusterLabels the declared labels of each cluster, by ID
 */
public record Conditions(
        List<Signal> signals,
        Map<AlertKey, Set<AlertKey>> causes,
        Map<AlertKey, MissingSignal> missing,
        Map<AlertKey, String> endReasons,
        Set<AlertKey> partial,
        Map<String, Map<String, String>> clusterLabels) {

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

    Map<String, String> clusterLabelsOf(AlertKey key) {
        return clusterLabels.getOrDefault(key.labels().getOrDefault(Signal.CLUSTER, ""), Map.of());
    }

    /** Returns the signals that breach their rule now, however briefly: the most severe first, and causes before effects. */
    public List<Signal> breached(AlertState state) {
        Map<AlertKey, Signal> breached = new HashMap<>();
        signals.stream()
                .filter(signal -> state.rule(signal.rule()).isBreachedBy(signal))
                .forEach(signal -> breached.put(AlertKey.of(signal), signal));
        return breached.values().stream()
                .sorted(Comparator.comparing(
                                (Signal signal) -> state.rule(signal.rule()).severity())
                        .reversed()
                        .thenComparing(
                                signal -> causesOf(AlertKey.of(signal)).stream().anyMatch(breached::containsKey))
                        .thenComparing(Signal::rule)
                        .thenComparing(Signal::summary))
                .toList();
    }

    Set<AlertKey> causesOf(AlertKey effect) {
        return causes.getOrDefault(effect, Set.of());
    }
}
