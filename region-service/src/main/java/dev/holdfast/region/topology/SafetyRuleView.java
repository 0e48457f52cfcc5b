package dev.holdfast.region.topology;

import dev.holdfast.api.Condition;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.safety.RoutingControlSnapshot;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import java.util.List;

/**
 * A safety rule and the state of its routing controls.
 *
 * @param id the ID of the safety rule
 * @param version the revision of the last change, for use in {@code If-Match}; 0 for the built-in rule
 * @param spec the declaration, which {@code PUT} accepts unchanged
 * @param status the observed state
 */
public record SafetyRuleView(SafetyRuleId id, Revision version, SafetyRuleSpec spec, SafetyRuleStatus status) {

    static SafetyRuleView of(SafetyRule rule, RoutingControlSnapshot controls) {
        long on = controls.countControlsOn(rule);
        boolean satisfied = on >= rule.atLeast().orElse(0);
        Condition condition = new Condition(
                "SATISFIED",
                satisfied ? Condition.Status.TRUE : Condition.Status.FALSE,
                satisfied ? "ENOUGH_CONTROLS_ON" : "TOO_FEW_CONTROLS_ON",
                "Controls that are on: " + on + " of " + rule.controls().size() + ".");
        SafetyRuleStatus status = new SafetyRuleStatus(
                rule.version(), List.of(condition), rule.id().equals(SafetyRule.ONE_REGION));
        return new SafetyRuleView(rule.id(), rule.version(), SafetyRuleSpec.of(rule), status);
    }
}
