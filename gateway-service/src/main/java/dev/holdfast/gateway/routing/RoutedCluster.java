package dev.holdfast.gateway.routing;

import static java.util.Comparator.naturalOrder;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.SpareRouting;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.Route;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routing view of a cluster that receives HTTP requests. */
public final class RoutedCluster extends ClusterNodes {

    private static final String NEWEST = "newest";

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]*");

    private final HttpRouting settings;
    private final Priority highestPriority;
    private final SpareRouting spares;
    private final List<Target> fallbackSpares;
    private final boolean behindGateways;

    RoutedCluster(FeedCluster cluster, HttpRouting settings, RegionPriorities regions) {
        super(cluster, regions);
        this.settings = settings;
        this.highestPriority = settings.routes().stream()
                .map(Route::priority)
                .max(naturalOrder())
                .orElse(Priority.NORMAL);
        this.spares = cluster.spares().orElse(SpareRouting.NONE);
        this.fallbackSpares = spares.fallback().stream()
                .flatMap(spare ->
                        cluster.nodes().stream().filter(node -> node.id().equals(spare)))
                .map(node -> target(node, true))
                .toList();
        this.behindGateways =
                cluster.nodes().stream().anyMatch(node -> !node.cluster().equals(cluster.id()));
    }

    public HttpRouting settings() {
        return settings;
    }

    /** Returns the highest priority of any route of the cluster. */
    public Priority highestPriority() {
        return highestPriority;
    }

    /** Returns the inactive spares that may serve a request when no other node can, most preferred first. */
    public List<Target> fallbackSpares() {
        return fallbackSpares;
    }

    /** Returns whether any node {@link #isSpare is a spare}. */
    public boolean hasSpares() {
        return !spares.active().isEmpty() || !spares.fallback().isEmpty();
    }

    /** Returns whether the node is an active spare or one of the {@link #fallbackSpares}. */
    public boolean isSpare(NodeId node) {
        return spares.active().contains(node) || spares.fallback().contains(node);
    }

    /** Returns whether the control plane has found that the node's requests fail. */
    public boolean isFailing(NodeId node) {
        return spares.failing().contains(node);
    }

    /** Returns the region of the node, or empty if the cluster does not route to the node. */
    public Optional<RegionId> regionOf(NodeId node) {
        return cluster.nodes().stream()
                .filter(member -> member.id().equals(node))
                .map(FeedNode::region)
                .findFirst();
    }

    /** Returns the total {@link Target#weight()} of each tier, including nodes that are not serving. */
    public Map<Integer, Integer> weightByTier() {
        Map<Integer, Integer> weights = new HashMap<>();
        cluster.nodes().stream()
                .filter(node -> node.traffic().fullWeight() > 0)
                .forEach(node -> weights.merge(tier(node), node.traffic().fullWeight(), Integer::sum));
        return weights;
    }

    /**
     * Returns a view with only the nodes that have these labels. The release label {@code newest} selects the most
     * recently deployed release, whose nodes receive these requests even if their weight is 0.
     */
    public RoutedCluster withLabels(Map<String, String> labels) {
        if (labels.isEmpty()) {
            return this;
        }
        boolean isPreview = NEWEST.equals(labels.get(FeedNode.RELEASE_LABEL));
        Map<String, String> requested = new HashMap<>(labels);
        if (isPreview) {
            newestRelease().ifPresent(release -> requested.put(FeedNode.RELEASE_LABEL, release));
        }
        List<FeedNode> nodes = cluster.nodes().stream()
                .filter(node -> node.labels().entrySet().containsAll(requested.entrySet()))
                .map(node ->
                        isPreview ? node.previewTraffic().map(node::withTraffic).orElse(node) : node)
                .toList();
        return new RoutedCluster(cluster.withNodes(nodes), settings, regions);
    }

    private Optional<String> newestRelease() {
        return cluster.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.labels().get(FeedNode.RELEASE_LABEL)))
                .filter(release -> NUMBER.matcher(release).matches())
                .max(Comparator.comparingInt(String::length).thenComparing(naturalOrder()));
    }

    /** Returns a view in which all tiers of a preferred region precede those of later regions. */
    public RoutedCluster withRegionPriorities(RegionPriorities requested) {
        return requested.isEmpty() ? this : new RoutedCluster(cluster, settings, requested);
    }

    /** Returns whether the nodes of this view are regional gateways. */
    public boolean isBehindGateways() {
        return behindGateways;
    }
}
