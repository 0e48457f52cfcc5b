package dev.holdfast.health.alert.state;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An alert as the API and webhooks present it.
 *
 * @param id ID of this occurrence. A condition that returns gets a new ID.
 * @param rule rule that fired
 * @param state whether the condition still holds
 * @param severity severity of the rule when the alert fired
 * @param labels affected resource, by {@code region}, {@code cluster}, {@code node}, {@code plan} or {@code component}
 * @param summary description of the condition when the alert fired. In a notification of a resolved alert, a statement
 *     that it has resolved.
 * @param clusterLabels labels that the affected cluster had when the alert fired, such as its team
 * @param nextCommand command to run first. It changes nothing.
 * @param consoleUrl link to the affected resource in the console
 * @param runbookUrl link to the rule's runbook
 * @param startedAt when the condition began
 * @param resolvedAt when the alert resolved. Absent while it fires.
 * @param acknowledgement who is working on the alert, if anyone
 * @param silencedBy IDs of the active silences that match a firing alert
 */
public record AlertView(
        long id,
        AlertType rule,
        State state,
        Severity severity,
        Map<String, String> labels,
        String summary,
        Map<String, String> clusterLabels,
        String nextCommand,
        String consoleUrl,
        String runbookUrl,
        Instant startedAt,
        Optional<Instant> resolvedAt,
        Optional<Alert.Acknowledgement> acknowledgement,
        List<Long> silencedBy) {

    /** Whether the condition still holds. */
    public enum State {
        FIRING,
        RESOLVED
    }

    public static AlertView of(Alert alert, List<Silence> silences, AlertSettings settings) {
        boolean firing = alert.resolvedAt().isEmpty();
        return new AlertView(
                alert.id(),
                alert.rule(),
                firing ? State.FIRING : State.RESOLVED,
                alert.severity(),
                new TreeMap<>(alert.labels()),
                alert.summary(),
                new TreeMap<>(alert.clusterLabels()),
                alert.rule().nextCommand(alert.labels()),
                settings.consoleUrl(alert.labels()),
                settings.runbookUrl(alert.rule()),
                alert.startedAt(),
                alert.resolvedAt(),
                alert.acknowledgement(),
                firing ? silences.stream().map(Silence::id).toList() : List.of());
    }
}
