package dev.holdfast.platform.store;

import dev.holdfast.api.report.FailoverReport;
import dev.holdfast.api.report.FailoverReportBuilder;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.CoreResources.CachePurge;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A consistent view of the cluster state. Lists are ordered by ID unless stated otherwise, and are complete unless the
 * method takes a limit.
 */
public interface StateView {

    /** Returns the time on the store's clock. */
    Instant now();

    /** Returns the latest revision in this view. */
    Revision revision();

    List<Region> regions();

    Optional<Region> region(RegionId id);

    List<Cluster> clusters();

    /** Returns the IDs of all clusters, without the cost of decoding and decrypting their declarations. */
    Set<ClusterId> clusterIds();

    Optional<Cluster> cluster(ClusterId id);

    List<Node> nodes();

    List<Node> nodesOf(ClusterId cluster);

    Optional<Node> node(NodeId id);

    /** Returns the nodes with these IDs, omitting those that do not exist. */
    List<Node> nodes(Collection<NodeId> ids);

    List<NodeHealth> health();

    List<NodeHealth> healthOf(ClusterId cluster);

    Optional<NodeHealth> health(NodeId node);

    /** Returns the health of the nodes with these IDs, omitting those that have none. */
    List<NodeHealth> health(Collection<NodeId> nodes);

    /** Returns the primaries of all active-passive clusters that have one. */
    List<ClusterPrimary> primaries();

    Optional<ClusterPrimary> primary(ClusterId cluster);

    /** Returns the spare state of all N+1 clusters that have ever needed a spare. */
    default List<ClusterSpares> spares() {
        return resources(CoreResources.SPARES);
    }

    default Optional<ClusterSpares> spares(ClusterId cluster) {
        return resource(CoreResources.SPARES, cluster);
    }

    /** Returns the revision of the last cache purge of each cluster that has had one. */
    default Map<ClusterId, Revision> cachePurges() {
        return resources(CoreResources.CACHE_PURGE).stream()
                .collect(Collectors.toUnmodifiableMap(CachePurge::cluster, CachePurge::version));
    }

    default Optional<Revision> cachePurge(ClusterId cluster) {
        return resource(CoreResources.CACHE_PURGE, cluster).map(CachePurge::version);
    }

    default Optional<GlobalPause> globalPause() {
        return resource(CoreResources.PAUSE, CoreResources.GLOBAL);
    }

    /** Returns the routing controls that have ever been set. All other controls are on. */
    default List<RoutingControl> routingControls() {
        return resources(CoreResources.ROUTING_CONTROL);
    }

    /** Returns the resource with these key parts, if it exists. */
    <T> Optional<T> resource(ResourceType<T> type, Object... key);

    /** Returns the resources that the query selects, ordered by key. */
    <T> List<T> resources(ResourceType<T> type, ResourceQuery query);

    /** Returns all resources of the type, ordered by key. */
    default <T> List<T> resources(ResourceType<T> type) {
        return resources(type, ResourceQuery.ALL);
    }

    /** Returns the resources of all types except {@link CoreResources}, ordered by kind and key. */
    List<StoredResource> storedResources();

    List<Observer> observers();

    /** Returns the opinions of all observers on one node, including observers that are not live. */
    default List<NodeOpinion> opinionsOn(NodeId node) {
        return opinionsOn(List.of(node));
    }

    /** Returns the opinions of all observers on these nodes, ordered by node and observer. */
    List<NodeOpinion> opinionsOn(Collection<NodeId> nodes);

    /** Returns the opinions of all observers on all nodes, including observers that are not live. */
    List<NodeOpinion> opinions();

    /** Returns all opinions on the nodes that at least one observer considers DOWN. */
    List<NodeOpinion> opinionsOnSuspectNodes();

    /**
     * Returns up to {@code limit} events after {@code known}, oldest first. Returns empty if some of them have been
     * pruned or the store has not reached {@code known}; the caller must then reload the full state.
     */
    Optional<List<JournalEvent>> eventsAfter(Revision known, int limit);

    /**
     * Returns up to {@code limit} matching events, newest first. If {@code before} is present, only older events match.
     */
    List<JournalEvent> journal(JournalFilter filter, Optional<Revision> before, int limit);

    Optional<Operation> operation(OperationId id);

    /** Returns the time up to which the schedule's due times have been handled, or empty for a new schedule. */
    Optional<Instant> scheduledUntil(String schedule);

    /** Returns the unfinished operations, oldest first. */
    List<Operation> activeOperations();

    /**
     * Returns matching operations, highest version first. If {@code before} is present, only older versions match. An
     * empty filter matches all operations.
     */
    List<Operation> operations(
            Optional<ClusterId> cluster, Optional<OperationState> state, Optional<Revision> before, int limit);

    /** Like {@link #operations}, for the operations of one type. */
    List<Operation> operationsOfType(String type, Optional<ClusterId> cluster, Optional<Revision> before, int limit);

    /** Returns the stored response for this idempotency key, if any. */
    Optional<IdempotencyRecord> idempotencyRecord(String service, String key);

    /** Returns the last revision that {@code consumer} has processed; initially {@link Revision#NONE}. */
    Revision cursor(String consumer);

    /** Returns the cluster with its nodes, health and routing controls, or empty if it does not exist. */
    default Optional<ClusterSnapshot> clusterSnapshot(ClusterId id) {
        return cluster(id).map(this::clusterSnapshot);
    }

    /** Returns the cluster with its nodes, health and routing controls. */
    default ClusterSnapshot clusterSnapshot(Cluster cluster) {
        return clusterSnapshotWithoutControls(cluster)
                .withDisabledRegions(DisabledRegions.of(routingControls()).forCluster(cluster.id()));
    }

    /** Returns the cluster as if every routing control were on. {@link ClusterState} applies the controls itself. */
    default ClusterSnapshot clusterSnapshotWithoutControls(Cluster cluster) {
        return ClusterSnapshot.of(cluster, nodesOf(cluster.id()), healthOf(cluster.id()), primary(cluster.id()))
                .with(spares(cluster.id()))
                .withCachePurge(cachePurge(cluster.id()));
    }

    /**
     * Returns the reports of the most recent failovers, newest first.
     *
     * @param cluster the cluster to read; empty for all clusters
     * @param events the maximum number of events to scan
     */
    default List<FailoverReport> failoverReports(Optional<ClusterId> cluster, int events) {
        return FailoverReportBuilder.fromEvents(journal(FailoverReportBuilder.filter(cluster), Optional.empty(), events)
                .reversed());
    }
}
