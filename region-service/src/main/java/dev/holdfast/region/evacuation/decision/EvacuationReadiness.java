package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.deployment.decision.ScalingDecider;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Scale;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines whether the instances that will receive the traffic of an evacuation are ready. */
public final class EvacuationReadiness {

    /**
     * An instance count that is stable for this long covers the expected load, because the autoscaler has reevaluated
     * it after its cooldown.
     */
    private static final Duration SCALING_SETTLE_TIME = ScalingDecider.COOLDOWN.plusSeconds(5);

    private EvacuationReadiness() {}

    /**
     * Returns the applications of the region that lack ready instances, or might still scale up, where the traffic
     * moves next. Sorted by ID.
     */
    public static List<ClusterId> unreadyApplications(Evacuation evacuation, ClusterState state, StateView view) {
        return view.resources(RegionResources.APPLICATION).stream()
                .filter(application -> Optional.ofNullable(state.clusters().get(application.cluster()))
                        .filter(cluster -> hasNodesIn(evacuation.region(), cluster))
                        .filter(cluster -> isUnready(application, cluster, evacuation, view))
                        .isPresent())
                .map(Application::cluster)
                .toList();
    }

    private static boolean hasNodesIn(RegionId region, ClusterSnapshot cluster) {
        return cluster.nodes().stream().anyMatch(node -> node.region().equals(region));
    }

    private static boolean isUnready(
            Application application, ClusterSnapshot cluster, Evacuation evacuation, StateView view) {
        List<Scale> scales = Workloads.scalesOf(view, application.cluster());
        ApplicationSpec desired = application.settings().withScales(scales);
        Instant settled = view.now().minus(SCALING_SETTLE_TIME);
        return desired.regions().entrySet().stream()
                .filter(regional -> isTrafficTarget(regional.getKey(), cluster, evacuation))
                .anyMatch(regional -> countReady(regional.getKey(), cluster)
                                < regional.getValue().nodes()
                        || (regional.getValue().scaling().isPresent()
                                && changeTimes(regional.getKey(), scales, evacuation)
                                        .anyMatch(settled::isBefore)));
    }

    private static boolean isTrafficTarget(RegionId region, ClusterSnapshot cluster, Evacuation evacuation) {
        boolean isEvacuated = region.equals(evacuation.region());
        return evacuation.drainsRegion() ? !isEvacuated && !cluster.off().contains(region) : isEvacuated;
    }

    private static long countReady(RegionId region, ClusterSnapshot cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.region().equals(region) && cluster.couldTakeTraffic(node))
                .count();
    }

    /** Returns when the instance count in the region, and the traffic that it must serve, last changed. */
    private static Stream<Instant> changeTimes(RegionId region, List<Scale> scales, Evacuation evacuation) {
        return Stream.concat(
                Stream.of(evacuation.since()),
                scales.stream().filter(scale -> scale.region().equals(region)).map(Scale::since));
    }
}
