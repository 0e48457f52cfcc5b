package dev.holdfast.gateway.control.status;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.FeedNode.Verdict;
import dev.holdfast.api.feed.FeedRegion;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.gateway.control.status.StatusView.ClusterStatus;
import dev.holdfast.gateway.control.status.StatusView.NodeStatus;
import dev.holdfast.gateway.control.status.StatusView.RegionStatus;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.ClusterDependencies;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Combines the state from the routing feed with the activity of this gateway. */
final class StatusProjection {

    private StatusProjection() {}

    /**
     * Builds the status view.
     *
     * @param viaRegionalGateways tests whether this gateway reaches a cluster's nodes only through regional gateways
     * @param observersSilentSince if present, all verdicts are shown as UNKNOWN
     * @param activity returns the routing state of a node
     * @param inPanic tests whether a cluster is in panic mode on this gateway
     */
    static StatusView project(
            RoutingState state,
            ClusterSelection selection,
            Predicate<FeedCluster> viaRegionalGateways,
            boolean storeReachable,
            Optional<Instant> observersSilentSince,
            Revision tableRevision,
            Function<NodeId, GatewayNodeView> activity,
            Predicate<ClusterId> inPanic) {
        List<ClusterStatus> clusters = state.clusters().values().stream()
                .filter(cluster -> selection.includes(cluster.status().labels()))
                .sorted(Comparator.comparing(FeedCluster::id))
                .map(cluster -> clusterStatus(
                        state, cluster, viaRegionalGateways.test(cluster), observersSilentSince, activity, inPanic))
                .toList();
        List<NodeStatus> nodes =
                clusters.stream().flatMap(cluster -> cluster.members().stream()).toList();
        List<RegionStatus> regions = state.regions().stream()
                .sorted(Comparator.comparing(FeedRegion::id))
                .map(region -> regionStatus(region, nodes, state.shareOf(region.id())))
                .toList();
        return new StatusView(
                tableRevision, storeReachable, observersSilentSince, state.globalPause(), regions, clusters);
    }

    private static RegionStatus regionStatus(FeedRegion region, List<NodeStatus> all, int share) {
        List<NodeStatus> nodes =
                all.stream().filter(node -> node.region().equals(region.id())).toList();
        return new RegionStatus(
                region.id(),
                region.displayName(),
                region.zones(),
                region.off(),
                share,
                nodes.size(),
                count(nodes, NodeStatus::takesTraffic));
    }

    private static ClusterStatus clusterStatus(
            RoutingState state,
            FeedCluster cluster,
            boolean viaRegionalGateways,
            Optional<Instant> observersSilentSince,
            Function<NodeId, GatewayNodeView> activity,
            Predicate<ClusterId> inPanic) {
        ClusterId id = cluster.id();
        boolean panic = inPanic.test(id);
        List<NodeStatus> nodes = cluster.nodes().stream()
                .map(node -> {
                    GatewayNodeView routing = activity.apply(node.id());
                    boolean takesTraffic =
                            viaRegionalGateways ? node.traffic().takesTraffic() : isRoutedTo(node, routing, panic);
                    return nodeStatus(node, observersSilentSince, routing, takesTraffic);
                })
                .toList();
        ClusterStatus status = new ClusterStatus(
                id,
                nodes.size(),
                count(nodes, node -> node.health() == HealthStatus.HEALTHY),
                count(nodes, NodeStatus::takesTraffic),
                cluster.status().lacksServingNode(),
                panic,
                cluster.status().primary(),
                cluster.status().spares(),
                lostDependency(state, id),
                cluster.status().labels(),
                nodes,
                List.of());
        return status.withWarnings(ClusterWarning.allOf(status));
    }

    /** Returns the nearest direct or transitive dependency that is unavailable. */
    private static Optional<ClusterId> lostDependency(RoutingState state, ClusterId id) {
        Function<ClusterId, Optional<FeedCluster.Status>> status =
                other -> Optional.ofNullable(state.clusters().get(other)).map(FeedCluster::status);
        return ClusterDependencies.of(
                        id,
                        other -> status.apply(other)
                                .map(FeedCluster.Status::dependsOn)
                                .orElse(List.of()))
                .stream()
                .filter(other -> status.apply(other)
                        .filter(FeedCluster.Status::unavailable)
                        .isPresent())
                .findFirst();
    }

    private static boolean isRoutedTo(FeedNode node, GatewayNodeView routing, boolean panic) {
        return (panic ? node.traffic().inService() : routing.takesTraffic())
                && routing.ejectedUntil().isEmpty();
    }

    private static NodeStatus nodeStatus(
            FeedNode node, Optional<Instant> observersSilentSince, GatewayNodeView routing, boolean takesTraffic) {
        FeedNode.Status status = node.status();
        Optional<Verdict> verdict = status.verdict()
                .map(known -> observersSilentSince.map(known::unobservedSince).orElse(known));
        return new NodeStatus(
                node.id(),
                node.region(),
                node.zone(),
                node.address(),
                status.weight(),
                status.role(),
                status.adminState(),
                status.phase(),
                verdict.map(Verdict::health).orElse(HealthStatus.UNKNOWN),
                verdict.filter(Verdict::degraded).isPresent(),
                verdict.map(Verdict::since),
                verdict.map(Verdict::reason),
                takesTraffic,
                routing.outstanding(),
                routing.ejectedUntil());
    }

    private static int count(List<NodeStatus> nodes, Predicate<NodeStatus> predicate) {
        return Math.toIntExact(nodes.stream().filter(predicate).count());
    }
}
