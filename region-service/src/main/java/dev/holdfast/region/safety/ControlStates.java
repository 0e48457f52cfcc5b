package dev.holdfast.region.safety;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControlId;
import java.util.HashMap;
import java.util.Map;

/** The state of each routing control. A control that is not listed is on. */
record ControlStates(Map<RoutingControlId, ControlState> states) {

    ControlStates {
        states = Map.copyOf(states);
    }

    ControlStates with(Map<RoutingControlId, ControlState> changes) {
        Map<RoutingControlId, ControlState> after = new HashMap<>(states);
        after.putAll(changes);
        return new ControlStates(after);
    }

    /** Returns whether both the control and the control of its region are on. */
    boolean allowsTraffic(RoutingControlId control) {
        return stateOf(control) == ControlState.ON && stateOf(RoutingControlId.of(control.region())) == ControlState.ON;
    }

    DisabledRegions disabledRegions() {
        return DisabledRegions.ofAll(states.keySet().stream()
                .filter(control -> stateOf(control) == ControlState.OFF)
                .toList());
    }

    private ControlState stateOf(RoutingControlId control) {
        return states.getOrDefault(control, ControlState.ON);
    }
}
