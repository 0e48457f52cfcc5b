package dev.holdfast.region.safety;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All inputs that determine whether a routing control change is safe.
 *
 * @param now the current time on the store clock
 * @param regions all declared regions
 * @param recorded the controls that have ever been changed; all others are on
 * @param rules the user-defined safety rules
 * @param clusters the current cluster states; can be empty if no control is being turned off
 */
public record RoutingControlSnapshot(
        Instant now,
        List<RegionId> regions,
        List<RoutingControl> recorded,
        List<SafetyRule> rules,
        Collection<ClusterSnapshot> clusters) {

    public RoutingControlSnapshot {
        regions = List.copyOf(regions);
        recorded = List.copyOf(recorded);
        rules = List.copyOf(rules);
        clusters = List.copyOf(clusters);
    }

    /** Returns how many of the rule's controls allow traffic. */
    public long countControlsOn(SafetyRule rule) {
        return rule.controls().stream().filter(states()::allowsTraffic).count();
    }

    ControlStates states() {
        Map<RoutingControlId, ControlState> states = new HashMap<>();
        recorded.forEach(control -> states.put(control.id(), control.state()));
        return new ControlStates(states);
    }
}
