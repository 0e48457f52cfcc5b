package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.evacuation.decision.ClusterFailoverDecider;
import dev.holdfast.region.evacuation.decision.EvacuationReadiness;
import dev.holdfast.region.evacuation.decision.RegionHealth;
import dev.holdfast.region.evacuation.decision.RegionResponseRates;
import dev.holdfast.region.load.RegionLoads;
import dev.holdfast.region.load.RegionTraffic;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Collects the health, routing controls, evacuations and load of all regions. */
@Component
final class RegionMonitor {

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final RegionTraffic traffic;
    private final RegionHealth.Thresholds thresholds;

    /** @param state supplies the replicated cluster state, which can be slightly stale */
    RegionMonitor(
            ClusterStateStore store, Supplier<ClusterState> state, RegionTraffic traffic, EvacuationSettings settings) {
        this.store = store;
        this.state = state;
        this.traffic = traffic;
        this.thresholds = settings.toThresholds();
    }

    /**
     * The state of all regions at one time on the store clock. Includes only active evacuations.
     *
     * @param failingClusters the controls of the clusters that fail in a region, and could be served by another
     */
    record Observation(
            Instant now,
            ClusterState state,
            Map<RegionId, RegionHealth> health,
            Set<RoutingControlId> failingClusters,
            List<RoutingControl> controls,
            Map<RegionId, Evacuation> evacuations,
            TrafficRates traffic,
            RegionLoads loads) {

        Optional<RoutingControl> control(RegionId region) {
            RoutingControlId id = RoutingControlId.of(region);
            return controls.stream().filter(control -> control.id().equals(id)).findFirst();
        }

        /** Returns the controls of clusters that may have to be turned off, or were turned off automatically. */
        Set<RoutingControlId> pendingClusterControls() {
            return Stream.concat(
                            failingClusters.stream(),
                            controls.stream()
                                    .filter(ControlSetting::isClusterFailover)
                                    .map(RoutingControl::id))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        ControlSetting controlSetting(RegionId region) {
            return ControlSetting.of(control(region));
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
                failingClusters(current, rates),
                RegionLoads.of(current, rates));
    }

    /**
     * The state of all regions according to the state replica and the gateways.
     *
     * @param health counts only verdicts as down nodes, and reports only failures that the error rate shows
     */
    record Sample(
            Revision revision,
            Map<RegionId, RegionHealth> health,
            Set<RoutingControlId> failingClusters,
            RegionLoads loads) {}

    /** Returns the applications whose instances are not yet ready where the evacuation moves traffic next. */
    List<ClusterId> unreadyApplications(Evacuation evacuation, ClusterState current) {
        return evacuation.movesTraffic()
                ? store.read(view -> EvacuationReadiness.unreadyApplications(evacuation, current, view))
                : List.of();
    }

    /** Returns whether the cluster is an application with an unfinished deployment. */
    boolean isDeploying(ClusterId cluster) {
        return store.read(view -> Workloads.latestDeployment(view, cluster)
                .filter(latest -> !latest.state().isFinal())
                .isPresent());
    }

    Observation observe() {
        ClusterState current = state.get();
        return store.read(view -> buildObservation(current, view));
    }

    private Observation buildObservation(ClusterState current, StateView view) {
        TrafficRates now = traffic.trafficRates();
        Map<RegionId, RegionHealth> health =
                health(new RegionHealth.Evidence(current, view.observers(), view.opinionsOnSuspectNodes(), now));
        Map<RegionId, Evacuation> evacuations = RegionResources.evacuations(view).stream()
                .filter(evacuation -> !evacuation.hasEnded())
                .collect(Collectors.toMap(Evacuation::region, Function.identity()));

        return new Observation(
                view.now(),
                current,
                health,
                failingClusters(current, now),
                view.routingControls(),
                evacuations,
                now,
                RegionLoads.of(current, now));
    }

    private Map<RegionId, RegionHealth> health(RegionHealth.Evidence evidence) {
        return evidence.state().regions().stream()
                .map(Region::id)
                .collect(
                        Collectors.toMap(Function.identity(), region -> RegionHealth.of(region, evidence, thresholds)));
    }

    private Set<RoutingControlId> failingClusters(ClusterState current, TrafficRates rates) {
        return current.regions().stream()
                .map(Region::id)
                .flatMap(region -> current.clusters().values().stream()
                        .filter(cluster -> ClusterFailoverDecider.failure(region, cluster, rates, thresholds)
                                .isPresent())
                        .map(cluster ->
                                RoutingControlId.of(region, cluster.cluster().id())))
                .collect(Collectors.toSet());
    }
}
