package dev.holdfast.gateway.control.status;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.gateway.control.status.StatusView.ClusterStatus;
import dev.holdfast.gateway.control.status.StatusView.NodeStatus;
import dev.holdfast.gateway.control.status.StatusView.RegionStatus;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.Region;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Combines the stored cluster state with the routing state of this gateway. */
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
            ClusterState state,
            Predicate<Cluster> viaRegionalGateways,
            boolean storeReachable,
            Optional<Instant> observersSilentSince,
            Revision tableRevision,
            Function<NodeId, GatewayNodeView> activity,
            Predicate<ClusterId> inPanic) {
        List<ClusterStatus> clusters = state.clusters().values().stream()
                .sorted(Comparator.comparing(snapshot -> snapshot.cluster().id()))
                .map(snapshot -> clusterStatus(
                        state,
                        snapshot,
                        viaRegionalGateways.test(snapshot.cluster()),
                        observersSilentSince,
                        activity,
                        inPanic))
                .toList();
        List<NodeStatus> nodes =
                clusters.stream().flatMap(cluster -> cluster.members().stream()).toList();
        List<RegionStatus> regions = state.regions().stream()
                .sorted(Comparator.comparing(Region::id))
                .map(region -> regionStatus(region, nodes, state.off()))
                .toList();
        return new StatusView(
                tableRevision, storeReachable, observersSilentSince, state.globalPause(), regions, clusters);
    }

    private static RegionStatus regionStatus(Region region, List<NodeStatus> all, DisabledRegions regions) {
        List<NodeStatus> nodes =
                all.stream().filter(node -> node.region().equals(region.id())).toList();
        return new RegionStatus(
                region.id(),
                region.displayName(),
                region.zones(),
                regions.regions().contains(region.id()),
                regions.shares().getOrDefault(region.id(), RoutingControl.FULL_SHARE),
                nodes.size(),
                count(nodes, NodeStatus::takesTraffic));
    }

    private static ClusterStatus clusterStatus(
            ClusterState state,
            ClusterSnapshot snapshot,
            boolean viaRegionalGateways,
            Optional<Instant> observersSilentSince,
            Function<NodeId, GatewayNodeView> activity,
            Predicate<ClusterId> inPanic) {
        ClusterId id = snapshot.cluster().id();
        boolean panic = inPanic.test(id);
        List<NodeStatus> nodes = snapshot.nodes().stream()
                .map(node -> {
                    GatewayNodeView routing = activity.apply(node.id());
                    boolean takesTraffic = viaRegionalGateways
                            ? snapshot.takesTraffic(node)
                            : isRoutedTo(node, snapshot, routing, panic);
                    Optional<NodeHealth> health = snapshot.healthOf(node.id())
                            .map(verdict -> observersSilentSince
                                    .map(verdict::unobservedSince)
                                    .orElse(verdict));
                    return nodeStatus(node, snapshot, health, routing, takesTraffic);
                })
                .toList();
        return new ClusterStatus(
                id,
                nodes.size(),
                count(nodes, node -> node.health() == HealthStatus.HEALTHY),
                count(nodes, NodeStatus::takesTraffic),
                snapshot.lacksServingNode(),
                panic,
                PrimaryStatus.of(snapshot),
                SparesStatus.of(snapshot),
                state.unavailableDependencyOf(id),
                nodes);
    }

    private static boolean isRoutedTo(Node node, ClusterSnapshot snapshot, GatewayNodeView routing, boolean panic) {
        if (!panic) {
            return routing.takesTraffic() && routing.ejectedUntil().isEmpty();
        }
        return !snapshot.isBlockedByRoutingControl(node)
                && !snapshot.isInactiveSpare(node)
                && node.adminState() == AdminState.ENABLED
                && node.weight() > 0
                && node.phase(snapshot.cluster().settings(), snapshot.healthOf(node.id())) == NodePhase.SERVING;
    }

    private static NodeStatus nodeStatus(
            Node node,
            ClusterSnapshot snapshot,
            Optional<NodeHealth> health,
            GatewayNodeView routing,
            boolean takesTraffic) {
        return new NodeStatus(
                node.id(),
                node.region(),
                node.zone(),
                node.address(),
                node.weight(),
                snapshot.roleOf(node.id()),
                node.adminState(),
                node.phase(snapshot.cluster().settings(), health),
                health.map(NodeHealth::status).orElse(HealthStatus.UNKNOWN),
                health.filter(NodeHealth::degraded).isPresent(),
                health.map(NodeHealth::since),
                health.map(NodeHealth::reason),
                takesTraffic,
                routing.outstanding(),
                routing.ejectedUntil());
    }

    private static int count(List<NodeStatus> nodes, Predicate<NodeStatus> predicate) {
        return Math.toIntExact(nodes.stream().filter(predicate).count());
    }
}
