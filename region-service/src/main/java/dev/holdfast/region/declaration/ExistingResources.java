package dev.holdfast.region.declaration;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterDependencies;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.traffic.Route;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The existing resources that a new declaration can reference or conflict with.
 *
 * @param zones the zones of each region
 * @param routes the cluster that owns each route, by {@link Route#matchKey}
 * @param listeners the cluster that owns each gateway port
 * @param nodes the cluster that owns each node
 * @param httpClusters the clusters that serve HTTP
 * @param published the cluster that owns each published name
 * @param dependencies the health check dependencies of each cluster
 * @param dynamicNodes the dynamically managed nodes of the cluster being validated, which its declaration omits; none
 *     of them is a spare
 * @param successors the target of each finished upgrade, by its source
 */
public record ExistingResources(
        Map<RegionId, List<ZoneId>> zones,
        Map<Route.MatchKey, ClusterId> routes,
        Map<Integer, ClusterId> listeners,
        Map<NodeId, ClusterId> nodes,
        Set<ClusterId> httpClusters,
        Map<String, ClusterId> published,
        Map<ClusterId, List<ClusterId>> dependencies,
        Set<NodeId> dynamicNodes,
        Map<ClusterId, ClusterId> successors) {

    public ExistingResources {
        zones = Map.copyOf(zones);
        routes = Map.copyOf(routes);
        listeners = Map.copyOf(listeners);
        nodes = Map.copyOf(nodes);
        httpClusters = Set.copyOf(httpClusters);
        published = Map.copyOf(published);
        dependencies = Map.copyOf(dependencies);
        dynamicNodes = Set.copyOf(dynamicNodes);
        successors = Map.copyOf(successors);
    }

    public static ExistingResources of(List<Region> regions, List<Cluster> clusters, List<Node> nodes) {
        Map<RegionId, List<ZoneId>> zones = new HashMap<>();
        regions.forEach(region -> zones.put(region.id(), region.zones()));
        Map<NodeId, ClusterId> owners = new HashMap<>();
        nodes.forEach(node -> owners.put(node.id(), node.cluster()));
        Map<Route.MatchKey, ClusterId> routes = new HashMap<>();
        Map<Integer, ClusterId> listeners = new HashMap<>();
        Map<String, ClusterId> published = new HashMap<>();
        Set<ClusterId> httpClusters = new HashSet<>();
        Map<ClusterId, List<ClusterId>> dependencies = new HashMap<>();
        for (Cluster cluster : clusters) {
            ClusterId id = cluster.id();
            ClusterSpec settings = cluster.spec();
            settings.routes().forEach(route -> route.matchKey().ifPresent(key -> routes.put(key, id)));
            settings.publish().ifPresent(publish -> publishedNames(publish).forEach(name -> published.put(name, id)));
            dependencies.put(id, settings.check().dependsOn());
            if (settings instanceof PostgresClusterSpec postgres) {
                postgres.listeners().ports().forEach(port -> listeners.put(port, id));
            } else {
                httpClusters.add(id);
            }
        }
        return new ExistingResources(
                zones, routes, listeners, owners, httpClusters, published, dependencies, Set.of(), Map.of());
    }

    /** Lets the target of each finished upgrade declare the ports of its source. */
    public ExistingResources withUpgrades(List<ClusterPrimary> primaries) {
        Map<ClusterId, ClusterId> successors = new HashMap<>();
        primaries.forEach(primary -> primary.redirect()
                .filter(ListenerRedirect::permanent)
                .ifPresent(redirect -> successors.put(primary.cluster(), redirect.to())));
        return new ExistingResources(
                zones, routes, listeners, nodes, httpClusters, published, dependencies, dynamicNodes, successors);
    }

    /** Returns whether both clusters may declare the same port, because one has replaced the other. */
    boolean mayShareListeners(ClusterId one, ClusterId other) {
        return one.equals(other) || other.equals(successors.get(one)) || one.equals(successors.get(other));
    }

    public ExistingResources withDynamicNodes(Set<NodeId> nodes) {
        return new ExistingResources(
                zones, routes, listeners, this.nodes, httpClusters, published, dependencies, nodes, successors);
    }

    /** Returns whether the health check of {@code cluster} depends on {@code other}, directly or transitively. */
    boolean dependsOn(ClusterId cluster, ClusterId other) {
        return ClusterDependencies.of(cluster, id -> dependencies.getOrDefault(id, List.of()))
                .contains(other);
    }

    private static Stream<String> publishedNames(Publication publish) {
        return Stream.concat(
                publish.dns().stream().flatMap(dns -> publishedNames(dns).stream()),
                publish.kubernetes().stream().flatMap(kubernetes -> publishedNames(kubernetes).stream()));
    }

    /** Returns the DNS names, which no other cluster can use. */
    static List<String> publishedNames(Publication.Dns dns) {
        return dns.names().stream().map(DnsName::value).toList();
    }

    /** Returns the Service names, which no other cluster can use, in a form that cannot collide with a DNS name. */
    static List<String> publishedNames(Publication.Kubernetes kubernetes) {
        return kubernetes.services().stream()
                .map(service -> kubernetes.namespace() + "/" + service)
                .toList();
    }
}
