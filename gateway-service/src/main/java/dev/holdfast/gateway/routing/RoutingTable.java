package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.SpareRouting;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.traffic.Route;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps requests to clusters, at one revision. A pure function of the {@link RoutingState}. */
public final class RoutingTable {

    public static final RoutingTable EMPTY = new RoutingTable(
            Revision.NONE, Map.of(), Map.of(), Map.of(), Collections.emptySortedMap(), new RouteIndex(new TreeMap<>()));

    private final Revision revision;
    private final Map<RegionId, Integer> regionShares;
    private final Map<ClusterId, ClusterNodes> clusters;
    private final Map<NodeId, ClusterId> clusterByNode;
    private final SortedMap<ClusterId, List<Route>> routes;
    private final RouteIndex index;

    private RoutingTable(
            Revision revision,
            Map<RegionId, Integer> regionShares,
            Map<ClusterId, ClusterNodes> clusters,
            Map<NodeId, ClusterId> clusterByNode,
            SortedMap<ClusterId, List<Route>> routes,
            RouteIndex index) {
        this.revision = revision;
        this.regionShares = regionShares;
        this.clusters = clusters;
        this.clusterByNode = clusterByNode;
        this.routes = routes;
        this.index = index;
    }

    /** Builds the table for {@code state}. Reuses unchanged parts of {@code previous} without affecting the result. */
    public static RoutingTable of(RoutingState state, RoutingTable previous) {
        Map<ClusterId, ClusterNodes> clusters = new HashMap<>();
        SortedMap<ClusterId, List<Route>> routes = new TreeMap<>();
        boolean paused = state.globalPause().isPresent();
        state.clusters().forEach((id, received) -> {
            FeedCluster cluster =
                    paused ? received.withSpares(received.spares().map(SpareRouting::withoutFallback)) : received;
            ClusterNodes cached = previous.clusters.get(id);
            clusters.put(id, cached != null && cached.cluster.equals(cluster) ? cached : ClusterNodes.of(cluster));
            if (cluster.routing() instanceof HttpRouting http) {
                routes.put(id, http.routes());
            }
        });
        RouteIndex index = routes.equals(previous.routes) ? previous.index : new RouteIndex(routes);
        return new RoutingTable(
                state.revision(), state.regionShares(), clusters, clusterByNode(clusters, previous), routes, index);
    }

    /** Reuses the previous map if possible, because there may be thousands of nodes. */
    private static Map<NodeId, ClusterId> clusterByNode(Map<ClusterId, ClusterNodes> clusters, RoutingTable previous) {
        boolean same = clusters.keySet().equals(previous.clusters.keySet())
                && clusters.values().stream()
                        .allMatch(cluster -> hasSameNodes(cluster, previous.nodesOf(cluster.id())));
        if (same) {
            return previous.clusterByNode;
        }
        Map<NodeId, ClusterId> clusterByNode = new HashMap<>();
        clusters.forEach((id, cluster) -> cluster.ownNodes().forEach(node -> clusterByNode.put(node, id)));
        return clusterByNode;
    }

    private static boolean hasSameNodes(ClusterNodes now, @Nullable ClusterNodes before) {
        return now == before || (before != null && now.nodes().equals(before.nodes()));
    }

    public Revision revision() {
        return revision;
    }

    /** Returns the traffic percentage of each region that receives less than its normal traffic. */
    public Map<RegionId, Integer> regionShares() {
        return regionShares;
    }

    /**
     * Returns the route with the longest matching prefix of the most specific host, or null if there is none.
     *
     * @param host the Host header; empty if the request has none
     * @param path the percent-encoded path, without dot segments
     * @param condition called only for routes that have predicates
     */
    public @Nullable RouteMatch match(String host, String path, RouteCondition condition) {
        ClusterRoute found = index.find(host, path, condition);
        if (found == null) {
            return null;
        }
        RoutedCluster cluster = cluster(found.cluster());
        return cluster == null ? null : new RouteMatch(cluster, found.route(), false);
    }

    /** Returns null if the cluster does not exist or does not receive HTTP requests. */
    public @Nullable RoutedCluster cluster(ClusterId id) {
        return clusters.get(id) instanceof RoutedCluster routed ? routed : null;
    }

    /** Returns the nodes of a cluster of any kind, or null if it does not exist. */
    public @Nullable ClusterNodes nodesOf(ClusterId id) {
        return clusters.get(id);
    }

    public Collection<ClusterNodes> clusters() {
        return clusters.values();
    }

    /** Returns the cluster of the node regardless of the node state, or null if the node is not in the table. */
    public @Nullable ClusterNodes clusterOf(NodeId node) {
        ClusterId clusterId = clusterByNode.get(node);
        return clusterId == null ? null : clusters.get(clusterId);
    }
}
