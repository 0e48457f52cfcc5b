package dev.holdfast.gateway.routing;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.Route;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Which cluster a request belongs to, at one revision. A pure function of the {@link ClusterState}. */
public final class RoutingTable {

    public static final RoutingTable EMPTY = new RoutingTable(
            Revision.NONE, Map.of(), Map.of(), Map.of(), Collections.emptySortedMap(), new RouteIndex(new TreeMap<>()));

    private final Revision revision;
    private final Map<RegionId, Integer> regionShares;
    private final Map<ClusterId, RoutedCluster> clusters;
    private final Map<NodeId, ClusterId> homes;
    private final SortedMap<ClusterId, List<Route>> routes;
    private final RouteIndex index;

    private RoutingTable(
            Revision revision,
            Map<RegionId, Integer> regionShares,
            Map<ClusterId, RoutedCluster> clusters,
            Map<NodeId, ClusterId> homes,
            SortedMap<ClusterId, List<Route>> routes,
            RouteIndex index) {
        this.revision = revision;
        this.regionShares = regionShares;
        this.clusters = clusters;
        this.homes = homes;
        this.routes = routes;
        this.index = index;
    }

    /** The table of {@code state}; what {@code previous} has in common with it is reused, and makes no difference else. */
    public static RoutingTable of(ClusterState state, RoutingTable previous) {
        Map<ClusterId, RoutedCluster> clusters = new HashMap<>();
        SortedMap<ClusterId, List<Route>> routes = new TreeMap<>();
        state.clusters().forEach((id, members) -> {
            RoutedCluster known = previous.clusters.get(id);
            clusters.put(id, known != null && known.stillIs(members) ? known : new RoutedCluster(members));
            routes.put(id, members.cluster().settings().routes());
        });
        RouteIndex index = routes.equals(previous.routes) ? previous.index : new RouteIndex(routes);
        return new RoutingTable(
                state.revision(), state.off().shares(), clusters, homes(clusters, previous), routes, index);
    }

    /** The cluster of each node. Most changes move none, and there may be thousands. */
    private static Map<NodeId, ClusterId> homes(Map<ClusterId, RoutedCluster> clusters, RoutingTable previous) {
        boolean same = clusters.keySet().equals(previous.clusters.keySet())
                && clusters.values().stream()
                        .allMatch(cluster -> hasSameNodes(cluster, previous.cluster(cluster.id())));
        if (same) {
            return previous.homes;
        }
        Map<NodeId, ClusterId> homes = new HashMap<>();
        clusters.forEach((id, cluster) -> cluster.ownNodes().forEach(node -> homes.put(node, id)));
        return homes;
    }

    private static boolean hasSameNodes(RoutedCluster now, @Nullable RoutedCluster before) {
        return now == before || (before != null && now.nodes().equals(before.nodes()));
    }

    public Revision revision() {
        return revision;
    }

    /** Percent of its usual traffic for each region that gets less. */
    public Map<RegionId, Integer> regionShares() {
        return regionShares;
    }

    /**
     * The route of the request, with the longest matching prefix of the most exact host. Null when there is none.
     *
     * @param host as in a Host header; empty when the request has none
     * @param path encoded, without dot segments
     */
    public @Nullable RouteMatch match(String host, String path) {
        RouteIndex.Owned found = index.find(host, path);
        if (found == null) {
            return null;
        }
        RoutedCluster cluster = clusters.get(found.cluster());
        return cluster == null ? null : new RouteMatch(cluster, found.route());
    }

    public @Nullable RoutedCluster cluster(ClusterId id) {
        return clusters.get(id);
    }

    public Collection<RoutedCluster> clusters() {
        return clusters.values();
    }

    /** The cluster that the node belongs to, whatever the node's state; null when the table has none. */
    public @Nullable RoutedCluster clusterOf(NodeId node) {
        ClusterId home = homes.get(node);
        return home == null ? null : clusters.get(home);
    }
}
