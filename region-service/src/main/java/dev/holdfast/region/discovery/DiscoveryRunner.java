package dev.holdfast.region.discovery;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.lease.LeasedLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps the nodes of clusters in step with Kubernetes, on one replica at a time. While that can't be reached they stay as they are. */
final class DiscoveryRunner extends LeasedLoop {

    private static final String ACTOR = "region-service";

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final List<KubernetesWatch> watches;
    private final Duration interval;

    /**
     * @param state a copy of the store's, which may be a moment old
     * @param watches makes them, given what to call when something has changed
     */
    DiscoveryRunner(
            ClusterStateStore store,
            Supplier<ClusterState> state,
            HeldLease lease,
            Function<Runnable, List<KubernetesWatch>> watches,
            Duration interval,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.state = state;
        this.watches = List.copyOf(watches.apply(this::wake));
        this.interval = interval;
    }

    @Override
    public synchronized void start() {
        if (!watches.isEmpty()) {
            watches.forEach(KubernetesWatch::start);
            super.start();
        }
    }

    @Override
    public synchronized void stop() {
        super.stop();
        watches.forEach(KubernetesWatch::close);
    }

    @Override
    protected Duration look() {
        attempt("keeping nodes in step with Kubernetes", this::step);
        return interval;
    }

    private void step() {
        Optional<Lease> held = lease().current();
        if (held.isPresent()) {
            watches.forEach(watch -> watch.found().ifPresent(found -> keep(watch.region(), found, held.get())));
        }
    }

    private void keep(RegionId id, Map<ClusterId, List<FoundNode>> found, Lease held) {
        ClusterState known = state.get();
        Map<NodeId, ClusterId> clusters = known.clusters().values().stream()
                .flatMap(members -> members.nodes().stream())
                .collect(Collectors.toMap(Node::id, Node::cluster));
        known.regions().stream()
                .filter(region -> region.id().equals(id))
                .forEach(region -> known.clusters().forEach((cluster, members) -> {
                    if (!changes(members, region, found, node -> Optional.ofNullable(clusters.get(node)))
                            .isNone()) {
                        // One that goes wrong keeps no other from being seen to.
                        attempt(
                                "keeping " + cluster + " in step with Kubernetes",
                                () -> change(cluster, id, found, held));
                    }
                }));
    }

    /** Decided anew on what the store has now. */
    private void change(ClusterId cluster, RegionId id, Map<ClusterId, List<FoundNode>> found, Lease held) {
        store.change(change -> {
            change.requireLease(held);
            Optional<DiscoveryDecider.Changes> wanted = change.region(id)
                    .flatMap(region -> change.clusterSnapshot(cluster)
                            .map(members -> changes(
                                    members,
                                    region,
                                    found,
                                    node -> change.node(node).map(Node::cluster))))
                    .filter(changes -> !changes.isNone());
            wanted.ifPresent(changes -> {
                change.record(JournalEntry.of(
                                EventType.NODES_DISCOVERED,
                                ACTOR,
                                "Kubernetes in %s: %d nodes of %s are new or have changed, and %d are gone"
                                        .formatted(
                                                id,
                                                changes.put().size(),
                                                cluster,
                                                changes.delete().size()))
                        .about(cluster));
                change.deleteNodes(changes.delete());
                change.putNodes(changes.put());
            });
            return wanted;
        });
    }

    /** @param clusterOf the cluster that a node is declared in: one of another cluster isn't taken from it */
    private static DiscoveryDecider.Changes changes(
            ClusterState.Members members,
            Region region,
            Map<ClusterId, List<FoundNode>> found,
            Function<NodeId, Optional<ClusterId>> clusterOf) {
        ClusterId cluster = members.cluster().id();
        return DiscoveryDecider.decide(
                members,
                region,
                found.getOrDefault(cluster, List.of()).stream()
                        .filter(node ->
                                clusterOf.apply(node.id()).orElse(cluster).equals(cluster))
                        .toList());
    }
}
