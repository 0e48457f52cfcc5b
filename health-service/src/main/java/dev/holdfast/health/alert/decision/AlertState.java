package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.AlertType;
import java.time.Instant;
import java.util.List;

/**
 * The stored inputs of alerting at one time.
 *
 * @param changedRules the rules that do not have their defaults
 * @param silences may include silences that have ended
 */
public record AlertState(Instant now, List<AlertRule> changedRules, List<Alert> firing, List<Silence> silences) {

    public AlertRule rule(AlertType type) {
        return changedRules.stream()
                .filter(rule -> rule.id() == type)
                .findFirst()
                .orElseGet(() -> AlertRule.defaultOf(type));
    }

    public List<Silence> silencesOf(AlertKey alert) {
        return silences.stream().filter(silence -> silence.matches(alert, now)).toList();
    }
}
