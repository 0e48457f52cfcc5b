package dev.holdfast.health.alert.api;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.id.Revision;

/**
 * A built-in alert rule and its state.
 *
 * @param id the ID of the alert rule
 * @param version the revision of the last change, for use in {@code If-Match}; 0 if it was never changed
 * @param spec the effective settings, which {@code PUT} accepts unchanged
 * @param status the observed state
 */
record AlertRuleView(AlertType id, Revision version, AlertRuleSpec spec, AlertRuleStatus status) {}
