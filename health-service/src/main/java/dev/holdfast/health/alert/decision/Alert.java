package dev.holdfast.health.alert.decision;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * One occurrence of a condition. If the condition returns after the alert has resolved, a new alert fires.
 *
 * @param id the revision at which it fired
 * @param summary describes the condition at the time when the alert fired
 * @param startedAt when the condition began
 * @param releasedAt the revision at which it became due for delivery; empty if it has been silenced since it fired
 * @param version the revision of the last change, which for a resolved alert is its resolution
 * @param clusterLabels the labels that its cluster had when it fired
 */
@RecordBuilder
public record Alert(
        long id,
        AlertType rule,
        Severity severity,
        Map<String, String> labels,
        String summary,
        Instant startedAt,
        Optional<Revision> releasedAt,
        Optional<Acknowledgement> acknowledgement,
        Optional<Instant> resolvedAt,
        Revision version,
        Map<String, String> clusterLabels)
        implements AlertBuilder.With {

    /**
     * Records that someone is working on an alert.
     *
     * @param by name of the caller
     * @param at time of the acknowledgement
     * @param comment comment for other operators
     */
    public record Acknowledgement(String by, Instant at, Optional<String> comment) {}

    public Alert {
        labels = Map.copyOf(labels);
        clusterLabels = Map.copyOf(requireNonNullElse(clusterLabels, Map.of()));
    }

    public AlertKey key() {
        return new AlertKey(rule, labels);
    }
}
