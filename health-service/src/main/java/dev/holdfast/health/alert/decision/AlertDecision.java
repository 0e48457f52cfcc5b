package dev.holdfast.health.alert.decision;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The result of one evaluation.
 *
 * @param fire new alerts, without an ID yet
 * @param release firing alerts whose silences have all ended
 * @param timers the input of the next evaluation
 */
public record AlertDecision(
        List<Alert> fire, List<Resolution> resolve, List<Alert> release, List<Silence> endedSilences, Timers timers) {

    /** An alert that ends, and a phrase that says why. */
    public record Resolution(Alert alert, String reason) {}

    /**
     * Progress that is not stored. Losing it delays alerts and resolutions, but causes none.
     *
     * @param breachedSince the conditions that hold but have no alert yet
     * @param clearSince the firing alerts whose condition has ended
     * @param missingSince the firing alerts whose signal is no longer reported
     */
    public record Timers(
            Map<AlertKey, Instant> breachedSince,
            Map<AlertKey, Instant> clearSince,
            Map<AlertKey, Instant> missingSince) {

        public static final Timers NONE = new Timers(Map.of(), Map.of(), Map.of());
    }

    public boolean hasChanges() {
        return !fire.isEmpty() || !resolve.isEmpty() || !release.isEmpty() || !endedSilences.isEmpty();
    }
}
