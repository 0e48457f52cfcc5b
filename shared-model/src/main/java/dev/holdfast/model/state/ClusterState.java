package dev.holdfast.model.state;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterDependencies;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.traffic.Route;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topology and health at one revision: all state that routing and health checking need.
 *
 * @param globalPause present while automatic failover is paused for all clusters
 * @param off the regions with disabled or reduced traffic; each cluster snapshot also holds its own disabled regions
 */
public record ClusterState(
        Revision revision,
        List<Region> regions,
        Map<ClusterId, ClusterSnapshot> clusters,
        Optional<ClusterPrimary.Pause> globalPause,
        DisabledRegions off) {

    public static final ClusterState EMPTY = new ClusterState(Revision.NONE, List.of(), Map.of());

    public ClusterState {
        regions = List.copyOf(regions);

        clusters = clusters.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        cluster -> cluster.getValue().withDisabledRegions(off.forCluster(cluster.getKey()))));
    }

    /** Creates a state without a global pause or disabled regions. */
    public ClusterState(Revision revision, List<Region> regions, Map<ClusterId, ClusterSnapshot> clusters) {
        this(revision, regions, clusters, Optional.empty(), DisabledRegions.NONE);
    }

    /**
     * Returns the nearest direct or transitive dependency of {@code id} that is unavailable, if any. Dependencies that
     * are no longer declared are ignored.
     */
    public Optional<ClusterId> unavailableDependencyOf(ClusterId id) {
        return ClusterDependencies.of(id, this::dependenciesOf).stream()
                .filter(dependency ->
                        cluster(dependency).filter(ClusterSnapshot::unavailable).isPresent())
                .findFirst();
    }

    private List<ClusterId> dependenciesOf(ClusterId id) {
        return cluster(id)
                .map(snapshot -> snapshot.cluster().spec().check().dependsOn())
                .orElse(List.of());
    }

    private Optional<ClusterSnapshot> cluster(ClusterId id) {
        return Optional.ofNullable(clusters.get(id));
    }

    /**
     * A cluster with its nodes, ordered by ID, and their health. Nodes without a verdict have no entry in
     * {@code health}. Methods that take a node expect a node of this cluster.
     *
     * @param cachePurge the revision of the last purge of the response cache; gateways serve no cached response that
     *     was requested before they saw it
     * @param off the regions in which routing controls have disabled traffic to the cluster's nodes
     */
    @RecordBuilder
    public record ClusterSnapshot(
            Cluster cluster,
            List<Node> nodes,
            Map<NodeId, NodeHealth> health,
            Optional<ClusterPrimary> primary,
            Optional<ClusterSpares> spares,
            Optional<Revision> cachePurge,
            Set<RegionId> off)
            implements ClusterStateClusterSnapshotBuilder.With {

        /** The share of a healthy node with weight 1. Weights are integers, so they are scaled to allow fractions. */
        public static final int FULL_SHARE = 100;

        public ClusterSnapshot {
            nodes = List.copyOf(nodes);
            health = Map.copyOf(health);
            off = Set.copyOf(off);
        }

        /** Creates a snapshot without active spares or disabled regions. */
        public ClusterSnapshot(
                Cluster cluster, List<Node> nodes, Map<NodeId, NodeHealth> health, Optional<ClusterPrimary> primary) {
            this(cluster, nodes, health, primary, Optional.empty(), Optional.empty(), Set.of());
        }

        /** Returns what unfinished operations need from the cluster. */
        public List<Hold> holds() {
            return primary.map(ClusterPrimary::holds).orElse(List.of());
        }

        /** Returns the PostgreSQL parameters that the servers should have: the declared ones, and those that holds need. */
        public Map<String, String> effectiveParameters() {
            Map<String, String> parameters = new TreeMap<>(cluster.spec().effectiveParameters());
            if (Hold.find(holds(), Hold.Type.SYNCHRONIZE_SLOTS).isPresent()) {
                parameters.putIfAbsent(ReplicationSlot.SYNCHRONIZATION_PARAMETER, "on");
            }
            return parameters;
        }

        public ClusterSnapshot with(Optional<ClusterSpares> known) {
            return withSpares(known);
        }

        public ClusterSnapshot withDisabledRegions(Set<RegionId> regions) {
            return regions.equals(off) ? this : withOff(regions);
        }

        /**
         * Creates a snapshot from its parts.
         *
         * @param health the verdicts on these nodes only
         */
        public static ClusterSnapshot of(
                Cluster cluster, List<Node> nodes, List<NodeHealth> health, Optional<ClusterPrimary> primary) {
            return new ClusterSnapshot(
                    cluster,
                    nodes,
                    health.stream().collect(Collectors.toMap(NodeHealth::node, Function.identity())),
                    primary);
        }

        /**
         * Returns the role of the node. Until a primary is known, all nodes of an active-passive cluster are standbys.
         */
        public NodeRole roleOf(NodeId node) {
            return switch (cluster.spec().redundancy()) {
                case ACTIVE_ACTIVE -> NodeRole.ACTIVE;
                case ACTIVE_PASSIVE -> primary.map(known -> known.roleOf(node)).orElse(NodeRole.STANDBY);
                case N_PLUS_ONE ->
                    nodes.stream().anyMatch(member -> member.id().equals(node) && isInactiveSpare(member))
                            ? NodeRole.SPARE
                            : NodeRole.ACTIVE;
            };
        }

        /** Returns whether the node is a spare that is not activated. */
        public boolean isInactiveSpare(Node node) {
            return cluster.spec().redundancy() == Redundancy.N_PLUS_ONE
                    && node.failover().spare()
                    && spares.filter(known -> known.isActive(node.id())).isEmpty();
        }

        /** Returns whether gateways send requests to this inactive spare when no other node can serve them. */
        public boolean isFallbackSpare(Node node) {
            // A spare with webhooks cannot serve until it has been promoted.
            return isInactiveSpare(node)
                    && cluster.spec().webhooks().isEmpty()
                    && spares.flatMap(ClusterSpares::paused).isEmpty()
                    && !isInDisabledRegion(node)
                    && node.takesTraffic(cluster.spec(), healthOf(node.id()));
        }

        public Optional<NodeHealth> healthOf(NodeId node) {
            return Optional.ofNullable(health.get(node));
        }

        /** Returns whether a routing control has disabled the node's region for this cluster. */
        public boolean isInDisabledRegion(Node node) {
            return off.contains(node.region());
        }

        /**
         * Returns whether a routing control blocks all traffic to the node. A PostgreSQL primary receives writes even
         * in a disabled region.
         */
        public boolean isBlockedByRoutingControl(Node node) {
            boolean takesWrites =
                    cluster.spec() instanceof PostgresClusterSpec && roleOf(node.id()) == NodeRole.PRIMARY;
            return isInDisabledRegion(node) && !takesWrites;
        }

        /**
         * Returns whether the node may receive requests regardless of its health, as it does in panic mode. In a
         * webhook cluster, the old primary does so while it is being fenced, and a new one once it is confirmed.
         */
        public boolean isInService(Node node) {
            if (isBlockedByRoutingControl(node)) {
                return false;
            }
            if (cluster.spec().routesToPrimaryOnly()) {
                return primary.map(known -> known.record().primaryState())
                        .filter(state -> state.confirmed() && state.primary().equals(node.id()))
                        .isPresent();
            }
            return !isInactiveSpare(node) && node.isInService(cluster.spec(), healthOf(node.id()));
        }

        /** Returns whether traffic is routed to the node. */
        public boolean takesTraffic(Node node) {
            return !isBlockedByRoutingControl(node) && couldTakeTraffic(node);
        }

        /**
         * Returns whether traffic would be routed to the node if all routing controls were on. The node must be healthy
         * and either have a share or be the primary, which receives writes regardless of weight and admin state.
         * Standbys of a webhook cluster and inactive spares never receive traffic.
         */
        public boolean couldTakeTraffic(Node node) {
            Optional<NodeHealth> verdict = healthOf(node.id());
            if (roleOf(node.id()) == NodeRole.PRIMARY) {
                return verdict.map(NodeHealth::routable).orElse(false);
            }
            return !cluster.spec().routesToPrimaryOnly()
                    && !isInactiveSpare(node)
                    && node.takesTraffic(cluster.spec(), verdict);
        }

        /**
         * Returns whether the cluster is known to be unavailable. That is the case if its primary is being replaced, is
         * unhealthy or is blocked by a routing control. Without a known primary, every node must be unhealthy, out of
         * service, blocked by a routing control, or an inactive spare.
         */
        public boolean unavailable() {
            return primary.map(this::lacksPrimary)
                    .orElseGet(() -> !nodes.isEmpty() && nodes.stream().noneMatch(this::mayServe));
        }

        /**
         * Returns whether the cluster has a route that forwards requests, but no node that {@link #serves}. Unlike
         * {@link #unavailable}, this includes a cluster without nodes, and nodes that are joining or have no weight.
         */
        public boolean lacksServingNode() {
            return forwardingRoutes().findAny().isPresent() && nodes.stream().noneMatch(this::serves);
        }

        /** Returns whether the cluster's servers are meant to be stopped. */
        public boolean hibernates() {
            return cluster.spec() instanceof PostgresClusterSpec postgres && postgres.hibernated();
        }

        /** Returns whether the node takes traffic and, if any route forwards requests, has the labels of one. */
        public boolean serves(Node node) {
            return takesTraffic(node)
                    && (forwardingRoutes().findAny().isEmpty()
                            || forwardingRoutes().anyMatch(route -> hasLabels(node, route)));
        }

        private Stream<Route> forwardingRoutes() {
            return cluster.spec().routes().stream()
                    .filter(route -> route.response().isEmpty());
        }

        /** Ignores the release, which only the gateway can resolve for a preview route. */
        private static boolean hasLabels(Node node, Route route) {
            return route.nodes().entrySet().stream()
                    .filter(label -> !label.getKey().equals(Node.RELEASE_LABEL))
                    .allMatch(node.labels().entrySet()::contains);
        }

        private boolean lacksPrimary(ClusterPrimary known) {
            NodeId primary = known.record().primaryState().primary();
            return switch (known.record().phase()) {
                case FENCING, PROMOTING, REPOINTING -> true;
                case STEADY, SUSPECTED, VERIFYING, RECOVERING, BLOCKED ->
                    wasFoundUnhealthy(primary)
                            || nodes.stream()
                                    .anyMatch(node -> node.id().equals(primary) && isBlockedByRoutingControl(node));
            };
        }

        private boolean mayServe(Node node) {
            return isMeantToServe(node) && !wasFoundUnhealthy(node.id());
        }

        /** Returns whether the node is enabled, and is neither blocked by a routing control nor an inactive spare. */
        public boolean isMeantToServe(Node node) {
            return node.adminState() == AdminState.ENABLED
                    && !isBlockedByRoutingControl(node)
                    && !isInactiveSpare(node);
        }

        private boolean wasFoundUnhealthy(NodeId node) {
            return healthOf(node)
                    .flatMap(NodeHealth::decided)
                    .filter(HealthStatus.UNHEALTHY::equals)
                    .isPresent();
        }

        /**
         * Returns the node's relative share of traffic: proportional to its weight, and 10% of that if it is degraded.
         */
        public int effectiveWeight(Node node) {
            boolean degraded = healthOf(node.id()).filter(NodeHealth::degraded).isPresent();
            return node.weight() * (degraded ? FULL_SHARE / 10 : FULL_SHARE);
        }

        /** Returns whether gateways can fall back to a spare other than these nodes. */
        public boolean hasFallback(Set<NodeId> leaving) {
            return nodes.stream()
                    .anyMatch(spare -> !leaving.contains(spare.id())
                            && isFallbackSpare(spare)
                            && spares.filter(known -> known.isFailing(spare.id()))
                                    .isEmpty());
        }

        /** Returns whether the node is the only one that receives traffic, and no spare would take its place. */
        public boolean isLastInService(Node node) {
            return serves(node)
                    && nodes.stream().noneMatch(other -> !other.id().equals(node.id()) && serves(other))
                    && !hasFallback(Set.of(node.id()));
        }
    }
}
