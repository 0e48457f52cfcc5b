package dev.holdfast.region.evacuation.plan;

import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Scale;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.scaling.ScalingDecider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sees whether the instances are there that are to take the traffic of an evacuation. */
public final class Readiness {

    /** A number of instances that has stood for so long is what the coming load needs: scaling has looked at it again since it rested. */
    private static final Duration SETTLED = ScalingDecider.REST.plusSeconds(5);

    private Readiness() {}

    /** Applications in the region that lack instances, or may still get more, where the traffic goes next. Ordered by id. */
    public static List<ClusterId> lacking(Evacuation evacuation, ClusterState state, StateView view) {
        return view.workloads().applications().stream()
                .filter(application -> Optional.ofNullable(state.clusters().get(application.cluster()))
                        .filter(members -> isIn(evacuation.region(), members))
                        .filter(members -> isLacking(application, members, evacuation, view))
                        .isPresent())
                .map(Application::cluster)
                .toList();
    }

    private static boolean isIn(RegionId region, ClusterState.Members members) {
        return members.nodes().stream().anyMatch(node -> node.region().equals(region));
    }

    private static boolean isLacking(
            Application application, ClusterState.Members members, Evacuation evacuation, StateView view) {
        List<Scale> scales = view.workloads().scalesOf(application.cluster());
        ApplicationSettings wanted = application.settings().at(scales);
        Instant settled = view.now().minus(SETTLED);
        return wanted.regions().entrySet().stream()
                .filter(there -> receives(there.getKey(), members, evacuation))
                .anyMatch(there -> ready(there.getKey(), members)
                                < there.getValue().nodes()
                        || (there.getValue().scaling().isPresent()
                                && changes(there.getKey(), scales, evacuation).anyMatch(settled::isBefore)));
    }

    private static boolean receives(RegionId region, ClusterState.Members members, Evacuation evacuation) {
        boolean isEvacuated = region.equals(evacuation.region());
        return evacuation.leaves() ? !isEvacuated && !members.off().contains(region) : isEvacuated;
    }

    private static long ready(RegionId region, ClusterState.Members members) {
        return members.nodes().stream()
                .filter(node -> node.region().equals(region) && members.couldTakeTraffic(node))
                .count();
    }

    /** When the number of instances there, or the traffic that they are to take, changed last. */
    private static Stream<Instant> changes(RegionId region, List<Scale> scales, Evacuation evacuation) {
        return Stream.concat(
                Stream.of(evacuation.since()),
                scales.stream().filter(scale -> scale.region().equals(region)).map(Scale::since));
    }
}
