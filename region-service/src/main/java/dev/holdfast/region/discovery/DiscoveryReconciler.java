package dev.holdfast.region.discovery;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Synchronizes the nodes of each cluster with Kubernetes endpoints, on one replica at a time. Nodes are left unchanged
 * while Kubernetes is unreachable.
 */
final class DiscoveryReconciler implements Reconciler<ClusterId>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DiscoveryReconciler.class);

    private static final String ACTOR = "region-service";
    private static final String NAME = "discovery";
    private static final Duration LEASE_DURATION = Duration.ofSeconds(10);

    private final Supplier<ClusterState> state;
    private final List<EndpointSliceWatcher> watches;
    private final Duration interval;
    private volatile Consumer<ClusterId> waker = _ -> {};

    /**
     * @param state supplies the replicated cluster state, which can be slightly stale
     * @param watches creates the watches, given a callback for the cluster whose endpoints have changed
     */
    DiscoveryReconciler(
            Supplier<ClusterState> state,
            Function<Consumer<ClusterId>, List<EndpointSliceWatcher>> watches,
            Duration interval) {
        this.state = state;
        this.interval = interval;

        this.watches = List.copyOf(watches.apply(cluster -> waker.accept(cluster)));
    }

    @Override
    public void close() {
        watches.forEach(EndpointSliceWatcher::close);
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(NAME, 1, LEASE_DURATION, interval);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        waker = controller::wake;
        watches.forEach(EndpointSliceWatcher::start);
    }

    @Override
    public Set<ClusterId> keys() {
        return watches.isEmpty() ? Set.of() : state.get().clusters().keySet();
    }

    /** Replicas in different Kubernetes clusters watch different regions, and must not exclude each other. */
    @Override
    public Optional<String> leaseName(ClusterId cluster) {
        return watches.stream().map(watcher -> NAME + "-" + watcher.region()).min(Comparator.naturalOrder());
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        Duration delay = interval;
        for (EndpointSliceWatcher watcher : watches) {
            try {
                watcher.discoveredNodes(cluster).ifPresent(found -> reconcileRegion(cluster, watcher, found, context));
            } catch (LeaseLostException | StaleVersionException | StoreUnavailableException e) {
                throw e;
            } catch (RuntimeException e) {
                log.error("Discovery of cluster {} failed in region {}", cluster, watcher.region(), e);
                delay = context.backOff();
            }
        }
        return delay;
    }

    private void reconcileRegion(
            ClusterId cluster, EndpointSliceWatcher watcher, List<DiscoveredNode> cached, ReconcileContext context) {
        RegionId region = watcher.region();
        ClusterState current = state.get();
        Optional<Region> declared = current.regions().stream()
                .filter(each -> each.id().equals(region))
                .findAny();
        Predicate<NodeId> exists = id -> current.clusters().values().stream()
                .flatMap(other -> other.nodes().stream())
                .anyMatch(node -> node.id().equals(id));
        Optional<ClusterSnapshot> snapshot =
                Optional.ofNullable(current.clusters().get(cluster));
        boolean deletes = computeChanges(snapshot, declared, cached, exists)
                .filter(changes -> !changes.delete().isEmpty())
                .isPresent();
        List<DiscoveredNode> found = deletes ? merge(watcher.fetchNodes(cluster), cached) : cached;
        context.commit(
                computeChanges(snapshot, declared, found, exists),
                Optional::isPresent,
                view -> computeChanges(
                                view.clusterSnapshot(cluster),
                                view.region(region),
                                found,
                                existing(view, found)::contains)
                        .filter(changes -> deletes || changes.delete().isEmpty()),
                (change, changes) -> record(change, cluster, region, changes.orElseThrow()));
    }

    private static Set<NodeId> existing(StateView view, List<DiscoveredNode> found) {
        return view.nodes(found.stream().map(DiscoveredNode::id).toList()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** Keeps pods that only the cache lists, because the next reconciliation would add them again. */
    private static List<DiscoveredNode> merge(List<DiscoveredNode> fetched, List<DiscoveredNode> cached) {
        Set<NodeId> ids = fetched.stream().map(DiscoveredNode::id).collect(Collectors.toSet());
        return Stream.concat(fetched.stream(), cached.stream().filter(node -> !ids.contains(node.id())))
                .toList();
    }

    private static void record(
            StateChange change, ClusterId cluster, RegionId region, DiscoveryDecider.Changes changes) {
        String message = "Kubernetes discovery in region %s added or updated %d nodes of cluster %s and removed %d"
                .formatted(
                        region, changes.put().size(), cluster, changes.delete().size());
        change.record(
                JournalEntry.of(EventType.NODES_DISCOVERED, ACTOR, message).about(cluster));
        change.deleteNodes(changes.delete());
        change.putNodes(changes.put());
    }

    /**
     * Returns the changes for one cluster in one region, or empty if there are none.
     *
     * @param exists tests whether any cluster has the node; nodes of other clusters are never taken over
     */
    private static Optional<DiscoveryDecider.Changes> computeChanges(
            Optional<ClusterSnapshot> cluster,
            Optional<Region> region,
            List<DiscoveredNode> found,
            Predicate<NodeId> exists) {
        if (cluster.isEmpty() || region.isEmpty()) {
            return Optional.empty();
        }
        Set<NodeId> own = cluster.get().nodes().stream().map(Node::id).collect(Collectors.toSet());
        List<DiscoveredNode> available = found.stream()
                .filter(node -> own.contains(node.id()) || !exists.test(node.id()))
                .toList();
        return Optional.of(DiscoveryDecider.decide(cluster.get(), region.get(), available))
                .filter(changes -> !changes.isEmpty());
    }
}
