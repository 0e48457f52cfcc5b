package dev.holdfast.health.alert.decision;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Severity;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * The effective settings of a built-in rule. Only a rule that an operator has changed is stored.
 *
 * @param pendingPeriod how long the condition must hold before the alert fires
 * @param threshold in the rule's {@link AlertType#unit() unit}
 * @param version the revision of the last change; {@link Revision#NONE} for the defaults
 */
@RecordBuilder
public record AlertRule(
        AlertType id, boolean enabled, Severity severity, Duration pendingPeriod, long threshold, Revision version)
        implements AlertRuleBuilder.With {

    public static AlertRule defaultOf(AlertType type) {
        return new AlertRule(
                type,
                true,
                type.defaultSeverity(),
                type.defaultPendingPeriod(),
                type.defaultThreshold(),
                Revision.NONE);
    }

    boolean isBreachedBy(Signal signal) {
        return enabled && id.unit().isBreached(signal.value(), threshold);
    }
}
