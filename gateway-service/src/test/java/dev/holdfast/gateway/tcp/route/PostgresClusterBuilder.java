package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.api.feed.PostgresRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.DriftStatus;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverSlots;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.feed.RoutingProjection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A mutable PostgreSQL cluster state for tests. */
public final class PostgresClusterBuilder {

    public static final RegionId REGION = new RegionId("here");

    private final ClusterId id;
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Map<NodeId, NodeHealth> health = new HashMap<>();
    private Listeners listeners = Listeners.NONE;
    private Optional<PrimaryRecord> record = Optional.empty();

    private Optional<ListenerRedirect> redirect = Optional.empty();

    public PostgresClusterBuilder(String id) {
        this.id = new ClusterId(id);
    }

    public ClusterId id() {
        return id;
    }

    public static Listeners listeners(Optional<Integer> readWrite, Optional<Integer> readOnly) {
        return new Listeners(
                readWrite,
                readOnly,
                Listeners.NONE.holdTimeout(),
                Listeners.NONE.connectTimeout(),
                Listeners.NONE.idleTimeout(),
                Listeners.NONE.maxConnections(),
                Listeners.NONE.maximumLag(),
                Optional.empty());
    }

    public PostgresClusterBuilder withListeners(Listeners declared) {
        listeners = declared;
        return this;
    }

    public Listeners listeners() {
        return listeners;
    }

    public PostgresClusterBuilder readWrite(int port) {
        return withListeners(listeners(Optional.of(port), Optional.empty()));
    }

    public PostgresClusterBuilder readOnly(int port) {
        return withListeners(listeners(Optional.empty(), Optional.of(port)));
    }

    public PostgresClusterBuilder withHoldTimeout(Duration timeout) {
        return withListeners(new Listeners(
                listeners.readWrite(),
                listeners.readOnly(),
                timeout,
                listeners.connectTimeout(),
                listeners.idleTimeout(),
                listeners.maxConnections(),
                listeners.maximumLag(),
                Optional.empty()));
    }

    public PostgresClusterBuilder withIdleTimeout(Duration timeout) {
        return withListeners(new Listeners(
                listeners.readWrite(),
                listeners.readOnly(),
                listeners.holdTimeout(),
                listeners.connectTimeout(),
                timeout,
                listeners.maxConnections(),
                listeners.maximumLag(),
                Optional.empty()));
    }

    public PostgresClusterBuilder withMaxConnections(int connections) {
        return withListeners(new Listeners(
                listeners.readWrite(),
                listeners.readOnly(),
                listeners.holdTimeout(),
                listeners.connectTimeout(),
                listeners.idleTimeout(),
                connections,
                listeners.maximumLag(),
                Optional.empty()));
    }

    /** Adds a healthy node. */
    public PostgresClusterBuilder node(String name, Endpoint address, Optional<Endpoint> agent) {
        return put(
                new Node(
                        new NodeId(name),
                        id,
                        REGION,
                        new ZoneId("a"),
                        address,
                        1,
                        new FailoverTraits(agent, FailoverTraits.DEFAULT_PRIORITY, false),
                        Map.of(),
                        AdminState.ENABLED,
                        Optional.of(0L),
                        Revision.NONE),
                true);
    }

    public PostgresClusterBuilder put(Node node, boolean healthy) {
        nodes.put(node.id(), node);
        HealthStatus status = healthy ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        health.put(
                node.id(),
                new NodeHealth(node.id(), status, Optional.of(status), 0, Instant.EPOCH, "test", Revision.NONE, false));
        return this;
    }

    public PostgresClusterBuilder withHealth(String name, boolean healthy) {
        return put(nodeOf(name), healthy);
    }

    public PostgresClusterBuilder withAdminState(String name, AdminState state) {
        nodes.put(new NodeId(name), nodeOf(name).withAdminState(state));
        return this;
    }

    public PostgresClusterBuilder remove(String name) {
        nodes.remove(new NodeId(name));
        health.remove(new NodeId(name));
        return this;
    }

    private Node nodeOf(String name) {
        return Optional.ofNullable(nodes.get(new NodeId(name))).orElseThrow();
    }

    /** Makes the node the confirmed primary of the epoch, with no failover in progress. */
    public PostgresClusterBuilder primary(long epoch, String name) {
        return primary(record(new FencingToken(epoch, 10 * epoch), name, FailoverPhase.STEADY, true, Set.of()));
    }

    public PostgresClusterBuilder primary(PrimaryRecord primaryRecord) {
        record = Optional.of(primaryRecord);
        return this;
    }

    public PostgresClusterBuilder redirect(Optional<ListenerRedirect> to) {
        redirect = to;
        return this;
    }

    public PostgresClusterBuilder withoutPrimary() {
        record = Optional.empty();
        return this;
    }

    public static PrimaryRecord record(
            FencingToken fencingToken,
            String primary,
            FailoverPhase phase,
            boolean confirmed,
            Set<String> pendingReinit) {
        Optional<Rejection> blocked = phase == FailoverPhase.BLOCKED
                ? Optional.of(new Rejection(Rejection.Code.PAUSED, "test"))
                : Optional.empty();
        PrimaryState primaryState = new PrimaryState(
                new NodeId(primary),
                confirmed,
                List.of(),
                1,
                1,
                SyncQuorum.NONE,
                SyncQuorum.NONE,
                1,
                Optional.empty(),
                Optional.empty(),
                Set.of());
        return new PrimaryRecord(
                fencingToken,
                phase,
                Instant.EPOCH,
                primaryState,
                Optional.empty(),
                blocked,
                pendingReinit.stream().map(NodeId::new).collect(Collectors.toSet()),
                List.of(),
                Instant.EPOCH,
                MaintenanceTasks.NONE,
                List.of(),
                DriftStatus.NONE,
                FailoverSlots.NONE);
    }

    /** Returns the primary as the routing feed sends it. */
    public Optional<PostgresPrimary> feedPrimary() {
        return ((PostgresRouting) feedCluster().routing()).primary();
    }

    public FeedCluster feedCluster() {
        return RoutingProjection.of(members());
    }

    public Optional<ClusterPrimary> primary() {
        return record.map(primaryRecord ->
                new ClusterPrimary(id, primaryRecord, Optional.empty(), Revision.NONE).withRedirect(redirect));
    }

    public ClusterSpec settings() {
        return PostgresClusterSpec.DEFAULT.withListeners(listeners);
    }

    public List<Node> nodes() {
        return new ArrayList<>(nodes.values());
    }

    public List<NodeHealth> health() {
        return List.copyOf(health.values());
    }

    public ClusterState.ClusterSnapshot members() {
        return ClusterState.ClusterSnapshot.of(
                new Cluster(id, settings(), Revision.NONE), nodes(), health(), primary());
    }

    /** Returns a state that contains only these clusters. */
    public static RoutingState state(PostgresClusterBuilder... clusters) {
        Map<ClusterId, ClusterState.ClusterSnapshot> clusterSnapshot = new HashMap<>();
        for (PostgresClusterBuilder cluster : clusters) {
            clusterSnapshot.put(cluster.id(), cluster.members());
        }
        return RoutingProjection.of(new ClusterState(new Revision(1), List.of(), clusterSnapshot));
    }
}
