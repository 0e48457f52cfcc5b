package dev.holdfast.region.safety;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import java.util.Optional;

/**
 * The setting of the routing control of a region.
 *
 * @param share the percentage of its normal traffic that the region receives while it is on
 */
public record ControlSetting(ControlState state, int share) {

    public static final ControlSetting OFF = new ControlSetting(ControlState.OFF, RoutingControl.FULL_SHARE);

    /** The actor that is recorded when a region failover or an evacuation changes a control. */
    public static final String AUTOMATIC_ACTOR = "region-service";

    /** Returns whether the control of a cluster was turned off automatically, and is therefore turned on again. */
    public static boolean isClusterFailover(RoutingControl control) {
        return control.id().cluster().isPresent()
                && control.state() == ControlState.OFF
                && control.changedBy().equals(AUTOMATIC_ACTOR);
    }

    public static ControlSetting on(int share) {
        return new ControlSetting(ControlState.ON, share);
    }

    /** Returns the setting of a control. A control that was never changed is on. */
    public static ControlSetting of(Optional<RoutingControl> control) {
        return control.map(current -> current.state() == ControlState.OFF ? OFF : on(current.share()))
                .orElseGet(() -> on(RoutingControl.FULL_SHARE));
    }
}
