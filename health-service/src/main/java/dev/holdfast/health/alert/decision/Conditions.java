package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.Signal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The signals of all rules at one time.
 *
 * @param causes for each condition, the conditions that would explain it
 * @param undecidable the firing alerts that have no signal although their resource exists
 * @param partial the conditions that hold in part, whether or not they reach their threshold
 * @param reporterIsLive whether failover-service, which reports most signals, has a current report
 */
public record Conditions(
        List<Signal> signals,
        Map<AlertKey, Set<AlertKey>> causes,
        Set<AlertKey> undecidable,
        Set<AlertKey> partial,
        boolean reporterIsLive) {

    Set<AlertKey> causesOf(AlertKey effect) {
        return causes.getOrDefault(effect, Set.of());
    }
}
