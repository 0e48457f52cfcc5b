package dev.holdfast.gateway.routing;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Endpoint;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster of any kind in the routing table. Successive tables reuse the same instance until the cluster
 * changes.
 */
public sealed class ClusterNodes permits RoutedCluster {

    /** The number of tiers that a node can be assigned to. */
    private static final int TIERS = 10;

    final FeedCluster cluster;
    final RegionPriorities regions;
    private final Set<NodeId> nodeIds = new HashSet<>();
    private final Map<NodeId, Target> serving = new LinkedHashMap<>();

    ClusterNodes(FeedCluster cluster, RegionPriorities regions) {
        this.cluster = cluster;
        this.regions = regions;
        for (FeedNode node : cluster.nodes()) {
            nodeIds.add(node.id());
            if (node.traffic().inService()) {
                serving.put(node.id(), target(node, node.traffic().takesTraffic()));
            }
        }
    }

    final Target target(FeedNode node, boolean healthy) {
        return new Target(
                node.id(),
                node.region(),
                node.zone(),
                node.address(),
                Math.max(1, node.traffic().effectiveWeight()),
                healthy,
                tier(node),
                node.labels());
    }

    static ClusterNodes of(FeedCluster cluster) {
        return switch (cluster.routing()) {
            case HttpRouting settings -> new RoutedCluster(cluster, settings, RegionPriorities.NONE);
            case PostgresRouting _ -> new ClusterNodes(cluster, RegionPriorities.NONE);
        };
    }

    public ClusterId id() {
        return cluster.id();
    }

    /**
     * Returns the nodes that are eligible for requests regardless of health, sorted by ID. Excludes nodes that are
     * draining, joining or turned off by a routing control.
     */
    public Collection<Target> serving() {
        return Collections.unmodifiableCollection(serving.values());
    }

    public @Nullable Target serving(NodeId node) {
        return serving.get(node);
    }

    /** Returns all nodes of the cluster, regardless of their state. */
    public Set<NodeId> nodes() {
        return Collections.unmodifiableSet(nodeIds);
    }

    /**
     * Returns the node addresses by region.
     *
     * @param serving whether to include only nodes that receive traffic; otherwise node and region states are ignored
     */
    public Map<RegionId, List<Endpoint>> addressesByRegion(boolean serving) {
        return cluster.nodes().stream()
                .filter(node -> !serving || node.traffic().takesTraffic())
                .collect(Collectors.groupingBy(
                        FeedNode::region, Collectors.mapping(FeedNode::address, Collectors.toList())));
    }

    /** Returns the nodes that belong to the cluster itself, excluding substituted regional gateways. */
    Stream<NodeId> ownNodes() {
        return cluster.nodes().stream()
                .filter(node -> node.cluster().equals(id()))
                .map(FeedNode::id);
    }

    final int tier(FeedNode node) {
        return regions.rank(node.region()) * TIERS + node.tier();
    }
}
