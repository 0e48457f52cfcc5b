package dev.holdfast.health.alert.api;

import dev.holdfast.model.alert.Severity;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The settings of a built-in alert rule. An omitted field takes the rule's default.
 *
 * @param enabled whether the rule fires. Defaults to {@code true}.
 * @param severity severity of new alerts. The default depends on the rule.
 * @param pendingPeriod how long the condition must hold before the alert fires. The default depends on the rule.
 * @param threshold threshold in the rule's unit, only for a rule that has a unit. The default depends on the rule.
 */
record AlertRuleSpec(
        Optional<Boolean> enabled,
        Optional<Severity> severity,
        Optional<@DurationMin @DurationMax(days = 7) Duration> pendingPeriod,
        Optional<@Min(1) Long> threshold) {}
