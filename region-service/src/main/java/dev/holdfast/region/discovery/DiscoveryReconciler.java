package dev.holdfast.region.discovery;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.region.lease.LeasedReconciler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Synchronizes cluster nodes with Kubernetes endpoints, on one replica at a time. Nodes are left unchanged while
 * Kubernetes is unreachable.
 */
final class DiscoveryReconciler extends LeasedReconciler {

    private static final String ACTOR = "region-service";

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final List<EndpointSliceWatcher> watches;
    private final Duration interval;

    /**
     * Creates the reconciler.
     *
     * @param state supplies the replicated cluster state, which can be slightly stale
     * @param watches creates the watches, given a callback to invoke on every change
     */
    DiscoveryReconciler(
            ClusterStateStore store,
            Supplier<ClusterState> state,
            RenewingLease lease,
            Function<Runnable, List<EndpointSliceWatcher>> watches,
            Duration interval,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.state = state;
        this.watches = List.copyOf(watches.apply(this::wakeUp));
        this.interval = interval;
    }

    @Override
    public synchronized void start() {
        if (!watches.isEmpty()) {
            watches.forEach(EndpointSliceWatcher::start);
            super.start();
        }
    }

    @Override
    public synchronized void stop() {
        super.stop();
        watches.forEach(EndpointSliceWatcher::close);
    }

    @Override
    protected Duration reconcile() {
        runAndLogErrors("Kubernetes node discovery", this::reconcileAll);
        return interval;
    }

    private void reconcileAll() {
        Optional<Lease> held = lease().current();
        if (held.isPresent()) {
            watches.forEach(watcher ->
                    watcher.discoveredNodes().ifPresent(found -> reconcileRegion(watcher.region(), found, held.get())));
        }
    }

    private void reconcileRegion(RegionId id, Map<ClusterId, List<DiscoveredNode>> found, Lease held) {
        ClusterState current = state.get();
        Map<NodeId, ClusterId> clusters = current.clusters().values().stream()
                .flatMap(clusterSnapshot -> clusterSnapshot.nodes().stream())
                .collect(Collectors.toMap(Node::id, Node::cluster));
        current.regions().stream()
                .filter(region -> region.id().equals(id))
                .forEach(region -> current.clusters().forEach((cluster, clusterSnapshot) -> {
                    if (!computeChanges(clusterSnapshot, region, found, node -> Optional.ofNullable(clusters.get(node)))
                            .isEmpty()) {
                        // A failure in one cluster must not block the others.
                        runAndLogErrors(
                                "Kubernetes node discovery for cluster " + cluster,
                                () -> applyChanges(cluster, id, found, held));
                    }
                }));
    }

    /** Recomputes the changes from the current store state and applies them. */
    private void applyChanges(ClusterId cluster, RegionId id, Map<ClusterId, List<DiscoveredNode>> found, Lease held) {
        store.change(change -> {
            change.requireLease(held);
            Optional<DiscoveryDecider.Changes> pending = change.region(id)
                    .flatMap(region -> change.clusterSnapshot(cluster)
                            .map(clusterSnapshot -> computeChanges(
                                    clusterSnapshot,
                                    region,
                                    found,
                                    node -> change.node(node).map(Node::cluster))))
                    .filter(changes -> !changes.isEmpty());
            pending.ifPresent(changes -> {
                change.record(JournalEntry.of(
                                EventType.NODES_DISCOVERED,
                                ACTOR,
                                "Kubernetes discovery in region %s added or updated %d nodes of cluster %s and removed %d"
                                        .formatted(
                                                id,
                                                changes.put().size(),
                                                cluster,
                                                changes.delete().size()))
                        .about(cluster));
                change.deleteNodes(changes.delete());
                change.putNodes(changes.put());
            });
            return pending;
        });
    }

    /**
     * Computes the changes for one cluster.
     *
     * @param clusterOf returns the cluster that owns a node; nodes of other clusters are never taken over
     */
    private static DiscoveryDecider.Changes computeChanges(
            ClusterState.ClusterSnapshot clusterSnapshot,
            Region region,
            Map<ClusterId, List<DiscoveredNode>> found,
            Function<NodeId, Optional<ClusterId>> clusterOf) {
        ClusterId cluster = clusterSnapshot.cluster().id();
        return DiscoveryDecider.decide(
                clusterSnapshot,
                region,
                found.getOrDefault(cluster, List.of()).stream()
                        .filter(node ->
                                clusterOf.apply(node.id()).orElse(cluster).equals(cluster))
                        .toList());
    }
}
