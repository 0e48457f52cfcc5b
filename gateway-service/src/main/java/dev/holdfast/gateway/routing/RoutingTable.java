package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.traffic.Route;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps requests to clusters, at one revision. A pure function of the {@link ClusterState}. */
public final class RoutingTable {

    public static final RoutingTable EMPTY = new RoutingTable(
            Revision.NONE, Map.of(), Map.of(), Map.of(), Collections.emptySortedMap(), new RouteIndex(new TreeMap<>()));

    private final Revision revision;
    private final Map<RegionId, Integer> regionShares;
    private final Map<ClusterId, RoutedCluster> clusters;
    private final Map<NodeId, ClusterId> clusterByNode;
    private final SortedMap<ClusterId, List<Route>> routes;
    private final RouteIndex index;

    private RoutingTable(
            Revision revision,
            Map<RegionId, Integer> regionShares,
            Map<ClusterId, RoutedCluster> clusters,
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
    public static RoutingTable of(ClusterState state, RoutingTable previous) {
        Map<ClusterId, RoutedCluster> clusters = new HashMap<>();
        SortedMap<ClusterId, List<Route>> routes = new TreeMap<>();
        state.clusters().forEach((id, snapshot) -> {
            RoutedCluster cached = previous.clusters.get(id);
            clusters.put(id, cached != null && cached.isBuiltFrom(snapshot) ? cached : new RoutedCluster(snapshot));
            routes.put(id, snapshot.cluster().settings().routes());
        });
        RouteIndex index = routes.equals(previous.routes) ? previous.index : new RouteIndex(routes);
        return new RoutingTable(
                state.revision(), state.off().shares(), clusters, clusterByNode(clusters, previous), routes, index);
    }

    /** Reuses the previous map if possible, because there may be thousands of nodes. */
    private static Map<NodeId, ClusterId> clusterByNode(Map<ClusterId, RoutedCluster> clusters, RoutingTable previous) {
        boolean same = clusters.keySet().equals(previous.clusters.keySet())
                && clusters.values().stream()
                        .allMatch(cluster -> hasSameNodes(cluster, previous.cluster(cluster.id())));
        if (same) {
            return previous.clusterByNode;
        }
        Map<NodeId, ClusterId> clusterByNode = new HashMap<>();
        clusters.forEach((id, cluster) -> cluster.ownNodes().forEach(node -> clusterByNode.put(node, id)));
        return clusterByNode;
    }

    private static boolean hasSameNodes(RoutedCluster now, @Nullable RoutedCluster before) {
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
        RoutedCluster cluster = clusters.get(found.cluster());
        return cluster == null ? null : new RouteMatch(cluster, found.route(), false);
    }

    /** Returns the best route among those without predicates, or null if there is none. */
    public @Nullable RouteMatch match(String host, String path) {
        return match(host, path, (candidates, position) -> false);
    }

    public @Nullable RoutedCluster cluster(ClusterId id) {
        return clusters.get(id);
    }

    public Collection<RoutedCluster> clusters() {
        return clusters.values();
    }

    /** Returns the cluster of the node regardless of the node state, or null if the node is not in the table. */
    public @Nullable RoutedCluster clusterOf(NodeId node) {
        ClusterId clusterId = clusterByNode.get(node);
        return clusterId == null ? null : clusters.get(clusterId);
    }
}
