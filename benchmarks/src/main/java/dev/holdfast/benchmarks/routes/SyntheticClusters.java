package dev.holdfast.benchmarks.routes;

import dev.holdfast.benchmarks.alone.ClusterStateWriter;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates clusters with 100 routes and 200 healthy nodes each. Most routes match a host. Two match a path on any
 * host: {@link #path}, and {@link #pathOfFirstNode}, which routes only to the first node. Every route has two filters.
 *
 * @param port the port of all nodes, each of which has its own loopback address in 127.0.0.0/8
 */
public record SyntheticClusters(int count, int port) {

    /** The maximum for one cluster. */
    public static final int ROUTES = 100;

    public static final int NODES = 200;

    private static final Map<String, String> FIRST_NODE_LABELS = Map.of("place", "first");

    public static String host(int cluster, int route) {
        return "shop-%d.many-%d.example".formatted(route, cluster);
    }

    /** Returns the address of a node. Both indexes are zero-based. */
    public static String address(int cluster, int node) {
        return "127.1.%d.%d".formatted(cluster, node + 1);
    }

    static String path(int cluster) {
        return "/many-" + cluster;
    }

    static NodeId firstNode(int cluster) {
        return new NodeId("many-" + cluster + "-0");
    }

    static String pathOfFirstNode(int cluster) {
        return path(cluster) + "/first";
    }

    /** Returns all clusters as a state at revision 1. */
    public ClusterState state() {
        return new ClusterState(
                new Revision(1),
                List.of(),
                IntStream.range(0, count)
                        .mapToObj(this::cluster)
                        .collect(Collectors.toMap(
                                clusterSnapshot -> clusterSnapshot.cluster().id(), Function.identity())));
    }

    /** Returns the cluster with the given zero-based index. */
    public ClusterState.ClusterSnapshot cluster(int number) {
        ClusterId id = new ClusterId("many-" + number);
        Stream<Route> hosts =
                IntStream.range(0, ROUTES - 2).mapToObj(route -> new Route(host(number, route), "/of/shop"));
        Stream<Route> paths = Stream.of(
                new Route(Route.ANY_HOST, path(number)),
                new Route(
                        Route.ANY_HOST, pathOfFirstNode(number), FIRST_NODE_LABELS, Priority.NORMAL, Optional.empty()));
        ClusterSettings settings = ClusterSettings.DEFAULT.toBuilder()
                .routes(Stream.concat(hosts, paths)
                        .map(SyntheticClusters::withFilters)
                        .toList())
                .build();
        List<Node> nodes = IntStream.range(0, NODES)
                .mapToObj(node -> node(id, node, address(number, node)))
                .toList();
        return new ClusterState.ClusterSnapshot(
                new Cluster(id, settings, Revision.NONE),
                nodes,
                nodes.stream()
                        .map(Node::id)
                        .collect(Collectors.toMap(Function.identity(), ClusterStateWriter::healthy)),
                Optional.empty());
    }

    /** No two routes have the same filters. */
    private static Route withFilters(Route route) {
        return route.withFilters(List.of(
                RouteRule.parse("AddRequestHeader=X-Route, " + route.name()),
                RouteRule.parse("SetResponseHeader=X-Route, " + route.name())));
    }

    private Node node(ClusterId cluster, int number, String address) {
        return new Node(
                new NodeId(cluster + "-" + number),
                cluster,
                ClusterStateWriter.REGION,
                ClusterStateWriter.ZONE,
                new Endpoint(address, port),
                Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                number == 0 ? FIRST_NODE_LABELS : Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }
}
