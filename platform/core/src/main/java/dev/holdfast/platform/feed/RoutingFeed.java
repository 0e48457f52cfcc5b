package dev.holdfast.platform.feed;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves snapshots and deltas of the routing state from a {@link ClusterStateReplica} without a batch delay. A delta
 * waits for no store transaction, and a snapshot needs one that reads the revision. Thread-safe. See ADR 40.
 */
public final class RoutingFeed implements AutoCloseable {

    /** A gateway that is more updates behind receives a snapshot. The states share their unchanged clusters. */
    static final int MAX_SERVED_STATES = 64;

    /** Reading every change takes CPU time away from a failover, so the feed stops doing so without polls. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** A replica does not announce that it has connected, so waiting polls check at this interval. */
    private static final Duration CONNECT_CHECK_INTERVAL = Duration.ofMillis(10);

    private final ClusterStateStore store;
    private final Supplier<String> streamIds;
    private final LongSupplier nanoClock;
    private final boolean ownsReplica;
    private final ObserverHeartbeats heartbeats;

    /** The states of the current stream that gateways have received. */
    private final NavigableMap<Revision, ClusterState> served = new TreeMap<>();

    private String stream;
    private @Nullable ClusterStateReplica replica;
    private long lastPollAtNanos;

    /**
     * Creates the feed.
     *
     * @param shared the service's replica, if it has one without a batch delay; otherwise the feed runs its own replica
     *     while it is polled
     * @param streamIds supplies IDs that are unique among all processes
     */
    public RoutingFeed(
            ClusterStateStore store,
            Optional<ClusterStateReplica> shared,
            Supplier<String> streamIds,
            LongSupplier nanoClock) {
        this.store = store;
        this.streamIds = streamIds;
        this.nanoClock = nanoClock;
        this.heartbeats = new ObserverHeartbeats(store, nanoClock);
        this.ownsReplica = shared.isEmpty();
        this.stream = streamIds.get();
        this.replica = shared.orElse(null);
        shared.ifPresent(source -> source.onChange(_ -> onChange()));
    }

    /**
     * Returns the changes after the poll's revision, waiting up to {@link RoutingPoll#HOLD} for one. Returns a snapshot
     * if the poll's stream or revision is unknown.
     *
     * @throws InterruptedException if interrupted while the poll is held
     * @throws ProblemException with {@code store-unavailable} if this replica has lost the store, or with
     *     {@code service-unavailable} if it is not up to date
     * @throws dev.holdfast.platform.store.StoreUnavailableException if a snapshot cannot be checked against the store
     */
    public RoutingUpdate poll(RoutingPoll poll) throws InterruptedException {
        long deadline = nanoClock.getAsLong() + RoutingPoll.HOLD.toNanos();
        ClusterStateReplica source = connectedReplica(deadline);
        RoutingUpdate delta = delta(source, poll, deadline);
        return delta != null ? delta : snapshot(source);
    }

    private synchronized ClusterStateReplica connectedReplica(long deadline) throws InterruptedException {
        lastPollAtNanos = nanoClock.getAsLong();
        if (replica == null) {
            replica = new ClusterStateReplica(
                    store,
                    ClusterState.EMPTY,
                    Thread.ofPlatform().name("routing-feed").daemon().factory());
            replica.onChange(_ -> onChange());
            replica.start();
        }
        ClusterStateReplica source = replica;
        if (served.isEmpty()) {
            await(source::isConnected, deadline, CONNECT_CHECK_INTERVAL);
        }
        requireConnected(source);
        return source;
    }

    private synchronized @Nullable RoutingUpdate delta(ClusterStateReplica source, RoutingPoll poll, long deadline)
            throws InterruptedException {
        ClusterState base = served.get(poll.after());
        if (base == null || !poll.stream().equals(stream)) {
            return null;
        }
        heartbeats.refreshIfDue();
        await(() -> !source.state().equals(base), deadline, RoutingPoll.HOLD);
        ClusterState current = serve(source);
        return poll.stream().equals(stream) ? update(base, current, false) : null;
    }

    /** Gateways accept a snapshot even if its revision is lower than theirs, so it must not be stale. */
    private RoutingUpdate snapshot(ClusterStateReplica source) throws InterruptedException {
        Revision before = source.state().revision();
        Revision stored = store.read(view -> {
            heartbeats.read(view);
            return view.revision();
        });
        long deadline = nanoClock.getAsLong() + RoutingPoll.HOLD.toNanos();
        BooleanSupplier caughtUp = () -> !stored.isAfter(source.state().revision());
        synchronized (this) {
            if (before.isAfter(stored) || !await(caughtUp, deadline, RoutingPoll.HOLD)) {
                throw new ProblemException(
                        ProblemCode.SERVICE_UNAVAILABLE,
                        "This replica is at revision " + before + ", but the store is at revision " + stored
                                + ". Poll another replica.");
            }
            return update(ClusterState.EMPTY, serve(source), true);
        }
    }

    /** Returns the current state and retains it as a base for deltas. A rollback of the store starts a new stream. */
    private ClusterState serve(ClusterStateReplica source) {
        requireConnected(source);
        ClusterState current = source.state();
        Map.Entry<Revision, ClusterState> last = served.lastEntry();
        if (last != null && !current.revision().isAfter(last.getKey()) && !current.equals(last.getValue())) {
            startStream();
        }
        served.put(current.revision(), current);
        if (served.size() > MAX_SERVED_STATES) {
            served.pollFirstEntry();
        }
        return current;
    }

    private void startStream() {
        served.clear();
        stream = streamIds.get();
    }

    private RoutingUpdate update(ClusterState base, ClusterState current, boolean snapshot) {
        List<ClusterSnapshot> changed = current.clusters().values().stream()
                .filter(cluster ->
                        !cluster.equals(base.clusters().get(cluster.cluster().id())))
                .toList();
        Set<ClusterId> deleted = new HashSet<>(base.clusters().keySet());
        deleted.removeAll(current.clusters().keySet());
        return new RoutingUpdate(
                stream, snapshot, RoutingProjection.of(current, changed), deleted, heartbeats.allSilentSince());
    }

    private static void requireConnected(ClusterStateReplica source) {
        if (!source.isConnected()) {
            throw new ProblemException(
                    ProblemCode.STORE_UNAVAILABLE, "This replica cannot reach the state store. Poll another replica.");
        }
    }

    /** Waits on this object's monitor, which the caller holds. Returns false at the deadline. */
    private boolean await(BooleanSupplier condition, long deadline, Duration checkInterval)
            throws InterruptedException {
        while (!condition.getAsBoolean()) {
            long remaining = deadline - nanoClock.getAsLong();
            if (remaining <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, Math.min(remaining, checkInterval.toNanos()));
        }
        return true;
    }

    private synchronized void onChange() {
        notifyAll();
        if (ownsReplica && replica != null && nanoClock.getAsLong() - lastPollAtNanos > IDLE_TIMEOUT.toNanos()) {
            replica.close();
            replica = null;
            startStream();
        }
    }

    @Override
    public void close() {
        ClusterStateReplica running;
        synchronized (this) {
            running = replica;
        }
        if (ownsReplica && running != null) {
            running.close();
        }
    }
}
