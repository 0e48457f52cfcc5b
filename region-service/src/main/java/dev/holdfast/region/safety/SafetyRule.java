package dev.holdfast.region.safety;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A constraint on changes to a set of routing controls.
 *
 * @param controls the controls that the rule covers; at least one
 * @param atLeast the minimum number of controls that must remain on when one is turned off; empty for no minimum
 * @param masterSwitch the controls can change only while this switch is on; empty if there is no switch
 * @param waitPeriod the minimum time between changes to the controls; zero for none
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored, and for the built-in rule
 */
public record SafetyRule(
        SafetyRuleId id,
        List<RoutingControlId> controls,
        Optional<Integer> atLeast,
        Optional<ControlState> masterSwitch,
        Duration waitPeriod,
        Revision version) {

    /** The built-in rule, which cannot be overridden: at least one region must remain on. */
    public static final SafetyRuleId ONE_REGION = new SafetyRuleId("one-region");

    public SafetyRule {
        controls = List.copyOf(controls);
    }

    /** Returns the {@link #ONE_REGION} rule for all existing regions. */
    public static SafetyRule atLeastOneRegion(List<RegionId> regions) {
        return new SafetyRule(
                ONE_REGION,
                regions.stream().map(RoutingControlId::of).toList(),
                Optional.of(1),
                Optional.empty(),
                Duration.ZERO,
                Revision.NONE);
    }

    /** Returns whether the rule applies to the control. A region's control also affects all clusters in it. */
    public boolean covers(RoutingControlId control) {
        return controls.contains(control)
                || (control.cluster().isEmpty()
                        && controls.stream()
                                .anyMatch(covered -> covered.region().equals(control.region())));
    }

    public SafetyRule withMasterSwitch(ControlState state) {
        return new SafetyRule(id, controls, atLeast, Optional.of(state), waitPeriod, version);
    }

    public SafetyRule withVersion(Revision newVersion) {
        return new SafetyRule(id, controls, atLeast, masterSwitch, waitPeriod, newVersion);
    }
}
