package dev.holdfast.region.evacuation;

import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.evacuation.plan.Answers;
import dev.holdfast.region.evacuation.plan.Readiness;
import dev.holdfast.region.evacuation.plan.RegionHealth;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.load.Traffic;
import dev.holdfast.region.load.TrafficDesk;
import dev.holdfast.region.safety.ControlSetting;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Sees how all regions stand. */
final class RegionWatch {

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final TrafficDesk traffic;
    private final RegionHealth.Limits limits;

    /** @param state a copy of the store's, which may be a moment old */
    RegionWatch(
            ClusterStateStore store, Supplier<ClusterState> state, TrafficDesk traffic, RegionHealth.Limits limits) {
        this.store = store;
        this.state = state;
        this.traffic = traffic;
        this.limits = limits;
    }

    /**
     * All regions at one moment.
     *
     * @param now by the store's clock
     * @param evacuations that have not ended, by region
     * @param lacking applications that don't have all instances yet where the traffic of an evacuated region goes next
     */
    record Seen(
            Instant now,
            ClusterState state,
            Map<RegionId, RegionHealth> health,
            Map<RegionId, RoutingControl> controls,
            Map<RegionId, Evacuation> evacuations,
            Map<RegionId, List<ClusterId>> lacking,
            RegionLoads loads) {

        ControlSetting control(RegionId region) {
            return ControlSetting.of(Optional.ofNullable(controls.get(region)));
        }

        RegionHealth health(RegionId region) {
            return health.getOrDefault(region, new RegionHealth(region, 0, 0, Optional.empty(), Answers.NONE));
        }

        /** Whether there is one that users could be led to instead. */
        boolean hasFitRegionBesides(RegionId region) {
            return health.values().stream()
                    .anyMatch(other -> !other.region().equals(region)
                            && other.couldServe()
                            && control(other.region()).state() == ControlState.ON);
        }
    }

    /** Asks for what the next looks will see. */
    void ask() {
        traffic.ask();
    }

    Seen look() {
        ClusterState known = state.get();
        return store.read(view -> seen(known, view));
    }

    private Seen seen(ClusterState known, StateView view) {
        Traffic now = traffic.traffic();
        RegionHealth.Evidence evidence =
                new RegionHealth.Evidence(known, view.observers(), view.opinionsOnDoubtful(), now);
        Map<RegionId, RegionHealth> health = known.regions().stream()
                .map(Region::id)
                .collect(Collectors.toMap(Function.identity(), region -> RegionHealth.of(region, evidence, limits)));
        Map<RegionId, RoutingControl> controls = view.routingControls().stream()
                .filter(control -> control.id().cluster().isEmpty())
                .collect(Collectors.toMap(control -> control.id().region(), Function.identity()));
        Map<RegionId, Evacuation> evacuations = view.evacuations().stream()
                .filter(evacuation -> !evacuation.hasEnded())
                .collect(Collectors.toMap(Evacuation::region, Function.identity()));
        Map<RegionId, List<ClusterId>> lacking = evacuations.values().stream()
                .filter(Evacuation::movesTraffic)
                .collect(
                        Collectors.toMap(Evacuation::region, evacuation -> Readiness.lacking(evacuation, known, view)));
        return new Seen(view.now(), known, health, controls, evacuations, lacking, RegionLoads.of(known, now));
    }
}
