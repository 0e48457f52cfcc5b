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
 * @param id control ID, as {@code region} or {@code region/cluster}
 * @param region region ID
 * @param cluster cluster ID. Absent for the control of a whole region.
 * @param state state of this control. A region that is {@code OFF} overrides its cluster controls.
 * @param share percentage of its normal traffic that the region receives while it is on
 * @param changedAt time of the last change, if any
 * @param changedBy user or service that made the last change
 * @param reason reason given for the last change
 * @param version revision of the last change, or 0 if never changed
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
