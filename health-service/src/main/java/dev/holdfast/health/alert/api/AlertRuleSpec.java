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
 * @param enabled whether the rule can fire; default true
 * @param severity the severity of new alerts
 * @param pendingPeriod how long the condition must hold before an alert fires
 * @param threshold the limit, in the unit of the rule; only for rules that have a unit
 */
record AlertRuleSpec(
        Optional<Boolean> enabled,
        Optional<Severity> severity,
        Optional<@DurationMin @DurationMax(days = 7) Duration> pendingPeriod,
        Optional<@Min(1) Long> threshold) {}
