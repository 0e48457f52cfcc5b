package dev.holdfast.model.state;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterDependencies;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.traffic.ClusterTraffic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The topology and health at one revision: all that routing and checking need.
 *
 * @param pausedEverywhere no failover begins by itself in any cluster while it is present
 * @param off where routing controls let no traffic go, which each of the clusters knows for itself, or less than usual
 */
public record ClusterState(
        Revision revision,
        List<Region> regions,
        Map<ClusterId, Members> clusters,
        Optional<ClusterPrimary.Pause> pausedEverywhere,
        RegionsOff off) {

    public static final ClusterState EMPTY = new ClusterState(Revision.NONE, List.of(), Map.of());

    @SuppressWarnings("OptionalAssignedToNull") // Absent in a document of an older version.
    public ClusterState {
        regions = List.copyOf(regions);
        RegionsOff known = requireNonNullElse(off, RegionsOff.NONE);
        off = known;
        clusters = clusters.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, cluster -> cluster.getValue().withOff(known.forCluster(cluster.getKey()))));
        pausedEverywhere = requireNonNullElse(pausedEverywhere, Optional.empty());
    }

    /** Failovers are not paused everywhere, and traffic goes to all regions. */
    public ClusterState(Revision revision, List<Region> regions, Map<ClusterId, Members> clusters) {
        this(revision, regions, clusters, Optional.empty(), RegionsOff.NONE);
    }

    /**
     * The nearest cluster that {@code id} depends on, itself or through others, and that serves nobody now. Empty when there is
     * none; one that is no longer declared is not missed.
     */
    public Optional<ClusterId> lostDependencyOf(ClusterId id) {
        return ClusterDependencies.of(id, this::dependsOn).stream()
                .filter(needed -> cluster(needed).filter(Members::servesNobody).isPresent())
                .findFirst();
    }

    private List<ClusterId> dependsOn(ClusterId id) {
        return cluster(id)
                .map(members -> members.cluster().settings().check().dependsOn())
                .orElse(List.of());
    }

    private Optional<Members> cluster(ClusterId id) {
        return Optional.ofNullable(clusters.get(id));
    }

    /**
     * A cluster with its nodes, ordered by id, and their health; nodes never judged have no entry in {@code health}.
     *
     * @param off regions in which routing controls let no traffic go to its nodes
     */
    public record Members(
            Cluster cluster,
            List<Node> nodes,
            Map<NodeId, NodeHealth> health,
            Optional<ClusterPrimary> primary,
            Optional<ClusterSpares> spares,
            Optional<ClusterTraffic> traffic,
            Set<RegionId> off) {

        /** The share of a healthy node of weight 1: weights are whole numbers, and parts of one are needed. */
        public static final int WHOLE_SHARE = 100;

        @SuppressWarnings("OptionalAssignedToNull") // Absent in a document of an older version.
        public Members {
            nodes = List.copyOf(nodes);
            health = Map.copyOf(health);
            primary = requireNonNullElse(primary, Optional.empty());
            spares = requireNonNullElse(spares, Optional.empty());
            traffic = requireNonNullElse(traffic, Optional.empty());
            off = Set.copyOf(requireNonNullElse(off, Set.of()));
        }

        /** None of its spares is needed, and traffic goes to all regions. */
        public Members(
                Cluster cluster, List<Node> nodes, Map<NodeId, NodeHealth> health, Optional<ClusterPrimary> primary) {
            this(cluster, nodes, health, primary, Optional.empty(), Optional.empty(), Set.of());
        }

        public Members with(Optional<ClusterSpares> known) {
            return new Members(cluster, nodes, health, primary, known, traffic, off);
        }

        /** The cluster as if it had only these of its nodes. */
        public Members withNodes(List<Node> some) {
            return new Members(cluster, some, health, primary, spares, traffic, off);
        }

        public Members withTraffic(Optional<ClusterTraffic> ordered) {
            return new Members(cluster, nodes, health, primary, spares, ordered, off);
        }

        public Members withOff(Set<RegionId> regions) {
            return regions.equals(off) ? this : new Members(cluster, nodes, health, primary, spares, traffic, regions);
        }

        /** @param health of these nodes alone */
        public static Members of(
                Cluster cluster, List<Node> nodes, List<NodeHealth> health, Optional<ClusterPrimary> primary) {
            return new Members(
                    cluster,
                    nodes,
                    health.stream().collect(Collectors.toMap(NodeHealth::node, Function.identity())),
                    primary);
        }

        /** The part that the node, one of these, plays; before a primary is known, all of them are standbys. */
        public NodeRole roleOf(NodeId node) {
            return switch (cluster.settings().redundancy()) {
                case ACTIVE_ACTIVE -> NodeRole.ACTIVE;
                case ACTIVE_PASSIVE -> primary.map(known -> known.roleOf(node)).orElse(NodeRole.STANDBY);
                case N_PLUS_ONE ->
                    nodes.stream().anyMatch(member -> member.id().equals(node) && isSpareAtRest(member))
                            ? NodeRole.SPARE
                            : NodeRole.ACTIVE;
            };
        }

        /** Whether {@code node}, one of these, is a spare that isn't needed now. */
        public boolean isSpareAtRest(Node node) {
            return cluster.settings().redundancy() == Redundancy.N_PLUS_ONE
                    && node.failover().spare()
                    && spares.filter(known -> known.isActive(node.id())).isEmpty();
        }

        public Optional<NodeHealth> healthOf(NodeId node) {
            return Optional.ofNullable(health.get(node));
        }

        /** Whether a routing control lets no traffic go to {@code node}, one of these. */
        public boolean isOff(Node node) {
            return off.contains(node.region());
        }

        /** Whether that keeps all clients from it. Writes to PostgreSQL go to the primary, also where it is off. */
        public boolean isCutOff(Node node) {
            boolean takesWrites = cluster.settings().postgresql().isPresent() && roleOf(node.id()) == NodeRole.PRIMARY;
            return isOff(node) && !takesWrites;
        }

        /** Whether clients are led to {@code node}, one of these. */
        public boolean takesTraffic(Node node) {
            return !isCutOff(node) && couldTakeTraffic(node);
        }

        /**
         * Whether clients would be led to {@code node}, one of these, if no routing control were off. It has to be healthy, and have a share or be the
         * primary, which takes the writes whatever its weight and admin state are. A standby of a webhook cluster never does, and a spare only
         * while it is active.
         */
        public boolean couldTakeTraffic(Node node) {
            Optional<NodeHealth> verdict = healthOf(node.id());
            if (roleOf(node.id()) == NodeRole.PRIMARY) {
                return verdict.map(NodeHealth::routable).orElse(false);
            }
            return !cluster.settings().leadsToPrimaryAlone()
                    && !isSpareAtRest(node)
                    && node.takesTraffic(cluster.settings(), verdict);
        }

        /**
         * Whether it is known that nobody can use the cluster now. Its primary is being replaced, was found unhealthy or is cut off;
         * or, where none is known, each of its nodes was found unhealthy, was taken out of service by an operator, is cut off, or is
         * a spare at rest.
         */
        public boolean servesNobody() {
            return primary.map(this::lacksPrimary)
                    .orElseGet(() -> !nodes.isEmpty() && nodes.stream().noneMatch(this::mayServe));
        }

        private boolean lacksPrimary(ClusterPrimary known) {
            NodeId primary = known.record().reign().primary();
            return switch (known.record().phase()) {
                case FENCING, PROMOTING, REPOINTING -> true;
                case STEADY, SUSPECTED, VERIFYING, RECOVERING, BLOCKED ->
                    wasFoundUnhealthy(primary)
                            || nodes.stream().anyMatch(node -> node.id().equals(primary) && isCutOff(node));
            };
        }

        private boolean mayServe(Node node) {
            return node.adminState() == AdminState.ENABLED
                    && !isCutOff(node)
                    && !isSpareAtRest(node)
                    && !wasFoundUnhealthy(node.id());
        }

        private boolean wasFoundUnhealthy(NodeId node) {
            return healthOf(node)
                    .flatMap(NodeHealth::decided)
                    .filter(HealthStatus.UNHEALTHY::equals)
                    .isPresent();
        }

        /** How much traffic the node gets relative to its peers: by its weight, and a degraded one a tenth of that. */
        public int share(Node node) {
            boolean degraded = healthOf(node.id()).filter(NodeHealth::degraded).isPresent();
            return node.weight() * (degraded ? WHOLE_SHARE / 10 : WHOLE_SHARE);
        }

        /** Whether {@code node}, one of these, takes traffic and no other one does: without it nobody serves. */
        public boolean isLastInService(Node node) {
            return takesTraffic(node)
                    && nodes.stream().noneMatch(other -> !other.id().equals(node.id()) && takesTraffic(other));
        }
    }
}
