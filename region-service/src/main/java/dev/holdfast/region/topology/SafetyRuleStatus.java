package dev.holdfast.region.topology;

import dev.holdfast.api.Condition;
import dev.holdfast.model.id.Revision;
import java.util.List;

/**
 * The observed state of a safety rule.
 *
 * @param observedVersion the version from which this status was computed
 * @param conditions {@code SATISFIED}: whether at least {@code atLeast} of the controls are on. Fewer can be on after
 *     an override, or if they were off when the rule was declared
 * @param builtIn whether the rule always exists and cannot be changed or overridden
 */
public record SafetyRuleStatus(Revision observedVersion, List<Condition> conditions, boolean builtIn) {}
