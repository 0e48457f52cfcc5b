package dev.holdfast.gateway.routing;

import static java.util.Comparator.naturalOrder;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.Route;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routing view of a cluster. Successive routing tables reuse the same instance until the cluster changes. */
public final class RoutedCluster {

    private static final String NEWEST = "newest";

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]*");

    /** The number of tiers that a node can be assigned to. */
    private static final int TIERS = 10;

    private final ClusterSnapshot snapshot;
    private final Set<NodeId> nodeIds = new HashSet<>();
    private final Map<NodeId, Target> serving = new LinkedHashMap<>();
    private final Priority highestPriority;
    private final RegionPriorities regions;

    RoutedCluster(ClusterSnapshot snapshot) {
        this(snapshot, RegionPriorities.NONE);
    }

    private RoutedCluster(ClusterSnapshot snapshot, RegionPriorities regions) {
        this.snapshot = snapshot;
        this.regions = regions;
        this.highestPriority = settings().routes().stream()
                .map(Route::priority)
                .max(naturalOrder())
                .orElse(Priority.NORMAL);
        for (Node node : snapshot.nodes()) {
            nodeIds.add(node.id());
            Optional<NodeHealth> health = snapshot.healthOf(node.id());
            if (isServing(node, health)) {
                serving.put(
                        node.id(),
                        new Target(
                                node.id(),
                                node.region(),
                                node.zone(),
                                node.address(),
                                Math.max(1, snapshot.effectiveWeight(node)),
                                snapshot.takesTraffic(node),
                                tier(node),
                                node.labels()));
            }
        }
    }

    private boolean isServing(Node node, Optional<NodeHealth> health) {
        if (snapshot.isBlockedByRoutingControl(node)) {
            return false;
        }
        if (settings().routesToPrimaryOnly()) {
            return isConfirmedPrimary(node.id());
        }
        return !snapshot.isInactiveSpare(node)
                && node.adminState() == AdminState.ENABLED
                && node.weight() > 0
                && node.phase(settings(), health) == NodePhase.SERVING;
    }

    /** The old primary remains the target while it is being fenced. A new primary gets traffic once it is confirmed. */
    private boolean isConfirmedPrimary(NodeId node) {
        return snapshot.primary()
                .map(known -> known.record().primaryState())
                .filter(state -> state.confirmed() && state.primary().equals(node))
                .isPresent();
    }

    public ClusterId id() {
        return snapshot.cluster().id();
    }

    public ClusterSettings settings() {
        return snapshot.cluster().settings();
    }

    /** Returns the highest priority of any route of the cluster. */
    public Priority highestPriority() {
        return highestPriority;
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
        return snapshot.nodes().stream()
                .filter(node -> !serving || snapshot.takesTraffic(node))
                .collect(Collectors.groupingBy(Node::region, Collectors.mapping(Node::address, Collectors.toList())));
    }

    /** Returns the region of the node, or empty if the cluster does not route to the node. */
    public Optional<RegionId> regionOf(NodeId node) {
        return snapshot.nodes().stream()
                .filter(member -> member.id().equals(node))
                .map(Node::region)
                .findFirst();
    }

    /** Returns the total {@link Target#weight()} of each tier, including nodes that are not serving. */
    public Map<Integer, Integer> weightByTier() {
        Map<Integer, Integer> weights = new HashMap<>();
        snapshot.nodes().stream()
                .filter(node -> node.weight() > 0 && !snapshot.isInactiveSpare(node))
                .forEach(node -> weights.merge(tier(node), node.weight() * ClusterSnapshot.FULL_SHARE, Integer::sum));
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
        boolean isPreview = NEWEST.equals(labels.get(Node.RELEASE_LABEL));
        Map<String, String> requested = new HashMap<>(labels);
        if (isPreview) {
            newestRelease().ifPresent(release -> requested.put(Node.RELEASE_LABEL, release));
        }
        List<Node> nodes = snapshot.nodes().stream()
                .filter(node -> node.labels().entrySet().containsAll(requested.entrySet()))
                .map(node -> isPreview ? node.withWeight(Math.max(1, node.weight())) : node)
                .toList();
        return new RoutedCluster(snapshot.withNodes(nodes), regions);
    }

    private Optional<String> newestRelease() {
        return snapshot.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.labels().get(Node.RELEASE_LABEL)))
                .filter(release -> NUMBER.matcher(release).matches())
                .max(Comparator.comparingInt(String::length).thenComparing(naturalOrder()));
    }

    /** Returns a view in which all tiers of a preferred region precede those of later regions. */
    public RoutedCluster withRegionPriorities(RegionPriorities requested) {
        return requested.isEmpty() ? this : new RoutedCluster(snapshot, requested);
    }

    private int tier(Node node) {
        return regions.rank(node.region()) * TIERS + node.failover().tier();
    }

    /** Returns whether the nodes of this view are regional gateways. */
    public boolean isBehindGateways() {
        return snapshot.nodes().stream().anyMatch(node -> !node.cluster().equals(id()));
    }

    /** Returns the nodes that belong to the cluster itself, excluding substituted regional gateways. */
    Stream<NodeId> ownNodes() {
        return snapshot.nodes().stream()
                .filter(node -> node.cluster().equals(id()))
                .map(Node::id);
    }

    boolean isBuiltFrom(ClusterSnapshot newer) {
        return snapshot.equals(newer);
    }
}
