package dev.holdfast.platform.store;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.CoreResources.CachePurge;
import dev.holdfast.platform.store.operation.Operation;
import java.util.Collection;
import java.util.List;

/**
 * One transaction on the cluster state.
 *
 * <p>State is versioned. {@code put} compares the version of the given value with the stored version
 * ({@link Revision#NONE} if nothing is stored) and throws {@link StaleVersionException} if they differ. It returns the
 * value with its new version, which is the last recorded revision. A {@code put} or {@code delete} before any
 * {@link #record} throws {@link IllegalStateException}, so that every change has a journal event.
 *
 * <p>Each call takes at least one round trip while all other changes wait, and a change is aborted after 3 seconds. The
 * number of calls must therefore not grow with the number of nodes, clusters or resources: use the batch methods.
 */
public interface StateChange extends StateView {

    /** Records a journal event and returns its new revision. Subsequent puts and deletes belong to that revision. */
    default Revision record(JournalEntry entry) {
        recordAll(List.of(entry));
        return revision();
    }

    /** Records the events in one batch, with the semantics of {@link #record}. Their revisions are consecutive. */
    void recordAll(List<JournalEntry> entries);

    Region put(Region region);

    /** Deletes the region, if it exists, with its routing controls and resources. The region must have no nodes. */
    void delete(RegionId region);

    Cluster put(Cluster cluster);

    /**
     * Deletes the cluster with its nodes, their health and opinions, its resources, and its primary, spare,
     * traffic and routing control state.
     */
    void delete(ClusterId cluster);

    /** Stores the node. Its cluster, region and zone must exist. */
    Node put(Node node);

    /** Stores the nodes in one batch, with the semantics of {@link #put(Node)}. Their IDs must be distinct. */
    List<Node> putNodes(Collection<Node> nodes);

    /** Deletes the node with its health and opinions. */
    void delete(NodeId node);

    /** Deletes the nodes in one batch, with the semantics of {@link #delete(NodeId)}. */
    void deleteNodes(Collection<NodeId> nodes);

    default NodeHealth put(NodeHealth health) {
        return putHealth(List.of(health)).getFirst();
    }

    /** Stores the verdicts on distinct nodes in one batch, and returns them in the same order with their new version. */
    List<NodeHealth> putHealth(Collection<NodeHealth> verdicts);

    /** Stores the value. Its cluster must exist. */
    ClusterPrimary put(ClusterPrimary primary);

    /** Stores the value. Its cluster must exist. */
    default ClusterSpares put(ClusterSpares spares) {
        return put(CoreResources.SPARES, spares);
    }

    /** Stores the revision of the last recorded event as the cluster's cache purge. The cluster must exist. */
    default void purgeCache(ClusterId cluster) {
        put(
                CoreResources.CACHE_PURGE,
                new CachePurge(cluster, cachePurge(cluster).orElse(Revision.NONE)));
    }

    default GlobalPause put(GlobalPause pause) {
        return put(CoreResources.PAUSE, pause);
    }

    /** Deletes the global pause, if it exists. */
    default void deleteGlobalPause() {
        delete(CoreResources.PAUSE, CoreResources.GLOBAL);
    }

    /**
     * Stores the control. Its region, and its cluster if it has one, must exist; deleting either deletes the control.
     * The journal event must name the region.
     */
    default RoutingControl put(RoutingControl control) {
        return putRoutingControls(List.of(control)).getFirst();
    }

    /** Stores the controls in one batch, with the semantics of {@link #put(RoutingControl)}. IDs must be distinct. */
    default List<RoutingControl> putRoutingControls(Collection<RoutingControl> controls) {
        return putResources(CoreResources.ROUTING_CONTROL, controls);
    }

    /** Stores the resource. Its owners must exist. */
    default <T> T put(ResourceType<T> type, T resource) {
        return putResources(type, List.of(resource)).getFirst();
    }

    /** Stores the resources in one batch, with the semantics of a single {@code put}. Their keys must be distinct. */
    <T> List<T> putResources(ResourceType<T> type, Collection<T> resources);

    /** Deletes the resource with these key parts, if it exists, and the resources that it owns. */
    default void delete(ResourceType<?> type, Object... key) {
        deleteResources(List.of(type.id(key)));
    }

    /** Deletes the resources in one batch, with the semantics of {@link #delete(ResourceType, Object...)}. */
    void deleteResources(Collection<ResourceType.Id> ids);

    /**
     * Prepares this change to import the state of another store. The next recorded event gets a revision after
     * {@code skipTo}, which leaves a gap, and the change may hold the revision lock for 20 seconds. Like a {@code put},
     * it must follow a {@link #record}, and another event must follow it.
     */
    void beginImport(Revision skipTo);

    /**
     * Stores the resources as they are, including their versions. They must not exist, and their owners must exist or
     * be among them.
     */
    void insertResources(Collection<StoredResource> resources);

    /** Stores the operation. Unfinished operations cannot share a lock, and each needs its own event and revision. */
    Operation put(Operation operation);

    /** Marks the schedule's due times up to {@link #now} as handled. Needs no journal event. */
    void advanceSchedule(String schedule);

    /**
     * Stores an opinion. It needs no journal event and has no version. The
     * observer must be registered and the node must exist.
     */
    default void put(NodeOpinion opinion) {
        putOpinions(List.of(opinion));
    }

    /** Stores distinct opinions in one batch, with the semantics of {@link #put(NodeOpinion)}. */
    void putOpinions(Collection<NodeOpinion> opinions);

    /** Deletes the observer's opinions on the nodes, where they exist. Needs no journal event. */
    void withdrawOpinions(ObserverId observer, Collection<NodeId> nodes);

    /**
     * Sets whether the observer is withholding its opinions because it considers itself isolated. Needs no journal
     * event.
     */
    void markIsolated(ObserverId observer, boolean isolated);

    /** Deletes an observer and its opinions. Needs no journal event. */
    void deleteObserver(ObserverId observer);

    /** Stores the response to a request for later replay. Needs no journal event. */
    void putIdempotencyRecord(IdempotencyRecord idempotencyRecord);

    /** Advances the cursor of a journal consumer; it never moves backward. Needs no journal event. */
    void advanceCursor(String consumer, Revision to);

    /**
     * Runs the action on the calling thread once the commit is confirmed, and never for a dry run or a change that is
     * rolled back. The action is lost if the process or the connection fails first, so use it only for logging.
     */
    void afterCommit(Runnable action);

    /**
     * Fences this change with the lease.
     *
     * @throws LeaseLostException unless {@code lease} is still the latest grant of its name
     */
    void requireLease(Lease lease);
}
