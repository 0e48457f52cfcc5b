package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.RoutingControlView;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.platform.store.StateView;
import java.util.Optional;

/**
 * The setting of a routing control.
 *
 * @param share the percentage of normal traffic while it is on; 100 if it is off
 */
public record RoutingControlState(ControlState state, int share) {

    public static final RoutingControlState ON = new RoutingControlState(ControlState.ON, RoutingControl.FULL_SHARE);

    public static RoutingControlState of(DrStep.Routing routing) {
        return new RoutingControlState(routing.state(), routing.share().orElse(RoutingControl.FULL_SHARE));
    }

    public static RoutingControlState of(RoutingControlView control) {
        return new RoutingControlState(control.state(), control.share());
    }

    /** Returns the stored control, or its default if it has never been set. */
    public static RoutingControlView read(StateView view, RoutingControlId id) {
        return RoutingControlView.of(
                id,
                view.routingControls().stream()
                        .filter(control -> control.id().equals(id))
                        .findFirst());
    }

    /** Returns the share to request: empty for the default. */
    public Optional<Integer> reducedShare() {
        return Optional.of(share).filter(percent -> percent < RoutingControl.FULL_SHARE);
    }

    @Override
    public String toString() {
        return state + reducedShare().map(percent -> " at " + percent + "%").orElse("");
    }
}
