package dev.holdfast.gateway.routing;

import static java.util.Comparator.naturalOrder;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.Priority;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.Route;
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

/** A cluster as routing sees it. The same instance stands for it in every table until something about it changes. */
public final class RoutedCluster {

    private static final String NEWEST = "newest";

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]*");

    /** That a node can be declared in. */
    private static final int TIERS = 10;

    private final ClusterState.Members members;
    private final Set<NodeId> names = new HashSet<>();
    private final Map<NodeId, Target> serving = new LinkedHashMap<>();
    private final Priority highestPriority;
    private final RegionSequence regions;

    RoutedCluster(ClusterState.Members members) {
        this(members, RegionSequence.NONE);
    }

    private RoutedCluster(ClusterState.Members members, RegionSequence regions) {
        this.members = members;
        this.regions = regions;
        this.highestPriority = settings().routes().stream()
                .map(Route::priority)
                .max(naturalOrder())
                .orElse(Priority.NORMAL);
        for (Node node : members.nodes()) {
            names.add(node.id());
            Optional<NodeHealth> health = members.healthOf(node.id());
            if (serves(node, health)) {
                serving.put(
                        node.id(),
                        new Target(
                                node.id(),
                                node.region(),
                                node.zone(),
                                node.address(),
                                Math.max(1, members.share(node)),
                                members.takesTraffic(node),
                                tier(node),
                                node.labels()));
            }
        }
    }

    private boolean serves(Node node, Optional<NodeHealth> health) {
        if (members.isCutOff(node)) {
            return false;
        }
        if (settings().leadsToPrimaryAlone()) {
            return isActive(node.id());
        }
        return !members.isSpareAtRest(node)
                && node.adminState() == AdminState.ENABLED
                && node.weight() > 0
                && node.phase(settings(), health) == NodePhase.SERVING;
    }

    /** While the old one is being fenced it is still the only one there is; a new one is led to once it has been seen. */
    private boolean isActive(NodeId node) {
        return members.primary()
                .map(known -> known.record().reign())
                .filter(reign -> reign.confirmed() && reign.primary().equals(node))
                .isPresent();
    }

    public ClusterId id() {
        return members.cluster().id();
    }

    public ClusterSettings settings() {
        return members.cluster().settings();
    }

    /** Of its routes. */
    public Priority highestPriority() {
        return highestPriority;
    }

    /** The nodes that could get requests, healthy or not, ordered by id. Draining and joining nodes are not among them, nor those that are cut off. */
    public Collection<Target> serving() {
        return Collections.unmodifiableCollection(serving.values());
    }

    public @Nullable Target serving(NodeId node) {
        return serving.get(node);
    }

    /** Every node that the cluster's requests may go to, whatever its state. */
    public Set<NodeId> nodes() {
        return Collections.unmodifiableSet(names);
    }

    /**
     * Where its requests may go, by region.
     *
     * @param serving only the nodes that take traffic; otherwise all, whatever the state of nodes and regions
     */
    public Map<RegionId, List<Endpoint>> addresses(boolean serving) {
        return members.nodes().stream()
                .filter(node -> !serving || members.takesTraffic(node))
                .collect(Collectors.groupingBy(Node::region, Collectors.mapping(Node::address, Collectors.toList())));
    }

    /** Where the node stands; empty when the cluster's requests never go there. */
    public Optional<RegionId> regionOf(NodeId node) {
        return members.nodes().stream()
                .filter(member -> member.id().equals(node))
                .map(Node::region)
                .findFirst();
    }

    /** What the nodes of each tier weigh together, as {@link Target#weight()} has it, those that don't serve now included. */
    public Map<Integer, Integer> weightByTier() {
        Map<Integer, Integer> weights = new HashMap<>();
        members.nodes().stream()
                .filter(node -> node.weight() > 0 && !members.isSpareAtRest(node))
                .forEach(node ->
                        weights.merge(tier(node), node.weight() * ClusterState.Members.WHOLE_SHARE, Integer::sum));
        return weights;
    }

    /**
     * The cluster as if it had only the nodes with these labels. In the place of a release, {@code newest} stands for the last one that
     * was deployed; its nodes get these requests also while they have no share of the others.
     */
    public RoutedCluster only(Map<String, String> labels) {
        if (labels.isEmpty()) {
            return this;
        }
        boolean isPreview = NEWEST.equals(labels.get(Node.RELEASE));
        Map<String, String> wanted = new HashMap<>(labels);
        if (isPreview) {
            newestRelease().ifPresent(release -> wanted.put(Node.RELEASE, release));
        }
        List<Node> nodes = members.nodes().stream()
                .filter(node -> node.labels().entrySet().containsAll(wanted.entrySet()))
                .map(node -> isPreview ? node.withWeight(Math.max(1, node.weight())) : node)
                .toList();
        return new RoutedCluster(members.withNodes(nodes), regions);
    }

    private Optional<String> newestRelease() {
        return members.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.labels().get(Node.RELEASE)))
                .filter(release -> NUMBER.matcher(release).matches())
                .max(Comparator.comparingInt(String::length).thenComparing(naturalOrder()));
    }

    /** The cluster with all nodes of an earlier region in tiers before those of a later one. */
    public RoutedCluster asked(RegionSequence wanted) {
        return wanted.isNone() ? this : new RoutedCluster(members, wanted);
    }

    private int tier(Node node) {
        return regions.place(node.region()) * TIERS + node.failover().tier();
    }

    /** Whether regional gateways stand for its nodes. */
    public boolean isBehindGateways() {
        return members.nodes().stream().anyMatch(node -> !node.cluster().equals(id()));
    }

    /** Those that belong to it; regional gateways, which stand for others' nodes, don't. */
    Stream<NodeId> ownNodes() {
        return members.nodes().stream()
                .filter(node -> node.cluster().equals(id()))
                .map(Node::id);
    }

    boolean stillIs(ClusterState.Members newer) {
        return members.equals(newer);
    }
}
