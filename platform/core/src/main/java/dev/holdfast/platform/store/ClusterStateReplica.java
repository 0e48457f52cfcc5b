package dev.holdfast.platform.store;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains an in-memory copy of the {@link ClusterState} and notifies listeners of each new state, in order, on one
 * thread.
 *
 * <p>While the store is unavailable, the copy is unchanged. The replica follows the change feed and reloads only what
 * changed. It reloads the full state after any loss of connection, or if it falls behind the journal's retention.
 */
public final class ClusterStateReplica implements Supplier<ClusterState>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ClusterStateReplica.class);

    /** The maximum delay that a lost notification can cause. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /**
     * A follower thread that is blocked on a dead connection outlives {@link #close} by at most the connection's
     * timeout.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** Above this number of events, a full reload is cheaper than incremental updates. */
    private static final int MAX_INCREMENTAL_EVENTS = 1_000;

    /**
     * The batch delay for consumers that tolerate latency. A failover makes about a dozen changes within a second, and
     * replicas that read each change take CPU time away from the failover.
     */
    public static final Duration BATCH_DELAY = Duration.ofMillis(200);

    private final ClusterStateStore store;
    private final List<Consumer<ClusterState>> listeners = new CopyOnWriteArrayList<>();
    private final Duration batchDelay;
    private final Thread follower;
    private volatile ClusterState state;
    private volatile boolean connected;
    /** The store's connection count before the last full reload. Accessed only by the follower thread. */
    private long connectionCount;

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Creates a replica without a batch delay.
     *
     * @param initial the initial state, such as a snapshot from disk, or {@link ClusterState#EMPTY}
     * @param threads creates the single thread that follows the store from {@link #start} to {@link #close}
     */
    public ClusterStateReplica(ClusterStateStore store, ClusterState initial, ThreadFactory threads) {
        this(store, initial, threads, Duration.ZERO);
    }

    /**
     * Creates a replica that reads changes in batches.
     *
     * @param batchDelay how long to wait for further changes after the first one
     */
    public ClusterStateReplica(
            ClusterStateStore store, ClusterState initial, ThreadFactory threads, Duration batchDelay) {
        this.store = store;
        this.state = initial;
        this.batchDelay = batchDelay;
        this.follower = threads.newThread(this::followStore);
    }

    /** Adds a listener. It must return quickly, because the copy is not updated while it runs. */
    public void onChange(Consumer<ClusterState> listener) {
        listeners.add(listener);
    }

    /**
     * Adds a listener for each cluster that was added, changed or deleted. A change of the global pause or of the
     * routing controls counts for every cluster. The listener must return quickly.
     */
    public void onClusterChange(Consumer<ClusterId> listener) {
        AtomicReference<ClusterState> last = new AtomicReference<>(state);
        onChange(after -> {
            ClusterState before = last.getAndSet(after);
            boolean global = !before.globalPause().equals(after.globalPause())
                    || !before.off().equals(after.off());
            Set<ClusterId> ids = new LinkedHashSet<>(before.clusters().keySet());
            ids.addAll(after.clusters().keySet());
            ids.stream()
                    .filter(id -> global
                            || !Objects.equals(
                                    before.clusters().get(id), after.clusters().get(id)))
                    .forEach(listener);
        });
    }

    public void start() {
        follower.start();
    }

    /** Returns the latest known state, which is the initial state until the store has been read. */
    public ClusterState state() {
        return state;
    }

    @Override
    public ClusterState get() {
        return state;
    }

    /** Returns whether the last attempt to reach the store succeeded. False until the store has been read. */
    public boolean isConnected() {
        return connected;
    }

    public Duration batchDelay() {
        return batchDelay;
    }

    /** Stops following the store. A listener may call this method. */
    @Override
    public void close() {
        closed.countDown();
        if (follower.getState() == Thread.State.NEW || follower.equals(Thread.currentThread())) {
            return;
        }
        follower.interrupt();
        try {
            follower.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void followStore() {
        boolean synced = false;
        while (isOpen()) {
            try {
                if (!synced) {
                    resync();
                    synced = true;
                } else {
                    catchUp();
                }
                if (!connected) {
                    log.info("following the cluster-state store from revision {}", state.revision());
                }
                connected = true;
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                if (!isOpen()) {
                    return;
                }
                if (connected) {
                    log.warn(
                            "lost the connection to the cluster-state store; keeping revision {}", state.revision(), e);
                }
                connected = false;
                // The store may have been restored from a backup, so only a full reload is safe.
                synced = false;
                if (awaitClose(RETRY_DELAY)) {
                    return;
                }
            }
        }
    }

    private void resync() {
        // Read the count first, so that a reconnect during the reload triggers another reload.
        connectionCount = store.connectionCount();
        publish(store.read(ClusterStateReplica::readAll));
    }

    private void catchUp() throws InterruptedException {
        Revision latest = store.awaitChangeAfter(state.revision(), POLL_INTERVAL);
        if (store.connectionCount() != connectionCount) {
            // A promoted standby may lack changes in this copy even though its revision is higher.
            resync();
            return;
        }
        if (latest.equals(state.revision()) || awaitClose(batchDelay)) {
            return;
        }
        ClusterState current = state;
        publish(store.read(view -> readChanges(view, current)));
    }

    private void publish(ClusterState newer) {
        if (newer.equals(state)) {
            return;
        }
        state = newer;
        for (Consumer<ClusterState> listener : listeners) {
            try {
                listener.accept(newer);
            } catch (RuntimeException e) {
                log.error("a listener failed on revision {}; continuing with the other listeners", newer.revision(), e);
            }
        }
    }

    private boolean awaitClose(Duration delay) {
        try {
            return closed.await(delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    private boolean isOpen() {
        return closed.getCount() > 0;
    }

    private static ClusterState readChanges(StateView view, ClusterState current) {
        Optional<List<JournalEvent>> events = view.eventsAfter(current.revision(), MAX_INCREMENTAL_EVENTS);
        if (events.isEmpty()
                || events.get().size() == MAX_INCREMENTAL_EVENTS
                // The store was rolled back, or an import has skipped revisions.
                || events.get().size()
                        != view.revision().value() - current.revision().value()) {
            return readAll(view);
        }
        Set<ClusterId> changedClusters = new LinkedHashSet<>();
        boolean regionsChanged = false;
        for (JournalEvent event : events.get()) {
            event.entry().cluster().ifPresent(changedClusters::add);
            regionsChanged |= event.entry().region().isPresent();
        }
        Map<ClusterId, ClusterSnapshot> clusters = new HashMap<>(current.clusters());
        for (ClusterId id : changedClusters) {
            clusters.remove(id);
            view.cluster(id).ifPresent(cluster -> clusters.put(id, view.clusterSnapshotWithoutControls(cluster)));
        }
        // Events for routing controls name their region, and deleting a cluster also deletes its controls.
        boolean controlsChanged = regionsChanged
                || changedClusters.stream().anyMatch(current.off().byCluster()::containsKey);
        return new ClusterState(
                view.revision(),
                regionsChanged ? view.regions() : current.regions(),
                clusters,
                view.globalPause().map(GlobalPause::pause),
                controlsChanged ? DisabledRegions.of(view.routingControls()) : current.off());
    }

    /** Reads the full state. */
    public static ClusterState readAll(StateView view) {
        Map<ClusterId, List<Node>> nodes = view.nodes().stream().collect(Collectors.groupingBy(Node::cluster));
        Map<NodeId, NodeHealth> health = index(view.health(), NodeHealth::node);
        Map<ClusterId, ClusterPrimary> primaries = index(view.primaries(), ClusterPrimary::cluster);
        Map<ClusterId, ClusterSpares> spares = index(view.spares(), ClusterSpares::cluster);
        Map<ClusterId, Revision> cachePurges = view.cachePurges();
        Map<ClusterId, ClusterSnapshot> clusters = new HashMap<>();
        for (Cluster cluster : view.clusters()) {
            ClusterId id = cluster.id();
            List<Node> members = nodes.getOrDefault(id, List.of());
            List<NodeHealth> verdicts = members.stream()
                    .map(node -> health.get(node.id()))
                    .filter(Objects::nonNull)
                    .toList();
            ClusterSnapshot snapshot = ClusterSnapshot.of(
                            cluster, members, verdicts, Optional.ofNullable(primaries.get(id)))
                    .with(Optional.ofNullable(spares.get(id)))
                    .withCachePurge(Optional.ofNullable(cachePurges.get(id)));
            clusters.put(id, snapshot);
        }
        return new ClusterState(
                view.revision(),
                view.regions(),
                clusters,
                view.globalPause().map(GlobalPause::pause),
                DisabledRegions.of(view.routingControls()));
    }

    private static <K, V> Map<K, V> index(List<V> values, Function<V, K> key) {
        return values.stream().collect(Collectors.toMap(key, Function.identity()));
    }
}
