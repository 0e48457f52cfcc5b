package dev.holdfast.region.topology;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of a safety rule.
 *
 * @param id rule ID
 * @param controls IDs of the routing controls covered
 * @param atLeast minimum number of controls that must stay on
 * @param masterSwitch switch that must be {@code ON} for the controls to change
 * @param waitPeriod minimum time between changes to the controls
 * @param builtIn whether this is a built-in rule, which cannot be changed or overridden
 * @param version revision of the last change to this resource
 */
public record SafetyRuleView(
        SafetyRuleId id,
        List<RoutingControlId> controls,
        Optional<Integer> atLeast,
        Optional<ControlState> masterSwitch,
        Duration waitPeriod,
        boolean builtIn,
        Revision version) {

    public static SafetyRuleView of(SafetyRule rule) {
        return new SafetyRuleView(
                rule.id(),
                rule.controls(),
                rule.atLeast(),
                rule.masterSwitch(),
                rule.waitPeriod(),
                rule.id().equals(SafetyRule.ONE_REGION),
                rule.version());
    }
}
