package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.evacuation.decision.EvacuationReadiness;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.evacuation.decision.RegionResponseRates;
import dev.holdfast.region.evacuation.model.Evacuation;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.load.RegionTrafficPoller;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects the health, routing controls, evacuations and load of all regions. */
final class RegionMonitor {

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final RegionTrafficPoller traffic;
    private final RegionHealth.Thresholds thresholds;

    /** @param state supplies the replicated cluster state, which can be slightly stale */
    RegionMonitor(
            ClusterStateStore store,
            Supplier<ClusterState> state,
            RegionTrafficPoller traffic,
            RegionHealth.Thresholds thresholds) {
        this.store = store;
        this.state = state;
        this.traffic = traffic;
        this.thresholds = thresholds;
    }

    /** The state of all regions at one time on the store clock. Includes only active evacuations. */
    record Observation(
            Instant now,
            ClusterState state,
            Map<RegionId, RegionHealth> health,
            Map<RegionId, RoutingControl> controls,
            Map<RegionId, Evacuation> evacuations,

            RegionLoads loads) {

        ControlSetting controlSetting(RegionId region) {
            return ControlSetting.of(Optional.ofNullable(controls.get(region)));
        }

        RegionHealth health(RegionId region) {
            return health.getOrDefault(
                    region, new RegionHealth(region, 0, 0, Optional.empty(), RegionResponseRates.NONE));
        }

        /** Returns whether another region could receive the traffic. */
        boolean hasOtherHealthyRegion(RegionId region) {
            return health.values().stream()
                    .anyMatch(other -> !other.region().equals(region)
                            && other.canServe()
                            && controlSetting(other.region()).state() == ControlState.ON);
        }
    }

    /** Starts polling the gateways, and returns what is known without reading the store. */
    Sample sample() {
        ClusterState current = state.get();
        // An error rate can fail a region only in comparison with another.
        if (current.regions().size() > 1) {
            traffic.poll();
        } else {
            traffic.pollUnlessIdle();
        }
        TrafficRates rates = traffic.trafficRates();
        return new Sample(
                current.revision(),
                health(new RegionHealth.Evidence(current, List.of(), List.of(), rates)),
                RegionLoads.of(current, rates));
    }

    /**
     * The state of all regions according to the state replica and the gateways.
     *
     * @param health counts only verdicts as down nodes, and reports only failures that the error rate shows
     */
    record Sample(Revision revision, Map<RegionId, RegionHealth> health, RegionLoads loads) {}

    /** Returns the applications whose instances are not yet ready where the evacuation moves traffic next. */
    List<ClusterId> unreadyApplications(Evacuation evacuation, ClusterState current) {
        return evacuation.movesTraffic()
                ? store.read(view -> EvacuationReadiness.unreadyApplications(evacuation, current, view))
                : List.of();
    }

    Observation observe() {
        ClusterState current = state.get();
        return store.read(view -> buildObservation(current, view));
    }

    private Observation buildObservation(ClusterState current, StateView view) {
        TrafficRates now = traffic.trafficRates();
        Map<RegionId, RegionHealth> health =
                health(new RegionHealth.Evidence(current, view.observers(), view.opinionsOnSuspectNodes(), now));
        Map<RegionId, RoutingControl> controls = view.routingControls().stream()
                .filter(control -> control.id().cluster().isEmpty())
                .collect(Collectors.toMap(control -> control.id().region(), Function.identity()));
        Map<RegionId, Evacuation> evacuations = RegionResources.evacuations(view).stream()
                .filter(evacuation -> !evacuation.hasEnded())
                .collect(Collectors.toMap(Evacuation::region, Function.identity()));

        return new Observation(view.now(), current, health, controls, evacuations, RegionLoads.of(current, now));
    }

    private Map<RegionId, RegionHealth> health(RegionHealth.Evidence evidence) {
        return evidence.state().regions().stream()
                .map(Region::id)
                .collect(
                        Collectors.toMap(Function.identity(), region -> RegionHealth.of(region, evidence, thresholds)));
    }
}
