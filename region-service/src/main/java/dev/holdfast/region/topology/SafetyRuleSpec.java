package dev.holdfast.region.topology;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * The desired state of a safety rule. At least one of {@code atLeast}, {@code masterSwitch} and {@code waitPeriod} must
 * be set.
 *
 * @param id rule ID. Optional; must match the path.
 * @param controls IDs of the routing controls covered
 * @param atLeast minimum number of controls that must stay on. Set at least one of {@code atLeast},
 *     {@code masterSwitch} and {@code waitPeriod}.
 * @param masterSwitch switch that must be {@code ON} for the controls to change. Defaults to none.
 * @param waitPeriod minimum time between changes to the controls. Defaults to {@code 0s}.
 */
public record SafetyRuleSpec(
        Optional<SafetyRuleId> id,
        @NotEmpty @Size(max = 100) List<@NotNull RoutingControlId> controls,
        Optional<@Min(1) Integer> atLeast,
        Optional<ControlState> masterSwitch,
        @DurationMin(millis = 0) @DurationMax(days = 7) Duration waitPeriod) {

    public SafetyRuleSpec {
        controls = requireNonNullElse(controls, List.of());
        waitPeriod = requireNonNullElse(waitPeriod, Duration.ZERO);
    }

    public static SafetyRuleSpec of(SafetyRule rule) {
        return new SafetyRuleSpec(
                Optional.of(rule.id()), rule.controls(), rule.atLeast(), rule.masterSwitch(), rule.waitPeriod());
    }
}
