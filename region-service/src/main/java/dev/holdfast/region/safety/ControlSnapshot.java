package dev.holdfast.region.safety;

import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRule;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.RegionId;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Every fact that decides whether routing controls may be turned.
 *
 * @param now by the store's clock
 * @param regions all that are declared
 * @param recorded the controls that were ever turned; every other one is on
 * @param rules that users have declared
 * @param clusters as they stand; none are needed when nothing is turned off
 */
public record ControlSnapshot(
        Instant now,
        List<RegionId> regions,
        List<RoutingControl> recorded,
        List<SafetyRule> rules,
        Collection<ClusterState.Members> clusters) {

    public ControlSnapshot {
        regions = List.copyOf(regions);
        recorded = List.copyOf(recorded);
        rules = List.copyOf(rules);
        clusters = List.copyOf(clusters);
    }

    ControlStates states() {
        Map<RoutingControlId, ControlState> states = new HashMap<>();
        recorded.forEach(control -> states.put(control.id(), control.state()));
        return new ControlStates(states);
    }
}
