package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.gateway.GatewayTrafficView.Forwarded;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.gateway.balancing.ejection.EjectedNodes;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.ClusterNodes;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.traffic.LatencyHistogram;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the statistics of all nodes. There is one entry per node and cluster, because clusters share regional gateways.
 * An entry exists while the table routes the cluster to the node or a request is in flight.
 */
public final class NodeStatsRegistry implements NodeActivity {

    private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(30);

    private final Map<NodeId, Map<ClusterId, NodeStats>> statsByNode = new ConcurrentHashMap<>();
    private final RegionTrafficTotals totals = new RegionTrafficTotals();
    private final RoutingTableHolder table;
    private final OutlierDetector outlierDetector;
    private final ToIntFunction<NodeId> connections;

    /**
     * @param connections returns the number of TCP connections to a node; it only decreases once the table takes the
     *     node out of service
     */
    public NodeStatsRegistry(
            RoutingTableHolder table, OutlierDetector outlierDetector, ToIntFunction<NodeId> connections) {
        this.table = table;
        this.outlierDetector = outlierDetector;
        this.connections = connections;
    }

    /** Returns the statistics for the node and cluster, and creates them if necessary. */
    public NodeStats of(NodeId node, ClusterId cluster) {
        NodeStats known = statsByCluster(node).get(cluster);
        return known != null
                ? known
                : statsByNode
                        .computeIfAbsent(node, id -> new ConcurrentHashMap<>())
                        .computeIfAbsent(cluster, id -> new NodeStats(node, id, regionOf(node, id)));
    }

    private Optional<RegionId> regionOf(NodeId node, ClusterId cluster) {
        return Optional.ofNullable(table.get().cluster(cluster)).flatMap(routed -> routed.regionOf(node));
    }

    private Map<ClusterId, NodeStats> statsByCluster(NodeId node) {
        return statsByNode.getOrDefault(node, Map.of());
    }

    /** Removes idle entries that are no longer routed, and returns the nodes that are no longer in the table. */
    public List<NodeId> onTableChanged(RoutingTable now) {
        for (Map<ClusterId, NodeStats> known : statsByNode.values()) {
            known.values().removeIf(stats -> {
                boolean unused = stats.outstanding() == 0 && !isRoutedTo(now.cluster(stats.cluster()), stats.node());
                if (unused) {
                    totals.addRemovedNode(stats);
                }
                return unused;
            });
        }
        List<NodeId> removed = statsByNode.entrySet().stream()
                .filter(known -> known.getValue().isEmpty() && now.clusterOf(known.getKey()) == null)
                .map(Map.Entry::getKey)
                .toList();
        removed.forEach(statsByNode::remove);
        return removed;
    }

    private static boolean isRoutedTo(@Nullable RoutedCluster cluster, NodeId node) {
        return cluster != null && cluster.nodes().contains(node);
    }

    @Override
    public Revision tableRevision() {
        return table.get().revision();
    }

    @Override
    public GatewayNodeView nodeView(NodeId node) {
        // Read the table first, so that every request admitted by this table is included in the count below.
        RoutingTable current = table.get();
        int outstanding = statsByCluster(node).values().stream()
                .mapToInt(NodeStats::outstanding)
                .sum();
        int open = connections.applyAsInt(node);
        ClusterNodes cluster = current.clusterOf(node);
        Target target = cluster == null ? null : cluster.serving(node);
        Optional<Instant> ejectedUntil =
                cluster == null ? Optional.empty() : outlierDetector.ejectedUntil(cluster.id(), node);
        return new GatewayNodeView(
                node,
                current.revision(),
                cluster != null,
                target != null && target.healthy(),
                outstanding,
                open,
                ejectedUntil);
    }

    @Override
    public List<NodeTrafficView> trafficByNode(ClusterId id) {
        ClusterNodes cluster = table.get().nodesOf(id);
        return cluster == null
                ? List.of()
                : cluster.nodes().stream().sorted().map(this::trafficOf).toList();
    }

    @Override
    public List<Forwarded> trafficByRegion() {
        return totals.totalsIncluding(statsByNode.values().stream().flatMap(known -> known.values().stream()));
    }

    private NodeTrafficView trafficOf(NodeId node) {
        GatewayNodeView now = nodeView(node);
        Collection<NodeStats> stats = statsByCluster(node).values();
        long clientErrors = stats.stream().mapToLong(NodeStats::clientErrors).sum();
        long errors = stats.stream().mapToLong(NodeStats::errors).sum();
        return new NodeTrafficView(
                node,
                now.takesTraffic(),
                now.outstanding() + now.connections(),
                stats.stream().mapToLong(NodeStats::responses).sum(),
                errors,
                stats.stream().map(NodeStats::latencyHistogram).reduce(LatencyHistogram.EMPTY, LatencyHistogram::plus),
                now.ejectedUntil().isPresent(),
                clientErrors);
    }

    @Override
    public List<FailingNodeView> failingNodes(Instant now, Instant since) {
        return statsByNode.values().stream()
                .flatMap(known -> known.values().stream())
                .flatMap(stats -> stats.lastFailure().stream().flatMap(failure -> {
                    EjectedNodes ejected = outlierDetector.ejectedNodes(stats.cluster());
                    // Without requests, nothing finds out that a node accepts connections again.
                    boolean avoided = ejected.contains(stats.node())
                            || ejected.isHalfOpen(stats.node())
                            || (ejected.isUnreachable(stats.node())
                                    && failure.at().plus(FAILURE_LIFETIME).isAfter(now));
                    return avoided || failure.at().isAfter(since)
                            ? Stream.of(new FailingNodeView(stats.cluster(), stats.node(), failure.kind(), avoided))
                            : Stream.empty();
                }))
                .toList();
    }

    @Override
    public Optional<ObservedFailure> lastFailure(NodeId node) {
        return statsByCluster(node).values().stream()
                .flatMap(stats -> stats.lastFailure().stream())
                .max(Comparator.comparing(ObservedFailure::at));
    }
}
