package dev.holdfast.api;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import java.time.Instant;
import java.util.Optional;

/**
 * The API representation of a routing control.
 *
 * @param cluster empty for the control of a whole region
 * @param state the control's own state; a region that is off receives no traffic regardless of its cluster controls
 * @param share the percentage of its normal traffic that the region receives while it is on
 * @param changedAt when the control was last set; empty if it was never set
 * @param version 0 if the control was never set
 */
public record RoutingControlView(
        RoutingControlId id,
        RegionId region,
        Optional<ClusterId> cluster,
        ControlState state,
        int share,
        Optional<Instant> changedAt,
        Optional<String> changedBy,
        Optional<String> reason,
        Revision version) {

    /** Returns the view of a control; {@code recorded} is empty if the control was never set. */
    public static RoutingControlView of(RoutingControlId id, Optional<RoutingControl> recorded) {
        return new RoutingControlView(
                id,
                id.region(),
                id.cluster(),
                recorded.map(RoutingControl::state).orElse(ControlState.ON),
                recorded.map(RoutingControl::share).orElse(RoutingControl.FULL_SHARE),
                recorded.map(RoutingControl::changedAt),
                recorded.map(RoutingControl::changedBy),
                recorded.flatMap(RoutingControl::reason),
                recorded.map(RoutingControl::version).orElse(Revision.NONE));
    }
}
