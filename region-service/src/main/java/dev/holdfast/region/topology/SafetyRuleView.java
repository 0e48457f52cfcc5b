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
 * @param builtIn whether the rule always exists and cannot be changed or overridden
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
