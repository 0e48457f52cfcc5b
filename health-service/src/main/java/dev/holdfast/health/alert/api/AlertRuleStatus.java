package dev.holdfast.health.alert.api;

import dev.holdfast.api.Condition;
import dev.holdfast.model.alert.AlertType;
import java.util.List;
import java.util.Optional;

/**
 * The state of an alert rule. It has no observed version, because the evaluation of the rules does not record one.
 *
 * @param conditions {@code FIRING}: whether an alert of this rule is firing, even if it is silenced
 * @param description what the rule detects
 * @param unit the unit of the threshold; absent if the rule has none. {@code DAYS_LEFT} fires below the
 *     threshold, and the others at or above it
 * @param runbookUrl the runbook for alerts of this rule
 */
record AlertRuleStatus(
        List<Condition> conditions, String description, Optional<AlertType.Unit> unit, String runbookUrl) {}
